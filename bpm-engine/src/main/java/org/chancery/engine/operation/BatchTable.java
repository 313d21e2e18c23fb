package org.chancery.engine.operation;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Operations.Act;
import org.chancery.engine.Operations.Batch;
import org.chancery.engine.Operations.Failure;
import org.chancery.engine.Operations.Ground;
import org.chancery.engine.Operations.Item;
import org.chancery.engine.Operations.Request;
import org.chancery.engine.Operations.State;
import org.chancery.engine.casefile.Sql;

/**
 * Accesses {@code CH_BATCH} and {@code CH_BATCH_ITEM}. Every change updates the batch row first, which locks the batch.
 */
record BatchTable(Connection connection) {

    private static final String WAITING = "WAITING";
    private static final String DONE = "DONE";
    private static final String FAILED = "FAILED";

    /** A batch and the operation context in which its items run. */
    record Kept(Batch batch, Order order) {}

    /** An item with its position in the batch. */
    record Placed(int place, String id, String caseNumber) {}

    /** An item that was rejected or has a new incident. */
    record Failed(int place, Failure failure) {}

    void insert(String id, Request request, String service, Order order, Instant now, List<Item> items) {
        Sql.change(
                connection,
                "insert into CH_BATCH (ID_, ACT_, SUBJECT_, SERVICE_, FROM_, TO_, RENAMED_, GROUND_, BY_, ORG_, ROLE_, AT_,"
                        + " STATE_, TOTAL_, DONE_, FAILED_) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                id,
                request.act(),
                request.subject(),
                service,
                request.from(),
                request.to(),
                new TreeMap<>(request.renamed())
                        .entrySet().stream()
                                .map(one -> one.getKey() + " " + one.getValue())
                                .collect(Collectors.joining("\n")),
                order.ground(),
                order.actor().personId(),
                order.actor().organisation(),
                order.role(),
                now,
                State.RUNNING,
                items.size(),
                0,
                0);
        order.mandate()
                .ifPresent(by -> Sql.change(
                        connection,
                        "insert into CH_BATCH_MANDATE (BATCH_, ENACTMENT_, PROPOSER_, APPROVER_) values (?, ?, ?, ?)",
                        id,
                        by.enactment(),
                        by.proposer(),
                        by.approver()));
        for (int place = 0; place < items.size(); place++) {
            Sql.change(
                    connection,
                    "insert into CH_BATCH_ITEM (BATCH_, PLACE_, ITEM_, CASE_, STATE_) values (?, ?, ?, ?, ?)",
                    id,
                    place,
                    items.get(place).id(),
                    items.get(place).caseNumber(),
                    WAITING);
        }
    }

    Optional<Kept> byId(String id) {
        return ask("where ID_ = ?", id).stream().findFirst();
    }

    List<Kept> newest(int limit) {
        return ask("order by AT_ desc, ID_ fetch first ? rows only", limit);
    }

    List<Kept> running() {
        return ask("where STATE_ = ? order by AT_", State.RUNNING);
    }

    List<Kept> about(String subject, Act act) {
        return ask("where SUBJECT_ = ? and ACT_ = ?", subject, act);
    }

    /** Returns the batches that apply a release's transitional rule. */
    List<Kept> under(String enactment) {
        return Sql.ask(
                        connection,
                        "select BATCH_ from CH_BATCH_MANDATE where ENACTMENT_ = ? order by BATCH_",
                        row -> row.getString(1),
                        enactment)
                .stream()
                .flatMap(id -> byId(id).stream())
                .toList();
    }

    /** Returns the numbers of all cases in the batch. */
    List<String> cases(String id) {
        return Sql.ask(connection, "select CASE_ from CH_BATCH_ITEM where BATCH_ = ?", row -> row.getString(1), id);
    }

    /** Returns the numbers of the cases that the batch has completed, in batch order. */
    List<String> done(String id) {
        return Sql.ask(
                connection,
                "select CASE_ from CH_BATCH_ITEM where BATCH_ = ? and STATE_ = ? order by PLACE_",
                row -> row.getString(1),
                id,
                DONE);
    }

    /** Returns the cases completed by all batches with this subject and action. */
    Set<String> done(String subject, Act act) {
        return about(subject, act).stream()
                .flatMap(kept -> done(kept.batch().id()).stream())
                .collect(Collectors.toSet());
    }

    private List<Kept> ask(String rest, Object... values) {
        return Sql.ask(connection, "select * from CH_BATCH " + rest, this::read, values);
    }

    List<Placed> waiting(String id, int limit) {
        return Sql.ask(
                connection,
                "select PLACE_, ITEM_, CASE_ from CH_BATCH_ITEM where BATCH_ = ? and STATE_ = ?"
                        + " order by PLACE_ fetch first ? rows only",
                row -> new Placed(row.getInt(1), row.getString(2), row.getString(3)),
                id,
                WAITING,
                limit);
    }

    /**
     * Marks an item as processed in the current transaction, and finishes the batch after its last item.
     *
     * @return {@code false} if the batch is not running or the item was already processed; the caller must then roll
     *     back
     */
    boolean tick(String id, Placed item, Optional<Failure> failure) {
        String count = failure.isPresent() ? "FAILED_ = FAILED_ + 1" : "DONE_ = DONE_ + 1";
        boolean ticked = Sql.change(
                                connection,
                                "update CH_BATCH set " + count + " where ID_ = ? and STATE_ = ?",
                                id,
                                State.RUNNING)
                        == 1
                && Sql.change(
                                connection,
                                "update CH_BATCH_ITEM set STATE_ = ?, CODE_ = ?, ELEMENT_ = ?"
                                        + " where BATCH_ = ? and PLACE_ = ? and STATE_ = ?",
                                failure.isPresent() ? FAILED : DONE,
                                failure.map(Failure::code).orElse(""),
                                failure.map(Failure::element).orElse(""),
                                id,
                                item.place(),
                                WAITING)
                        == 1;
        Batch now = byId(id).orElseThrow().batch();
        if (ticked && now.done() + now.failed() == now.total()) {
            turn(id, State.RUNNING, State.FINISHED);
        }
        return ticked;
    }

    /** @return whether the batch was in the expected state */
    boolean turn(String id, State from, State to) {
        return Sql.change(connection, "update CH_BATCH set STATE_ = ? where ID_ = ? and STATE_ = ?", to, id, from) == 1;
    }

    List<Failed> failures(String id) {
        return Sql.ask(
                connection,
                "select PLACE_, STATE_, CASE_, CODE_, ELEMENT_ from CH_BATCH_ITEM b where BATCH_ = ? and (STATE_ = ? or"
                        + " STATE_ = ? and exists (select 1 from ACT_RU_INCIDENT i where i.CONFIGURATION_ = b.ITEM_))"
                        + " order by PLACE_",
                row -> {
                    boolean refused = row.getString(2).equals(FAILED);
                    String code = refused ? row.getString(4) : "operation.stuck-again";
                    return new Failed(
                            row.getInt(1), new Failure(row.getString(3), code, Objects.toString(row.getString(5), "")));
                },
                id,
                FAILED,
                DONE);
    }

    /** Requeues all failed items under a new operation context. */
    void repeat(Batch batch, List<Failed> items, Order order) {
        Sql.change(
                connection,
                "update CH_BATCH set DONE_ = ?, FAILED_ = ?, GROUND_ = ?, BY_ = ?, ORG_ = ?, ROLE_ = ? where ID_ = ?",
                batch.total() - items.size(),
                0,
                order.ground(),
                order.actor().personId(),
                order.actor().organisation(),
                order.role(),
                batch.id());
        items.forEach(item -> Sql.change(
                connection,
                "update CH_BATCH_ITEM set STATE_ = ? where BATCH_ = ? and PLACE_ = ?",
                WAITING,
                batch.id(),
                item.place()));
    }

    private Kept read(ResultSet row) throws SQLException {
        Map<String, String> renamed = row.getString("RENAMED_")
                .lines()
                .map(line -> line.split(" "))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        Batch batch = new Batch(
                row.getString("ID_"),
                new Request(
                        Act.valueOf(row.getString("ACT_")),
                        row.getString("SUBJECT_"),
                        row.getInt("FROM_"),
                        row.getInt("TO_"),
                        renamed),
                row.getString("SERVICE_"),
                Ground.valueOf(row.getString("GROUND_")),
                row.getString("BY_"),
                Instant.ofEpochMilli(row.getLong("AT_")),
                State.valueOf(row.getString("STATE_")),
                row.getLong("TOTAL_"),
                row.getLong("DONE_"),
                row.getLong("FAILED_"));
        Role role = Role.valueOf(row.getString("ROLE_"));
        // No groups: a batch never claims or completes tasks.
        Actor actor = new Actor(batch.by(), row.getString("ORG_"), Set.of(role), Set.of());
        return new Kept(batch, new Order(actor, role, batch.ground(), Optional.of(batch.id()), mandate(batch.id())));
    }

    private Optional<Order.Mandate> mandate(String id) {
        return Sql.ask(
                        connection,
                        "select ENACTMENT_, PROPOSER_, APPROVER_ from CH_BATCH_MANDATE where BATCH_ = ?",
                        row -> new Order.Mandate(row.getString(1), row.getString(2), row.getString(3)),
                        id)
                .stream()
                .findFirst();
    }
}

package org.chancery.engine.admin;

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
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.admin.ProcessAdminService.Batch;
import org.chancery.engine.api.admin.ProcessAdminService.BatchAction;
import org.chancery.engine.api.admin.ProcessAdminService.Failure;
import org.chancery.engine.api.admin.ProcessAdminService.Item;
import org.chancery.engine.api.admin.ProcessAdminService.Reason;
import org.chancery.engine.api.admin.ProcessAdminService.Request;
import org.chancery.engine.api.admin.ProcessAdminService.State;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.sql.Jdbc;

/**
 * Accesses {@code CH_BATCH} and {@code CH_BATCH_ITEM}. Every change updates the batch row first, which locks the batch.
 */
record BatchRepository(Connection connection) {

    private static final String WAITING = "WAITING";
    private static final String DONE = "DONE";
    private static final String FAILED = "FAILED";

    /** The code of a completed item whose migration was approved. */
    private static final String APPROVED = "approved";

    /** A batch and the operation context in which its items run. */
    record StoredBatch(Batch batch, OperationContext operation) {}

    /** An item with its position in the batch. */
    record PendingItem(int position, String id, String caseNumber) {}

    /** An item that was rejected or has a new incident. */
    record FailedItem(int position, Failure failure) {}

    void insert(String id, Request request, String service, OperationContext operation, Instant now, List<Item> items) {
        if (isInherited(operation.actor())) {
            throw new EngineException.NotPermitted("consortium.other-member", Map.of());
        }
        Jdbc.update(
                connection,
                "insert into CH_BATCH (ID_, ACTION_, SUBJECT_, SERVICE_, FROM_, TO_, RENAMED_, REASON_, BY_, ORG_, ROLE_, AT_,"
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
                operation.reason(),
                operation.actor().personId(),
                operation.actor().organisation(),
                operation.role(),
                now,
                State.RUNNING,
                items.size(),
                0,
                0);
        operation
                .approval()
                .ifPresent(approval -> Jdbc.update(
                        connection,
                        "insert into CH_BATCH_APPROVAL (BATCH_, RELEASE_, PROPOSER_, APPROVER_) values (?, ?, ?, ?)",
                        id,
                        approval.releaseId(),
                        approval.proposer(),
                        approval.approver()));
        for (int position = 0; position < items.size(); position++) {
            Jdbc.update(
                    connection,
                    "insert into CH_BATCH_ITEM (BATCH_, ORDINAL_, ITEM_, CASE_, STATE_) values (?, ?, ?, ?, ?)",
                    id,
                    position,
                    items.get(position).id(),
                    items.get(position).caseNumber(),
                    WAITING);
        }
    }

    Optional<StoredBatch> findById(String id) {
        return query("where ID_ = ?", id).stream().findFirst();
    }

    List<StoredBatch> findRecent(int limit) {
        return query("order by AT_ desc, ID_ fetch first ? rows only", limit);
    }

    List<StoredBatch> findRunning() {
        return query(
                        "where STATE_ = ?" + OwnedRows.andDepartment(connection, "CH_BATCH.ORG_") + " order by AT_",
                        State.RUNNING)
                .stream()
                .filter(stored -> !isInherited(stored.operation().actor()))
                .toList();
    }

    /** Its earlier owner may have left the batch behind, to have it run on this organisation's cases. */
    private boolean isInherited(Actor operator) {
        return EngineTransaction.of(connection).memberScope().isInherited(operator.personId(), operator.organisation());
    }

    List<StoredBatch> findBySubject(String subject, BatchAction action) {
        return query("where SUBJECT_ = ? and ACTION_ = ?", subject, action);
    }

    /** Returns the batches that apply a release's transitional rule. */
    List<StoredBatch> findByRelease(String releaseId) {
        return Jdbc.strings(
                        connection,
                        "select BATCH_ from CH_BATCH_APPROVAL where RELEASE_ = ? order by BATCH_",
                        releaseId)
                .stream()
                .flatMap(id -> findById(id).stream())
                .toList();
    }

    /** Returns the numbers of all cases in the batch. */
    List<String> findCases(String id) {
        return Jdbc.strings(connection, "select CASE_ from CH_BATCH_ITEM where BATCH_ = ?", id);
    }

    /** Returns the numbers of the cases that the batch has completed, in batch order, except approved migrations. */
    List<String> findCompletedCases(String id) {
        return Jdbc.strings(
                connection,
                "select CASE_ from CH_BATCH_ITEM where BATCH_ = ? and STATE_ = ? and CODE_ <> ? order by ORDINAL_",
                id,
                DONE,
                APPROVED);
    }

    /** Notes that a completed item has left no deviation to record. */
    void markApproved(String id, PendingItem item) {
        Jdbc.update(
                connection,
                "update CH_BATCH_ITEM set CODE_ = ? where BATCH_ = ? and ORDINAL_ = ?",
                APPROVED,
                id,
                item.position());
    }

    /** Returns the cases completed by all batches with this subject and action. */
    Set<String> findCompletedCases(String subject, BatchAction action) {
        return findBySubject(subject, action).stream()
                .flatMap(stored -> findCompletedCases(stored.batch().id()).stream())
                .collect(Collectors.toSet());
    }

    private List<StoredBatch> query(String rest, Object... values) {
        return Jdbc.query(connection, "select * from CH_BATCH " + rest, this::mapRow, values);
    }

    List<PendingItem> findPending(String id, int limit) {
        return Jdbc.query(
                connection,
                "select ORDINAL_, ITEM_, CASE_ from CH_BATCH_ITEM where BATCH_ = ? and STATE_ = ?"
                        + " order by ORDINAL_ fetch first ? rows only",
                row -> new PendingItem(row.getInt(1), row.getString(2), row.getString(3)),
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
    boolean completeItem(String id, PendingItem item, Optional<Failure> failure) {
        String count = failure.isPresent() ? "FAILED_ = FAILED_ + 1" : "DONE_ = DONE_ + 1";
        boolean updated = Jdbc.update(
                                connection,
                                "update CH_BATCH set " + count + " where ID_ = ? and STATE_ = ?",
                                id,
                                State.RUNNING)
                        == 1
                && Jdbc.update(
                                connection,
                                "update CH_BATCH_ITEM set STATE_ = ?, CODE_ = ?, ELEMENT_ = ?"
                                        + " where BATCH_ = ? and ORDINAL_ = ? and STATE_ = ?",
                                failure.isPresent() ? FAILED : DONE,
                                failure.map(Failure::code).orElse(""),
                                failure.map(Failure::element).orElse(""),
                                id,
                                item.position(),
                                WAITING)
                        == 1;
        Batch now = findById(id).orElseThrow().batch();
        if (updated && now.done() + now.failed() == now.total()) {
            compareAndSetState(id, State.RUNNING, State.FINISHED);
        }
        return updated;
    }

    /** @return whether the batch was in the expected state */
    boolean compareAndSetState(String id, State from, State to) {
        return Jdbc.update(connection, "update CH_BATCH set STATE_ = ? where ID_ = ? and STATE_ = ?", to, id, from)
                == 1;
    }

    List<FailedItem> findFailures(String id) {
        return Jdbc.query(
                connection,
                "select ORDINAL_, STATE_, CASE_, CODE_, ELEMENT_ from CH_BATCH_ITEM b where BATCH_ = ? and (STATE_ = ? or"
                        + " STATE_ = ? and exists (select 1 from ACT_RU_INCIDENT i where i.CONFIGURATION_ = b.ITEM_))"
                        + " order by ORDINAL_",
                row -> {
                    boolean rejected = row.getString(2).equals(FAILED);
                    String code = rejected ? row.getString(4) : "operation.stuck-again";
                    return new FailedItem(
                            row.getInt(1), new Failure(row.getString(3), code, Objects.toString(row.getString(5), "")));
                },
                id,
                FAILED,
                DONE);
    }

    /** Requeues all failed items under a new operation context. */
    void requeue(Batch batch, List<FailedItem> items, OperationContext operation) {
        Jdbc.update(
                connection,
                "update CH_BATCH set DONE_ = ?, FAILED_ = ?, REASON_ = ?, BY_ = ?, ORG_ = ?, ROLE_ = ? where ID_ = ?",
                batch.total() - items.size(),
                0,
                operation.reason(),
                operation.actor().personId(),
                operation.actor().organisation(),
                operation.role(),
                batch.id());
        items.forEach(item -> Jdbc.update(
                connection,
                "update CH_BATCH_ITEM set STATE_ = ? where BATCH_ = ? and ORDINAL_ = ?",
                WAITING,
                batch.id(),
                item.position()));
    }

    private StoredBatch mapRow(ResultSet row) throws SQLException {
        Map<String, String> renamed = row.getString("RENAMED_")
                .lines()
                .map(line -> line.split(" "))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        Batch batch = new Batch(
                row.getString("ID_"),
                new Request(
                        BatchAction.valueOf(row.getString("ACTION_")),
                        row.getString("SUBJECT_"),
                        row.getInt("FROM_"),
                        row.getInt("TO_"),
                        renamed),
                row.getString("SERVICE_"),
                Reason.valueOf(row.getString("REASON_")),
                row.getString("BY_"),
                Instant.ofEpochMilli(row.getLong("AT_")),
                State.valueOf(row.getString("STATE_")),
                row.getLong("TOTAL_"),
                row.getLong("DONE_"),
                row.getLong("FAILED_"));
        Role role = Role.valueOf(row.getString("ROLE_"));
        // No groups: a batch never claims or completes tasks.
        Actor actor = new Actor(batch.by(), row.getString("ORG_"), Set.of(role), Set.of());
        return new StoredBatch(
                batch,
                new OperationContext(
                        actor, role, batch.ground(), Optional.of(batch.id()), findReleaseApproval(batch.id())));
    }

    private Optional<OperationContext.ReleaseApproval> findReleaseApproval(String id) {
        return Jdbc.first(
                connection,
                "select RELEASE_, PROPOSER_, APPROVER_ from CH_BATCH_APPROVAL where BATCH_ = ?",
                row -> new OperationContext.ReleaseApproval(row.getString(1), row.getString(2), row.getString(3)),
                id);
    }
}

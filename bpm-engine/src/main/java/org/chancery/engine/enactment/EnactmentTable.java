package org.chancery.engine.enactment;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Drafts.Draft;
import org.chancery.engine.Edition;
import org.chancery.engine.Enactments.Enactment;
import org.chancery.engine.Enactments.Evidence;
import org.chancery.engine.Enactments.State;
import org.chancery.engine.Enactments.Step;
import org.chancery.engine.Enactments.Terms;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.draft.DraftTable;
import org.chancery.ledger.Ledger;

/**
 * Accesses releases and their steps within one transaction on the main shard.
 *
 * @param ledger the main ledger, in which the steps' records are looked up
 */
record EnactmentTable(Connection connection, Ledger ledger) {

    private static final ObjectMapper JSON = new ObjectMapper()
            .registerModules(new Jdk8Module(), new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS);

    /**
     * @param due the effective time; empty until approval
     * @param migration the migration time; empty until approval, or if cases stay on their version
     */
    record Kept(Enactment enactment, Optional<Instant> due, Optional<Instant> migration) {}

    Kept get(String id) {
        return ask("ID_ = ?", id).stream().findFirst().orElseThrow(() -> new NotFound("enactment", id));
    }

    List<Kept> ofDraft(String draft) {
        return ask("DRAFT_ = ?", draft);
    }

    List<Kept> in(State state) {
        return ask("STATE_ = ?", state);
    }

    List<Kept> of(String service, State state) {
        return ask("STATE_ = ? and SERVICE_ = ?", state, service);
    }

    /** Returns the ids of approved releases whose effective time has arrived. */
    static List<String> due(Connection connection, Instant now) {
        return Sql.ask(
                connection,
                "select ID_ from CH_ENACTMENT where STATE_ = ? and DUE_AT_ <= ? order by PLACE_",
                row -> row.getString(1),
                State.APPROVED,
                now);
    }

    /** Returns whether no release is due and the version is the latest. One query, since every submission runs it. */
    static boolean holds(Connection connection, Edition.Deployed version, Instant now) {
        return Sql.ask(
                        connection,
                        "select 1 from CH_ENACTMENT where STATE_ = ? and DUE_AT_ <= ?"
                                + " union all select 1 from ACT_RE_PROCDEF where KEY_ = ? and VERSION_ > ?",
                        row -> true,
                        State.APPROVED,
                        now,
                        version.service(),
                        version.version())
                .isEmpty();
    }

    /** Returns the ids of releases whose migration time has arrived, including those already migrated. */
    static List<String> migrating(Connection connection, Instant now) {
        return Sql.ask(
                connection,
                "select ID_ from CH_ENACTMENT where STATE_ = ? and MIGRATE_AT_ <= ? order by PLACE_",
                row -> row.getString(1),
                State.IN_FORCE,
                now);
    }

    /** Returns the approver, with only the attributes that a record needs. */
    Actor approver(String id) {
        return Sql.ask(
                        connection,
                        "select * from CH_ENACTMENT_STEP where ENACTMENT_ = ? and STATE_ = ?",
                        row -> new Actor(
                                row.getString("BY_"),
                                row.getString("ORG_"),
                                Set.of(Role.valueOf(row.getString("ROLE_"))),
                                Set.of()),
                        id,
                        State.APPROVED)
                .stream()
                .findFirst()
                .orElseThrow(() -> new EngineException.NotPermitted("enactment.not-in-ledger", Map.of()));
    }

    void insert(String id, String service, Terms terms, Evidence evidence) {
        long place = Sql.ask(connection, "select count(*) from CH_ENACTMENT", row -> row.getLong(1))
                .getFirst();
        Sql.change(
                connection,
                "insert into CH_ENACTMENT (ID_, PLACE_, DRAFT_, SERVICE_, STATE_, TERMS_, EVIDENCE_)"
                        + " values (?, ?, ?, ?, ?, ?, ?)",
                id,
                place,
                evidence.revision().draft(),
                service,
                State.PROPOSED,
                JSON.valueToTree(terms),
                JSON.valueToTree(evidence));
    }

    void setDates(String id, Instant due, Optional<Instant> migration) {
        Sql.change(
                connection, "update CH_ENACTMENT set DUE_AT_ = ?, MIGRATE_AT_ = ? where ID_ = ?", due, migration, id);
    }

    void setVersion(String id, int version) {
        Sql.change(connection, "update CH_ENACTMENT set VERSION_ = ? where ID_ = ?", version, id);
    }

    /** Moves a release to a state. It enters each state at most once. */
    void step(String id, State state, Actor by, Instant at, String reason, String record) {
        Sql.change(
                connection,
                "insert into CH_ENACTMENT_STEP (ENACTMENT_, STATE_, BY_, ORG_, ROLE_, AT_, REASON_, RECORD_)"
                        + " values (?, ?, ?, ?, ?, ?, ?, ?)",
                id,
                state,
                by.personId(),
                by.organisation(),
                Act.role(by),
                at,
                reason,
                record);
        if (state != State.PROPOSED) {
            Sql.change(connection, "update CH_ENACTMENT set STATE_ = ? where ID_ = ?", state, id);
        }
    }

    /** Returns the matching releases, oldest first. */
    private List<Kept> ask(String condition, Object... values) {
        return Sql.ask(
                connection, "select * from CH_ENACTMENT where " + condition + " order by PLACE_", this::kept, values);
    }

    private Kept kept(ResultSet row) throws SQLException {
        String id = row.getString("ID_");
        Draft draft = new DraftTable(connection).get(row.getString("DRAFT_"));
        Enactment enactment = new Enactment(
                id,
                draft.service(),
                draft.title(),
                draft.base(),
                read(row.getString("TERMS_"), Terms.class),
                read(row.getString("EVIDENCE_"), Evidence.class),
                steps(id),
                Optional.ofNullable(row.getObject("VERSION_", Integer.class))
                        .map(version -> new Edition.Deployed(draft.service(), version)));
        return new Kept(enactment, Sql.instant(row, "DUE_AT_"), Sql.instant(row, "MIGRATE_AT_"));
    }

    /** Returns the steps in order, relying on states being declared in chronological order. */
    private List<Step> steps(String id) {
        return Sql.ask(
                        connection,
                        "select * from CH_ENACTMENT_STEP where ENACTMENT_ = ?",
                        row -> new Step(
                                State.valueOf(row.getString("STATE_")),
                                row.getString("BY_"),
                                Instant.ofEpochMilli(row.getLong("AT_")),
                                row.getString("REASON_"),
                                Act.leaf(ledger, row.getString("RECORD_"))),
                        id)
                .stream()
                .sorted(Comparator.comparing(Step::state))
                .toList();
    }

    private static <T> T read(String json, Class<T> type) {
        try {
            return JSON.readValue(json, type);
        } catch (JsonProcessingException e) {
            throw new EngineException.Failed("cannot parse a release row", e);
        }
    }
}

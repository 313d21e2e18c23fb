package org.chancery.engine.release;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.workbench.DraftService.Draft;
import org.chancery.engine.api.workbench.ReleaseService.Evidence;
import org.chancery.engine.api.workbench.ReleaseService.Release;
import org.chancery.engine.api.workbench.ReleaseService.State;
import org.chancery.engine.api.workbench.ReleaseService.Step;
import org.chancery.engine.api.workbench.ReleaseService.Terms;
import org.chancery.engine.draft.DraftRepository;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.ledger.Ledger;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Accesses releases and their steps within one transaction on the main shard.
 *
 * @param ledger the main ledger, in which the steps' records are looked up
 */
record ReleaseRepository(Connection connection, Ledger ledger) {

    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults()
            .disable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)
            .build();

    /**
     * @param due the effective time; empty until approval
     * @param migration the migration time; empty until approval, or if cases stay on their version
     */
    record StoredRelease(Release release, Optional<Instant> due, Optional<Instant> migration) {}

    StoredRelease get(String id) {
        return query("ID_ = ?", id).stream().findFirst().orElseThrow(() -> new NotFound("release", id));
    }

    List<StoredRelease> findByDraft(String draft) {
        return query("DRAFT_ = ?", draft);
    }

    List<StoredRelease> findByState(State state) {
        return query("STATE_ = ?", state);
    }

    List<StoredRelease> findByServiceAndState(String service, State state) {
        return query("STATE_ = ? and SERVICE_ = ?", state, service);
    }

    /** Returns the ids of approved releases whose effective time has arrived. */
    static List<String> findDue(Connection connection, Instant now) {
        return Jdbc.strings(
                connection,
                "select ID_ from CH_RELEASE where STATE_ = ? and DUE_AT_ <= ?"
                        + OwnedRows.andService(connection, "SERVICE_") + " order by ORDINAL_",
                State.APPROVED,
                now);
    }

    /**
     * Returns whether no release is due and the version is the latest. One query, since every submission runs it. On a shared
     * ledger only the service's own releases count, so that an inherited one that cannot be activated blocks no other service.
     */
    static boolean isCurrent(Connection connection, ModelRevisionRef.DeployedVersion version, Instant now) {
        return !Jdbc.exists(
                connection,
                "select 1 from CH_RELEASE where STATE_ = ? and DUE_AT_ <= ? and SERVICE_ like ?"
                        + " union all select 1 from ACT_RE_PROCDEF where KEY_ = ? and VERSION_ > ?",
                State.APPROVED,
                now,
                EngineTransaction.of(connection).memberScope().isShared() ? version.service() : "%",
                version.service(),
                version.version());
    }

    /** Returns the ids of releases whose migration time has arrived, including those already migrated. */
    static List<String> findDueMigrations(Connection connection, Instant now) {
        return Jdbc.strings(
                connection,
                "select ID_ from CH_RELEASE where STATE_ = ? and MIGRATE_AT_ <= ?"
                        + OwnedRows.andService(connection, "SERVICE_") + " order by ORDINAL_",
                State.IN_FORCE,
                now);
    }

    /** Returns the approver, with only the attributes that a record needs. */
    Actor approver(String id) {
        return Jdbc.first(
                        connection,
                        "select * from CH_RELEASE_STEP where RELEASE_ = ? and STATE_ = ?",
                        row -> new Actor(
                                row.getString("BY_"),
                                row.getString("ORG_"),
                                Set.of(Role.valueOf(row.getString("ROLE_"))),
                                Set.of()),
                        id,
                        State.APPROVED)
                .orElseThrow(() -> new EngineException.NotPermitted("release.not-in-ledger", Map.of()));
    }

    void insert(String id, String service, Terms terms, Evidence evidence) {
        long position = Jdbc.number(connection, "select count(*) from CH_RELEASE");
        Jdbc.update(
                connection,
                "insert into CH_RELEASE (ID_, ORDINAL_, DRAFT_, SERVICE_, STATE_, TERMS_, EVIDENCE_)"
                        + " values (?, ?, ?, ?, ?, ?, ?)",
                id,
                position,
                evidence.revision().draft(),
                service,
                State.PROPOSED,
                JSON.valueToTree(terms),
                JSON.valueToTree(evidence));
    }

    void setDates(String id, Instant due, Optional<Instant> migration) {
        Jdbc.update(connection, "update CH_RELEASE set DUE_AT_ = ?, MIGRATE_AT_ = ? where ID_ = ?", due, migration, id);
    }

    void setVersion(String id, int version) {
        Jdbc.update(connection, "update CH_RELEASE set VERSION_ = ? where ID_ = ?", version, id);
    }

    /** Moves a release to a state. It enters each state at most once. */
    void insertStep(String id, State state, Actor by, Instant at, String reason, String record) {
        Jdbc.update(
                connection,
                "insert into CH_RELEASE_STEP (RELEASE_, STATE_, BY_, ORG_, ROLE_, AT_, REASON_, RECORD_)"
                        + " values (?, ?, ?, ?, ?, ?, ?, ?)",
                id,
                state,
                by.personId(),
                by.organisation(),
                ReleaseTransaction.role(by),
                at,
                reason,
                record);
        if (state != State.PROPOSED) {
            Jdbc.update(connection, "update CH_RELEASE set STATE_ = ? where ID_ = ?", state, id);
        }
    }

    /** Returns the matching releases, oldest first. */
    private List<StoredRelease> query(String condition, Object... values) {
        return Jdbc.query(
                connection, "select * from CH_RELEASE where " + condition + " order by ORDINAL_", this::mapRow, values);
    }

    private StoredRelease mapRow(ResultSet row) throws SQLException {
        String id = row.getString("ID_");
        Draft draft = new DraftRepository(connection).get(row.getString("DRAFT_"));
        Release release = new Release(
                id,
                draft.service(),
                draft.title(),
                draft.base(),
                fromJson(row.getString("TERMS_"), Terms.class),
                fromJson(row.getString("EVIDENCE_"), Evidence.class),
                findSteps(id),
                Optional.ofNullable(row.getObject("VERSION_", Integer.class))
                        .map(version -> new ModelRevisionRef.DeployedVersion(draft.service(), version)));
        return new StoredRelease(release, Jdbc.instant(row, "DUE_AT_"), Jdbc.instant(row, "MIGRATE_AT_"));
    }

    /** Returns the steps in order, relying on states being declared in chronological order. */
    private List<Step> findSteps(String id) {
        return Jdbc.query(
                        connection,
                        "select * from CH_RELEASE_STEP where RELEASE_ = ?",
                        row -> new Step(
                                State.valueOf(row.getString("STATE_")),
                                row.getString("BY_"),
                                Instant.ofEpochMilli(row.getLong("AT_")),
                                row.getString("REASON_"),
                                ReleaseTransaction.findLeaf(ledger, row.getString("RECORD_"))),
                        id)
                .stream()
                .sorted(Comparator.comparing(Step::state))
                .toList();
    }

    private static <T> T fromJson(String json, Class<T> type) {
        try {
            return JSON.readValue(json, type);
        } catch (JacksonException e) {
            throw new EngineException.Failed("cannot parse a release row", e);
        }
    }
}

package org.chancery.engine.draft;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.workbench.DraftService.Draft;
import org.chancery.engine.api.workbench.DraftService.State;
import org.chancery.engine.spi.sql.Jdbc;

/** Accesses drafts within one transaction. */
public record DraftRepository(Connection connection) {

    private static final String SELECT_ALL = "select * from CH_MODEL_DRAFT ";
    private static final int MAX_CLOSED = 100;

    public Draft get(String id) {
        return requireOne(SELECT_ALL + "where ID_ = ?", id);
    }

    /**
     * Locks the draft until the transaction ends.
     *
     * @throws NotPermitted if it is closed
     */
    public Draft lockOpen(String id) {
        Draft draft = requireOne(SELECT_ALL + "where ID_ = ? for update", id);
        if (draft.state() != State.OPEN) {
            throw new NotPermitted("workbench.closed", Map.of());
        }
        return draft;
    }

    public void setState(String id, State state, Instant at) {
        Jdbc.update(
                connection,
                "update CH_MODEL_DRAFT set STATE_ = ?, CHANGED_AT_ = ? where ID_ = ?",
                state.name(),
                at,
                id);
    }

    /** Returns the latest revision of the service's most recently changed open draft that only this person has saved. */
    public Optional<ModelRevisionRef.DraftRevision> findOwnWork(String person, String service) {
        return Jdbc.first(
                        connection,
                        SELECT_ALL + "d where STATE_ = 'OPEN' and SERVICE_ = ? and not exists"
                                + " (select 1 from CH_MODEL_REVISION r where r.DRAFT_ = d.ID_ and r.BY_ <> ?)"
                                + " order by CHANGED_AT_ desc, ID_ limit 1",
                        DraftRepository::mapRow,
                        service,
                        person)
                .map(Draft::latestRevision);
    }

    List<Draft> findOpen() {
        return Jdbc.query(
                connection,
                SELECT_ALL + "where STATE_ = 'OPEN' order by CHANGED_AT_ desc, ID_",
                DraftRepository::mapRow);
    }

    List<Draft> findClosed() {
        return Jdbc.query(
                connection,
                SELECT_ALL + "where STATE_ <> 'OPEN' order by CHANGED_AT_ desc, ID_ limit " + MAX_CLOSED,
                DraftRepository::mapRow);
    }

    Optional<Draft> findLastReleased(String service) {
        return Jdbc.first(
                connection,
                SELECT_ALL + "where STATE_ = 'RELEASED' and SERVICE_ = ? order by CHANGED_AT_ desc, ID_ limit 1",
                DraftRepository::mapRow,
                service);
    }

    void insert(Draft draft) {
        Jdbc.update(
                connection,
                "insert into CH_MODEL_DRAFT (ID_, SERVICE_, TITLE_, BASE_, STATE_, EDITOR_, REVISION_, CHANGED_AT_)"
                        + " values (?, ?, ?, ?, ?, ?, ?, ?)",
                draft.id(),
                draft.service(),
                draft.title(),
                draft.base().map(base -> (long) base.version()),
                draft.state().name(),
                draft.editor(),
                (long) draft.revision(),
                draft.changedAt());
    }

    void setEditor(String id, String person) {
        Jdbc.update(connection, "update CH_MODEL_DRAFT set EDITOR_ = ? where ID_ = ?", person, id);
    }

    void setRevision(ModelRevisionRef.DraftRevision last, Instant at) {
        Jdbc.update(
                connection,
                "update CH_MODEL_DRAFT set REVISION_ = ?, CHANGED_AT_ = ? where ID_ = ?",
                (long) last.revision(),
                at,
                last.draft());
    }

    private Draft requireOne(String query, String id) {
        return Jdbc.first(connection, query, DraftRepository::mapRow, id).orElseThrow(() -> new NotFound("draft", id));
    }

    private static Draft mapRow(ResultSet row) throws SQLException {
        String service = row.getString("SERVICE_");
        return new Draft(
                row.getString("ID_"),
                service,
                row.getString("TITLE_"),
                Optional.ofNullable(row.getObject("BASE_", Integer.class))
                        .map(version -> new ModelRevisionRef.DeployedVersion(service, version)),
                State.valueOf(row.getString("STATE_")),
                row.getString("EDITOR_"),
                row.getInt("REVISION_"),
                Instant.ofEpochMilli(row.getLong("CHANGED_AT_")));
    }
}

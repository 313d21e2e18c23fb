package org.chancery.engine.draft;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Drafts.Draft;
import org.chancery.engine.Drafts.State;
import org.chancery.engine.Edition;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.casefile.Sql;

/** Accesses drafts within one transaction. */
public record DraftTable(Connection connection) {

    private static final String ALL = "select * from CH_MODEL_DRAFT ";
    private static final int CLOSED_LISTED = 100;

    public Draft get(String id) {
        return one(ALL + "where ID_ = ?", id);
    }

    /**
     * Locks the draft until the transaction ends.
     *
     * @throws NotPermitted if it is closed
     */
    public Draft lockOpen(String id) {
        Draft draft = one(ALL + "where ID_ = ? for update", id);
        if (draft.state() != State.OPEN) {
            throw new NotPermitted("workbench.closed", Map.of());
        }
        return draft;
    }

    public void setState(String id, State state, Instant at) {
        Sql.change(
                connection,
                "update CH_MODEL_DRAFT set STATE_ = ?, CHANGED_AT_ = ? where ID_ = ?",
                state.name(),
                at,
                id);
    }

    List<Draft> open() {
        return Sql.ask(connection, ALL + "where STATE_ = 'OPEN' order by CHANGED_AT_ desc, ID_", DraftTable::draft);
    }

    List<Draft> closed() {
        return Sql.ask(
                connection,
                ALL + "where STATE_ <> 'OPEN' order by CHANGED_AT_ desc, ID_ limit " + CLOSED_LISTED,
                DraftTable::draft);
    }

    Optional<Draft> lastEnacted(String service) {
        return Sql.ask(
                        connection,
                        ALL + "where STATE_ = 'ENACTED' and SERVICE_ = ? order by CHANGED_AT_ desc, ID_ limit 1",
                        DraftTable::draft,
                        service)
                .stream()
                .findFirst();
    }

    void insert(Draft draft) {
        Sql.change(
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
        Sql.change(connection, "update CH_MODEL_DRAFT set EDITOR_ = ? where ID_ = ?", person, id);
    }

    void setRevision(Edition.Drafted last, Instant at) {
        Sql.change(
                connection,
                "update CH_MODEL_DRAFT set REVISION_ = ?, CHANGED_AT_ = ? where ID_ = ?",
                (long) last.revision(),
                at,
                last.draft());
    }

    private Draft one(String query, String id) {
        return Sql.ask(connection, query, DraftTable::draft, id).stream()
                .findFirst()
                .orElseThrow(() -> new NotFound("draft", id));
    }

    private static Draft draft(ResultSet row) throws SQLException {
        String service = row.getString("SERVICE_");
        return new Draft(
                row.getString("ID_"),
                service,
                row.getString("TITLE_"),
                Optional.ofNullable(row.getObject("BASE_", Integer.class))
                        .map(version -> new Edition.Deployed(service, version)),
                State.valueOf(row.getString("STATE_")),
                row.getString("EDITOR_"),
                row.getInt("REVISION_"),
                Instant.ofEpochMilli(row.getLong("CHANGED_AT_")));
    }
}

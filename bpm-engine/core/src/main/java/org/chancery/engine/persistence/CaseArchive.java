package org.chancery.engine.persistence;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.gate.GateTransaction;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.projection.CaseProjection;
import org.chancery.engine.rowimage.HistoricRowSet;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.spi.cases.ProjectionReader;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.spi.sql.ProjectionQuery;

/**
 * Gives a transaction access to archived cases (ADR 0062). Their rows are in the ledger; the case projection only says
 * in which record.
 */
public final class CaseArchive implements ProjectionReader {

    private final Connection connection;
    private final GateTransaction transaction;

    private CaseArchive(Connection connection) {
        this.connection = connection;
        this.transaction = GateTransaction.of(connection).orElseThrow();
    }

    /** @param connection the current transaction's connection, or the projection's during a query of that transaction */
    public static CaseArchive of(Connection connection) {
        return new CaseArchive(isDatabase(connection) ? connection : CommandTransactionRunner.connection());
    }

    /** Returns whether this is a connection to the database, not to the projection. */
    static boolean isDatabase(Connection connection) {
        return GateTransaction.of(connection).isPresent();
    }

    @Override
    public Connection database() {
        return connection;
    }

    @Override
    public <T> T query(ProjectionQuery<T> query) {
        return transaction.gate().projection().query(query);
    }

    /**
     * Call it before an irreversible step that relies on the projection.
     *
     * @throws EngineException.NotCurrent while the projection is being verified after an unclean stop
     */
    public void requireVerified() {
        if (!transaction.gate().projection().isVerified()) {
            throw CaseProjection.notVerified();
        }
        query(projection -> true); // rebuilds it if it was edited since
    }

    @Override
    public <T> List<T> queryWithDatabase(Function<Connection, List<T>> query) {
        List<T> live = query.apply(connection);
        return live.isEmpty() ? queryArchived(query::apply) : live;
    }

    /** Like {@link #query}, but faster: it may miss changes to cases that are in the database. */
    <T> List<T> queryArchived(ProjectionQuery<List<T>> query) {
        long records = Jdbc.first(connection, "select RECORDS_ from CH_ARCHIVE", row -> row.getLong(1))
                .orElseThrow(() -> new EngineException.Failed("the row of CH_ARCHIVE was deleted; restore it", null));
        return records == 0 ? List.of() : transaction.gate().projection().queryArchived(records, query);
    }

    /**
     * Returns the rows of a case as it was last archived. They are obsolete if the case is in the database.
     *
     * @param column {@code NUMBER_} or {@code ROOT_ID_}
     */
    Optional<HistoricRowSet> read(String column, String value) {
        return locate(column, value).map(location -> {
            HistoricRowSet rows = new HistoricRowSet();
            readRows(location).forEach(rows::apply);
            return rows;
        });
    }

    /**
     * Inserts the rows of an archived case; see {@link GateTransaction#restore}.
     *
     * @param column {@code NUMBER_} or {@code ROOT_ID_}
     * @return false if there is no such case; true also if another transaction got there first
     */
    boolean restore(String column, String value) {
        Optional<Location> location = locate(column, value);
        try {
            if (location.isPresent()
                    && transaction.restore(location.get().root(), location.get().number(), readRows(location.get()))) {
                query(projection -> true); // rebuilds the projection if it was edited
                if (!locate(column, value).equals(location)) {
                    transaction.release(location.get().root()); // the case was changed and archived again
                }
            }
        } catch (SQLException e) {
            throw Jdbc.translate(e);
        }
        return location.isPresent();
    }

    /** Returns whether the projection knows an archive record of the case that this database has yet to reach. */
    public boolean isAheadOfDatabase(String number) {
        long applied = transaction.gate().appliedLeaves().watermark();
        return locate("NUMBER_", number)
                .filter(location -> location.leaf() >= applied)
                .isPresent();
    }

    private record Location(String root, String number, long leaf) {}

    private Optional<Location> locate(String column, String value) {
        String sql =
                "select a.ROOT_ID_, c.NUMBER_, a.LEAF_ from CH_CASE c join ARCHIVED_CASE a on a.ROOT_ID_ = c.ROOT_ID_"
                        + " where c." + column + " = ?";
        return queryArchived(projection -> Jdbc.query(
                        projection,
                        sql,
                        row -> new Location(row.getString(1), row.getString(2), row.getLong(3)),
                        value))
                .stream()
                .findFirst();
    }

    private List<RowImage> readRows(Location location) {
        return transaction
                .gate()
                .readPrivatePart(location.leaf())
                .map(part -> part.archived().get(location.root()))
                .orElseThrow(() -> new EngineException.Failed(
                        "leaf " + location.leaf() + " does not hold the archived case", null));
    }

    /** Rebuilds the history of a root process instance from these leaves, in ascending order. */
    public HistoricRowSet readHistory(String root, List<Long> leaves) {
        HistoricRowSet rows = new HistoricRowSet();
        for (long leaf : leaves) {
            transaction
                    .gate()
                    .readPrivatePart(leaf)
                    .ifPresent(
                            part -> part.history().getOrDefault(root, List.of()).forEach(rows::apply));
        }
        return rows;
    }

    /** Returns the numbers of the cases that a leaf belongs to. */
    List<String> findCases(long leaf) {
        return leaf < 0 || !transaction.gate().appliedLeaves().contains(leaf)
                ? List.of()
                : transaction
                        .gate()
                        .readPrivatePart(leaf)
                        .map(PrivatePart::cases)
                        .orElse(List.of());
    }
}

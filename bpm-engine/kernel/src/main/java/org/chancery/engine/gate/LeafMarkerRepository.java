package org.chancery.engine.gate;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.chancery.ledger.AppendResult;

/**
 * Stores which leaves a database has applied and which cases each leaf affects. A marker is written in the same
 * transaction as the leaf's changes. Markers are local to a node and derivable from the ledger, so they are not gated.
 */
public final class LeafMarkerRepository {

    public static final List<String> TABLES = List.of("CH_LEAF", "CH_LEAF_CASE");

    /** Creates the tables at genesis, on both H2 and PostgreSQL. */
    public static final List<String> DDL = List.of(
            "create table CH_LEAF (LEAF_ bigint not null, RECORD_ varchar(36) not null, TERM_ bigint not null,"
                    + " KIND_ varchar(16) not null, primary key (LEAF_))",
            "create table CH_LEAF_CASE (CASE_ varchar(64) not null, LEAF_ bigint not null,"
                    + " primary key (CASE_, LEAF_))");

    private LeafMarkerRepository() {}

    /**
     * Returns the leaf below which all leaves are applied, and archiving has deleted their markers. It is 0 unless the
     * first marker and a retained one exist, because a partly loaded database lacks them.
     */
    public static long findFirstRetained(Connection connection) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(
                        "select MARKERS_FROM_ from CH_ARCHIVE"
                                + " where exists (select 1 from CH_LEAF where LEAF_ = 0) and MARKERS_FROM_ <= (select max(LEAF_) from CH_LEAF)");
                ResultSet row = query.executeQuery()) {
            return row.next() ? row.getLong(1) : 0;
        }
    }

    /** Returns the applied leaves from {@code first} to {@code last}, inclusive. */
    public static Set<Long> findBetween(Connection connection, long first, long last) throws SQLException {
        Set<Long> leaves = new HashSet<>();
        try (PreparedStatement query =
                connection.prepareStatement("select LEAF_ from CH_LEAF where LEAF_ >= ? and LEAF_ <= ?")) {
            query.setLong(1, first);
            query.setLong(2, last);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    leaves.add(rows.getLong(1));
                }
            }
        }
        return leaves;
    }

    /** Returns the id of the record that the database applied at this leaf index. */
    public static Optional<UUID> findRecordId(Connection connection, long leaf) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("select RECORD_ from CH_LEAF where LEAF_ = ?")) {
            query.setLong(1, leaf);
            try (ResultSet row = query.executeQuery()) {
                return row.next() ? Optional.of(UUID.fromString(row.getString(1))) : Optional.empty();
            }
        }
    }

    public static void insert(Connection connection, AppendResult leaf, String kind, Collection<String> cases)
            throws SQLException {
        try (PreparedStatement insert =
                connection.prepareStatement("insert into CH_LEAF (LEAF_, RECORD_, TERM_, KIND_) values (?, ?, ?, ?)")) {
            insert.setLong(1, leaf.index());
            insert.setString(2, leaf.id().toString());
            insert.setLong(3, leaf.term());
            insert.setString(4, kind);
            insert.executeUpdate();
        }
        for (String number : cases) {
            try (PreparedStatement insert =
                    connection.prepareStatement("insert into CH_LEAF_CASE (CASE_, LEAF_) values (?, ?)")) {
                insert.setString(1, number);
                insert.setLong(2, leaf.index());
                insert.executeUpdate();
            }
        }
    }
}

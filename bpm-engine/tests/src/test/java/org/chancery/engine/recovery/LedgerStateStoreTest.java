package org.chancery.engine.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.chancery.engine.api.integrity.StateHash;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.gate.CommitFailpoints;
import org.chancery.engine.gate.CommitGate;
import org.chancery.engine.h2.H2ConnectionPool;
import org.chancery.engine.rowimage.CanonicalRowCodec;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.RowSetHash;
import org.chancery.engine.rowimage.TableDefinition;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.type.ByteArrayDataType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the state derived from the ledger alone with database rows. */
class LedgerStateStoreTest {

    private final InMemoryLedger ledger = new InMemoryLedger();

    @TempDir
    private Path directory;

    private LedgerStateStore state(HikariDataSource database, CommitGate gate, Optional<Path> file)
            throws SQLException {
        try (Connection connection = database.getConnection()) {
            List<TableDefinition> marks = GatedSchema.loadMarkerTables(connection);
            connection.rollback();
            return new LedgerStateStore(ledger, gate.schema(), marks, file);
        }
    }

    /** Hashes a database's rows by reading them one by one. */
    private static StateHash hashRows(HikariDataSource database, CommitGate gate) throws SQLException {
        TreeMap<String, String> hashes = new TreeMap<>();
        try (Connection connection = database.getConnection()) {
            List<TableDefinition> tables =
                    new java.util.ArrayList<>(gate.schema().tables());
            tables.addAll(GatedSchema.loadMarkerTables(connection));
            for (TableDefinition table : tables) {
                RowSetHash hash = new RowSetHash();
                TableScanner.read(
                        connection, table, (key, values) -> hash.add(CanonicalRowCodec.encode(table, values)));
                if (!hash.equals(new RowSetHash())) {
                    hashes.put(
                            table.name(),
                            Base64.getUrlEncoder().withoutPadding().encodeToString(hash.digest()));
                }
            }
            connection.rollback();
        }
        return new StateHash(gate.appliedLeaves().watermark(), hashes);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 20261219})
    void leaderStandbyAndLedgerHaveOneState(long seed) throws Exception {
        System.out.println("LedgerStateStoreTest seed " + seed);
        RandomRowWriter rows = new RandomRowWriter(new Random(seed));
        try (GatedEngineFixture node =
                        new GatedEngineFixture(ledger, H2ConnectionPool.inMemory(), RandomRowWriter.TABLES);
                HikariDataSource standby = H2ConnectionPool.inMemory()) {
            for (int i = 0; i < 150; i++) {
                rows.runTransaction(node.gated);
            }
            CommitGate copy = new GenesisInitializer(new SchemaInstaller(RandomRowWriter.TABLES))
                    .prepare("copy", standby, ledger, Clock.systemUTC(), CommitFailpoints.NONE, 0);
            long size = ledger.head().size();
            new LeafReplayer(ledger, standby, copy.schema(), copy.appliedLeaves()).replayTo(size);
            try (LedgerStateStore state = state(standby, copy, Optional.empty())) {
                state.advanceTo(size);
                assertThat(state.hash())
                        .isEqualTo(hashRows(node.database, node.gate))
                        .isEqualTo(hashRows(standby, copy));
                assertThat(state.hash().tables()).containsKeys("CH_ANY", "CH_LEAF", "ACT_GE_PROPERTY");
                assertThat(state.recentHashes()).extracting(StateHash::size).allMatch(at -> at % 256 == 0);
            }
        }
    }

    @Test
    void continuesFromItsFileAndTrustsNoneThatWasAltered() throws Exception {
        Path file = directory.resolve("state.mv.db");
        RandomRowWriter rows = new RandomRowWriter(new Random(7));
        try (GatedEngineFixture node =
                new GatedEngineFixture(ledger, H2ConnectionPool.inMemory(), RandomRowWriter.TABLES)) {
            for (int i = 0; i < 60; i++) {
                rows.runTransaction(node.gated);
            }
            long half = ledger.head().size();
            try (LedgerStateStore state = state(node.database, node.gate, Optional.of(file))) {
                state.advanceTo(half);
                state.save();
                for (int i = 0; i < 30; i++) {
                    rows.runTransaction(node.gated);
                }
                state.advanceTo(ledger.head().size()); // simulates a kill before the next save
            }
            StateHash all;
            try (LedgerStateStore state = state(node.database, node.gate, Optional.of(file))) {
                assertThat(state.size()).isEqualTo(half);
                state.advanceTo(ledger.head().size());
                all = state.hash();
                assertThat(all).isEqualTo(hashRows(node.database, node.gate));
                state.save();
            }
            tamper(file);
            try (LedgerStateStore state = state(node.database, node.gate, Optional.of(file))) {
                assertThat(state.size()).as("begins anew").isZero();
                state.advanceTo(ledger.head().size());
                assertThat(state.hash()).isEqualTo(all);
            }
        }
    }

    /** A member removed at group key rotation still has the old key. */
    @Test
    void fileEncryptedWithAnOldKeyIsNotTrusted() throws Exception {
        Path file = directory.resolve("state.mv.db");
        try (GatedEngineFixture node =
                new GatedEngineFixture(ledger, H2ConnectionPool.inMemory(), RandomRowWriter.TABLES)) {
            try (LedgerStateStore state = state(node.database, node.gate, Optional.of(file))) {
                state.advanceTo(ledger.head().size());
                state.save();
            }
            ledger.markCiphertextsOutdated();
            try (LedgerStateStore state = state(node.database, node.gate, Optional.of(file))) {
                assertThat(state.size()).isZero();
            }
        }
    }

    @Test
    void longRowsComeFewAtATime() throws Exception {
        try (GatedEngineFixture node =
                        new GatedEngineFixture(ledger, H2ConnectionPool.inMemory(), RandomRowWriter.TABLES);
                LedgerStateStore state = state(node.database, node.gate, Optional.empty())) {
            for (int i = 0; i < 4; i++) {
                try (Connection connection = node.gated.getConnection();
                        PreparedStatement insert =
                                connection.prepareStatement("insert into CH_ANY (ID_, B_) values (?, ?)")) {
                    insert.setString(1, "id" + i);
                    insert.setBytes(2, new byte[5 << 20]);
                    insert.executeUpdate();
                    connection.commit();
                }
            }
            state.advanceTo(ledger.head().size());
            TableDefinition any = state.tables().stream()
                    .filter(table -> table.name().equals("CH_ANY"))
                    .findFirst()
                    .orElseThrow();
            List<LedgerStateStore.Row> first = state.readPage(any, Optional.empty(), 100);
            assertThat(first).hasSize(2);
            assertThat(state.readPage(any, Optional.of(first.getLast().id()), 100))
                    .hasSize(2);
        }
    }

    /** Removes a row from the file, as an attacker with write access could. */
    private static void tamper(Path file) {
        try (MVStore store = MVStore.open(file.toString())) {
            MVMap<byte[], byte[]> rows = store.openMap(
                    "CH_ANY",
                    new MVMap.Builder<byte[], byte[]>()
                            .keyType(ByteArrayDataType.INSTANCE)
                            .valueType(ByteArrayDataType.INSTANCE));
            assertThat(rows.remove(rows.firstKey())).isNotNull();
        }
    }
}

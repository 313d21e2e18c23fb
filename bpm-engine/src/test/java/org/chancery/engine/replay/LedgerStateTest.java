package org.chancery.engine.replay;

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
import org.chancery.engine.StateHash;
import org.chancery.engine.gate.Gate;
import org.chancery.engine.gate.GateSteps;
import org.chancery.engine.h2.H2Pool;
import org.chancery.engine.image.RowBytes;
import org.chancery.engine.image.Schema;
import org.chancery.engine.image.SetHash;
import org.chancery.engine.image.Table;
import org.chancery.engine.trial.InMemoryLedger;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.type.ByteArrayDataType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the state derived from the ledger alone with database rows. */
class LedgerStateTest {

    private final InMemoryLedger ledger = new InMemoryLedger();

    @TempDir
    private Path folder;

    private LedgerState state(HikariDataSource database, Gate gate, Optional<Path> file) throws SQLException {
        try (Connection connection = database.getConnection()) {
            List<Table> marks = Schema.marks(connection);
            connection.rollback();
            return new LedgerState(ledger, gate.schema(), marks, file);
        }
    }

    /** Hashes a database's rows by reading them one by one. */
    private static StateHash read(HikariDataSource database, Gate gate) throws SQLException {
        TreeMap<String, String> hashes = new TreeMap<>();
        try (Connection connection = database.getConnection()) {
            List<Table> tables = new java.util.ArrayList<>(gate.schema().tables());
            tables.addAll(Schema.marks(connection));
            for (Table table : tables) {
                SetHash hash = new SetHash();
                TableRows.read(connection, table, (key, values) -> hash.add(RowBytes.of(table, values)));
                if (!hash.equals(new SetHash())) {
                    hashes.put(
                            table.name(),
                            Base64.getUrlEncoder().withoutPadding().encodeToString(hash.digest()));
                }
            }
            connection.rollback();
        }
        return new StateHash(gate.held().below(), hashes);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 20261219})
    void leaderStandbyAndLedgerHaveOneState(long seed) throws Exception {
        System.out.println("LedgerStateTest seed " + seed);
        RandomRows rows = new RandomRows(new Random(seed));
        try (TestNode node = new TestNode(ledger, H2Pool.scratch(), RandomRows.TABLES);
                HikariDataSource standby = H2Pool.scratch()) {
            for (int i = 0; i < 150; i++) {
                rows.transaction(node.gated);
            }
            Gate copy = new Genesis(new SchemaScripts(RandomRows.TABLES))
                    .prepare("copy", standby, ledger, Clock.systemUTC(), GateSteps.NONE, 0);
            long size = ledger.head().size();
            new LeafReplay(ledger, standby, copy.schema(), copy.held()).to(size);
            try (LedgerState state = state(standby, copy, Optional.empty())) {
                state.to(size);
                assertThat(state.hash())
                        .isEqualTo(read(node.database, node.gate))
                        .isEqualTo(read(standby, copy));
                assertThat(state.hash().tables()).containsKeys("CH_ANY", "CH_LEAF", "ACT_GE_PROPERTY");
                assertThat(state.states()).extracting(StateHash::size).allMatch(at -> at % 256 == 0);
            }
        }
    }

    @Test
    void itGoesOnFromItsFileAndBelievesNoneThatWasAltered() throws Exception {
        Path file = folder.resolve("state.mv.db");
        RandomRows rows = new RandomRows(new Random(7));
        try (TestNode node = new TestNode(ledger, H2Pool.scratch(), RandomRows.TABLES)) {
            for (int i = 0; i < 60; i++) {
                rows.transaction(node.gated);
            }
            long half = ledger.head().size();
            try (LedgerState state = state(node.database, node.gate, Optional.of(file))) {
                state.to(half);
                state.save();
                for (int i = 0; i < 30; i++) {
                    rows.transaction(node.gated);
                }
                state.to(ledger.head().size()); // simulates a kill before the next save
            }
            StateHash all;
            try (LedgerState state = state(node.database, node.gate, Optional.of(file))) {
                assertThat(state.size()).isEqualTo(half);
                state.to(ledger.head().size());
                all = state.hash();
                assertThat(all).isEqualTo(read(node.database, node.gate));
                state.save();
            }
            alter(file);
            try (LedgerState state = state(node.database, node.gate, Optional.of(file))) {
                assertThat(state.size()).as("begins anew").isZero();
                state.to(ledger.head().size());
                assertThat(state.hash()).isEqualTo(all);
            }
        }
    }

    /** A member removed at group key rotation still has the old key. */
    @Test
    void aFileThatWasSealedUnderAnOldKeyIsNotBelieved() throws Exception {
        Path file = folder.resolve("state.mv.db");
        try (TestNode node = new TestNode(ledger, H2Pool.scratch(), RandomRows.TABLES)) {
            try (LedgerState state = state(node.database, node.gate, Optional.of(file))) {
                state.to(ledger.head().size());
                state.save();
            }
            ledger.outdateSeals();
            try (LedgerState state = state(node.database, node.gate, Optional.of(file))) {
                assertThat(state.size()).isZero();
            }
        }
    }

    @Test
    void longRowsComeFewAtATime() throws Exception {
        try (TestNode node = new TestNode(ledger, H2Pool.scratch(), RandomRows.TABLES);
                LedgerState state = state(node.database, node.gate, Optional.empty())) {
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
            state.to(ledger.head().size());
            Table any = state.tables().stream()
                    .filter(table -> table.name().equals("CH_ANY"))
                    .findFirst()
                    .orElseThrow();
            List<LedgerState.Row> first = state.next(any, Optional.empty(), 100);
            assertThat(first).hasSize(2);
            assertThat(state.next(any, Optional.of(first.getLast().id()), 100)).hasSize(2);
        }
    }

    /** Removes a row from the file, as an attacker with write access could. */
    private static void alter(Path file) {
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

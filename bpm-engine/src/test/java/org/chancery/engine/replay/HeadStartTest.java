package org.chancery.engine.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.StateHash;
import org.chancery.engine.TrialRoster;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.gate.Gate;
import org.chancery.engine.gate.GateSteps;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.image.RowBytes;
import org.chancery.engine.image.Schema;
import org.chancery.engine.image.Table;
import org.chancery.engine.register.RegisterTables;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.ledger.Roster;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.type.ByteArrayDataType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that bulk-loading a lagging database and replaying the tail gives the same rows as a full replay. */
@EachDatabase
class HeadStartTest {

    private static final int EVERY = 40;

    @TempDir
    private Path folder;

    private final InMemoryLedger ledger = new InMemoryLedger();
    private final RandomRows rows = new RandomRows(new Random(20261224));
    private final Map<String, UnaryOperator<byte[]>> answerers = new HashMap<>();
    private final List<FrozenState> frozen = new ArrayList<>();
    private TestNode node;

    @BeforeEach
    void workOfAWhile() throws Exception {
        node = new TestNode(ledger, TestNode.emptyDatabase(), RandomRows.TABLES);
        // rows with foreign keys: a deployment, its files, a case and its tasks
        node.engine
                .getRepositoryService()
                .createDeployment()
                .addString("a.bpmn", MODEL)
                .deploy();
        node.engine.getRuntimeService().startProcessInstanceByKey("a");
    }

    private static final String MODEL = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="t"
                xmlns:camunda="http://camunda.org/schema/1.0/bpmn">
              <process id="a" isExecutable="true" camunda:historyTimeToLive="1">
                <startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="sub"/>
                <subProcess id="sub"><startEvent id="s2"/><sequenceFlow id="g" sourceRef="s2" targetRef="u"/>
                  <userTask id="u"/></subProcess>
              </process>
            </definitions>""";

    @AfterEach
    void end() {
        frozen.forEach(FrozenState::close);
        node.close();
    }

    private void work(long leaves) throws SQLException {
        for (long wanted = ledger.head().size() + leaves; ledger.head().size() < wanted; ) {
            rows.transaction(node.gated);
        }
    }

    private LedgerState state(Optional<Path> file) throws SQLException {
        try (Connection connection = node.database.getConnection()) {
            List<Table> marks = Schema.marks(connection);
            connection.rollback();
            return new LedgerState(ledger, node.gate.schema(), marks, file);
        }
    }

    /**
     * Brings a new database up to the ledger head, as on a new node or after database loss.
     *
     * @return the number of leaves that needed no replay
     */
    private long start(Path kept) throws Exception {
        return start(kept, 0);
    }

    /** @param held the number of leaves already in the database */
    private long start(Path kept, long held) throws Exception {
        try (HikariDataSource empty = TestNode.emptyDatabase()) {
            Gate gate = new Genesis(new SchemaScripts(RandomRows.TABLES))
                    .prepare("copy", empty, ledger, Clock.systemUTC(), GateSteps.NONE, 0);
            new LeafReplay(ledger, empty, gate.schema(), gate.held()).to(held);
            HeadStart.take(config(kept), ledger, empty, gate);
            long given = gate.held().below();
            new LeafReplay(ledger, empty, gate.schema(), gate.held())
                    .to(ledger.head().size());
            assertThat(TestNode.rows(empty, gate)).isEqualTo(TestNode.rows(node.database, node.gate));
            assertThat(gate.held().below()).isEqualTo(ledger.head().size());
            return given;
        }
    }

    private static EngineConfig config(Path kept) {
        return new EngineConfig(
                        "copy", new EngineConfig.Database.H2(kept), Clock.systemUTC(), List.of(), Map.of(), false)
                .snapshottingEach(EVERY);
    }

    @Test
    void theStateBesideALostDatabaseFillsIt() throws Exception {
        work(60);
        long saved = ledger.head().size();
        try (LedgerState state = state(Optional.of(LedgerState.in(folder)))) {
            state.to(saved);
            state.save();
        }
        work(20);
        assertThat(start(folder)).isEqualTo(saved);
        assertThat(start(folder.resolve("nothing")))
                .as("without it all is replayed")
                .isZero();
    }

    /** The database is so far behind that reloading it is faster than replaying. */
    @Test
    void aDatabaseThatStoodStillForLongIsFilledAnew() throws Exception {
        long before = ledger.head().size();
        work(60);
        long saved = ledger.head().size();
        try (LedgerState state = state(Optional.of(LedgerState.in(folder)))) {
            state.to(saved);
            state.save();
        }
        assertThat(start(folder, before)).isEqualTo(saved);
        assertThat(start(folder, saved - 10)).as("it lacks little").isEqualTo(saved - 10);
    }

    /** The wrong database was configured; the recovery coordinator rejects it. */
    @Test
    void theDatabaseOfAnotherLedgerIsLeftAsItIs() throws Exception {
        work(60);
        try (LedgerState state = state(Optional.of(LedgerState.in(folder)))) {
            state.to(ledger.head().size());
            state.save();
        }
        try (TestNode other = new TestNode(new InMemoryLedger(), TestNode.emptyDatabase(), RandomRows.TABLES)) {
            Map<String, Map<String, String>> before = TestNode.rows(other.database, other.gate);
            HeadStart.take(config(folder), ledger, other.database, other.gate);
            assertThat(TestNode.rows(other.database, other.gate)).isEqualTo(before);
            assertThat(other.gate.held().has(0)).isTrue();
        }
    }

    /** Writes a snapshot of a state that has since advanced and been saved many times. */
    private StateHash snapshot() throws Exception {
        work(EVERY + 10);
        try (LedgerState state = state(Optional.of(folder.resolve("of-another.mv.db")))) {
            state.freezeEach(EVERY, frozen::add);
            state.to(ledger.head().size());
            FrozenState taken = frozen.getLast();
            for (int i = 0; i < 8; i++) {
                work(2);
                state.to(ledger.head().size());
                state.save();
            }
            SnapshotFolder.in(folder)
                    .add(taken.size(), file -> SnapshotFile.write(file, taken, ledger.cipher(), nanos -> {}));
            return taken.hash();
        }
    }

    private void record(long size, String total) {
        node.transactions.run(connection -> {
            new RegisterTables(connection).enter("state-hashed", String.valueOf(size), total);
            CaseTransitions.annotate(
                    connection,
                    new Transition(StateHash.RECORDED, Clock.systemUTC().instant())
                            .with("size", size)
                            .with("hash", total));
            return true;
        });
    }

    @Test
    void aSnapshotWhoseHashStandsInTheLedgerFillsIt() throws Exception {
        StateHash state = snapshot();
        record(state.size(), state.total());
        work(5);
        assertThat(start(folder)).isEqualTo(state.size());
    }

    @Test
    void oneOfWhichTheLedgerTellsSomethingElseIsNotBelieved() throws Exception {
        record(snapshot().size(), "forged");
        assertThat(start(folder)).isZero();
        assertThat(SnapshotFolder.in(folder).sizes()).isEmpty();
    }

    @Test
    void aDamagedOneIsNotUsed() throws Exception {
        StateHash state = snapshot();
        record(state.size(), state.total());
        Path file = SnapshotFolder.in(folder).file(state.size());
        byte[] bytes = Files.readAllBytes(file);
        for (int at : new int[] {2, 6, bytes.length / 2, bytes.length - 1}) {
            byte[] damaged = bytes.clone();
            damaged[at] ^= 1;
            Files.write(file, damaged);
            assertThat(start(folder)).as("damaged at " + at).isZero();
        }
        Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
        assertThat(start(folder)).as("cut short").isZero();
        Files.write(file, bytes);
        assertThat(start(folder)).isEqualTo(state.size());
    }

    /** A node killed while writing must leave no file that passes for a snapshot. */
    @Test
    void anUnfinishedOneIsNone() throws Exception {
        snapshot();
        SnapshotFolder snapshots = SnapshotFolder.in(folder);
        Path part = snapshots.file(1).resolveSibling("999.part");
        Files.write(part, new byte[100]);
        assertThat(snapshots.sizes()).hasSize(1);
        snapshots.tidy();
        assertThat(part).doesNotExist();
        assertThat(snapshots.sizes()).hasSize(1);
    }

    /** {@code voter-1} is the leader and {@code node} the former leader. */
    private final class Three extends TrialRoster {

        private Three(String self) {
            super(self, answerers);
        }

        @Override
        public List<Roster.Node> nodes() {
            return Stream.of("node", "voter-1", "voter-2")
                    .map(id -> new Roster.Node(id, "127.0.0.1:7001", "ab", true))
                    .toList();
        }

        /** Writes a snapshot and serves it to peers. */
        private void offer(long size, FrozenState state) throws IOException {
            SnapshotFolder own = SnapshotFolder.in(folder.resolve(self()));
            own.add(size, file -> SnapshotFile.write(file, state, ledger.cipher(), nanos -> {}));
            new SnapshotLine(this, own, ledger.disk()).answer();
        }
    }

    /** A temporary leader could record a forged state hash and serve matching rows to a new node. */
    @Test
    void whoToldTheLedgerOfAStateIsNotItsWitness() throws Exception {
        long size = 2 * EVERY;
        try (LedgerState state = state(Optional.of(folder.resolve("of-another.mv.db")))) {
            state.freezeEach(EVERY, frozen::add);
            for (int i = 0; i < 2; i++) {
                work(EVERY);
                state.to(ledger.head().size());
            }
            FrozenState before = frozen.getFirst();
            FrozenState now = frozen.getLast();
            assertThat(now.size()).isEqualTo(size);
            new Three("voter-1").offer(size, now);
            new Three("node")
                    .offer(
                            size,
                            new FrozenState(before.hash(), now.last(), before.fingerprint(), before.rows(), () -> {}));
            record(size, before.hash().total());
        }
        ledger.members(new Three("voter-2"));
        assertThat(start(folder.resolve("new"))).isZero();
    }

    /** A snapshot that causes any failure must not be tried again at the next start. */
    @Test
    void oneWithARowThatHasNoKeyIsDeleted() throws Exception {
        StateHash state = snapshot();
        record(state.size(), state.total());
        Table any = node.gate.schema().tables().stream()
                .filter(table -> table.name().equals("CH_ANY"))
                .findFirst()
                .orElseThrow();
        try (MVStore store = MVStore.open(null)) {
            MVMap<byte[], byte[]> rows = store.openMap(
                    "rows",
                    new MVMap.Builder<byte[], byte[]>()
                            .keyType(ByteArrayDataType.INSTANCE)
                            .valueType(ByteArrayDataType.INSTANCE));
            rows.put(new byte[1], RowBytes.of(any, new Object[any.columns().size()]));
            FrozenState bad = new FrozenState(
                    state,
                    ledger.leaf(state.size() - 1).id(),
                    node.gate.schema().fingerprint(),
                    Map.of("CH_ANY", rows.cursor(null)),
                    () -> {});
            SnapshotFolder.in(folder)
                    .add(state.size(), file -> SnapshotFile.write(file, bad, ledger.cipher(), nanos -> {}));
        }
        assertThat(start(folder)).isZero();
        assertThat(SnapshotFolder.in(folder).sizes()).isEmpty();
    }

    /** Simulates a start that was interrupted while loading the leaf markers. */
    @Test
    void aDatabaseWithoutTheFirstMarkBeginsAnew() throws Exception {
        try (HikariDataSource half = TestNode.emptyDatabase()) {
            Genesis genesis = new Genesis(new SchemaScripts(RandomRows.TABLES));
            Gate gate = genesis.prepare("copy", half, ledger, Clock.systemUTC(), GateSteps.NONE, 0);
            new LeafReplay(ledger, half, gate.schema(), gate.held())
                    .to(ledger.head().size());
            try (Connection connection = half.getConnection();
                    Statement statement = connection.createStatement()) {
                statement.executeUpdate("delete from CH_LEAF where LEAF_ = 0");
                connection.commit();
            }
            Gate again = genesis.prepare("copy", half, ledger, Clock.systemUTC(), GateSteps.NONE, 0);
            assertThat(again.held().top()).isZero();
            new LeafReplay(ledger, half, again.schema(), again.held())
                    .to(ledger.head().size());
            assertThat(TestNode.rows(half, again)).isEqualTo(TestNode.rows(node.database, node.gate));
        }
    }

    /** On a busy ledger, the first snapshot offered may be deleted before it is fetched. */
    @Test
    void membersAreAskedAgainForNewerOnes() throws Exception {
        work(2 * EVERY);
        record(EVERY, "of one that is gone");
        try (LedgerState state = state(Optional.of(folder.resolve("of-another.mv.db")))) {
            state.freezeEach(EVERY, frozen::add);
            state.to(ledger.head().size());
            new Three("voter-1").offer(2 * EVERY, frozen.getLast());
            record(2 * EVERY, frozen.getLast().hash().total());
        }
        AtomicBoolean fetched = new AtomicBoolean();
        answerers.replaceAll((topic, now) -> question -> {
            fetched.compareAndSet(false, question.length > 0);
            return fetched.get()
                    ? now.apply(question)
                    : ByteBuffer.allocate(Long.BYTES).putLong(EVERY).array();
        });
        ledger.members(new Three("voter-2"));
        assertThat(start(folder.resolve("new"))).isEqualTo(2 * EVERY);
    }
}

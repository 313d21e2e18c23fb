package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.LicenceNodeFixture.awaitCondition;

import java.io.File;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.chancery.engine.api.integrity.StateHash;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the current and the next release on one ledger (ADR 0030). */
@EachDatabase
class UpgradeTest {

    private static final NextVersionClassLoader NEXT = new NextVersionClassLoader();
    private static final String UPGRADE = "upgrade " + NextVersionClassLoader.VERSION;
    private static final String NEW_ROW = "insert into CH_A (ID_, TEXT_) values ('a', 'b')";
    private static final String NEW_CELLS = "update CH_CASE set A_ = 'a' where STARTED_AT_ > 0";
    private static final String UNKNOWN = "activates version " + NextVersionClassLoader.VERSION + " of the schema";

    @TempDir
    private Path temp;

    private final InMemoryLedger ledger = new InMemoryLedger();
    private final SubjectKeyStore keys = new InMemorySubjectKeyStore();
    private final Map<String, UnaryOperator<byte[]>> handlers = new ConcurrentHashMap<>();

    @Test
    void twoReleasesAgreeUntilTwoAdministratorsActivateTheUpgrade() throws Exception {
        ledger.members(member(1));
        String number;
        long submissionLeaf;
        try (VersionedNode leader = currentReleaseNode(1).start()) {
            number = leader.apply("before");
            submissionLeaf = ledger.head().size() - 1;
        }
        assertThat(nextReleaseNode(1).auditOffline())
                .as("what the last release left")
                .isEmpty();
        try (VersionedNode leader = nextReleaseNode(1).start()) {
            try (VersionedNode standby = currentReleaseNode(2).start()) {
                leader.apply("while rolling");
                leader.write("insert into CH_COUNTER (NAME_, VALUE_, A_) values ('a', 1, null)");
                assertThatThrownBy(() -> leader.write(NEW_ROW)).hasMessageContaining("nodes.not-upgraded");
                assertThatThrownBy(() -> leader.write(NEW_CELLS)).hasMessageContaining("nodes.not-upgraded");
                assertThatThrownBy(() -> leader.propose(UPGRADE)).hasMessageContainingAll("nodes.behind", "voter-2");
                assertSameState(leader, standby);
            }
            try (VersionedNode standby = nextReleaseNode(2).start()) {
                approveUpgrade(leader, standby);
                leader.write(NEW_ROW);
                leader.write(NEW_CELLS);
                assertSameState(leader, standby);
                assertThat(standby.activeVersionsByShard()).containsExactly(NextVersionClassLoader.VERSION);
                assertThat(standby.title(number, submissionLeaf)).isEqualTo("天山乳业");
            }
        }
        assertThatThrownBy(currentReleaseNode(3)::start).hasMessageContainingAll(UNKNOWN, "nothing is damaged or lost");
        assertThat(nextReleaseNode(1).deviations()).isZero();
    }

    @Test
    void newOperatonColumnsStayEmptyUntilActivation() throws Exception {
        String newRow = "insert into ACT_A (ID_) values ('a')";
        ledger.members(member(1));
        currentReleaseNode(1).start().close();
        try (VersionedNode leader = nextReleaseNode(1).start()) {
            String early = leader.apply("inserted while rolling");
            leader.claim(leader.apply("updated while rolling"));
            assertThat(newCellsOfTasks(1)).containsExactly(null, null);
            leader.write("update ACT_RU_TASK set A_ = 'nothing else' where REV_ > 0");
            assertThatThrownBy(() -> leader.write(newRow)).hasMessageContaining("nodes.not-upgraded");
            try (VersionedNode standby = currentReleaseNode(2).start()) {
                assertSameState(leader, standby);
            }
            try (VersionedNode standby = nextReleaseNode(2).start()) {
                approveUpgrade(leader, standby);
                leader.claim(early);
                leader.apply("after");
                leader.write(newRow);
                assertSameState(leader, standby);
                assertThat(newCellsOfTasks(2)).containsExactlyInAnyOrder(null, "updated", "inserted");
            }
        }
    }

    private List<String> newCellsOfTasks(int node) throws SQLException {
        List<String> cells = new ArrayList<>();
        try (Connection connection = DatabaseFixture.connect(DatabaseFixture.emptyIn(directory(node)));
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select A_ from ACT_RU_TASK")) {
            while (rows.next()) {
                cells.add(rows.getString(1));
            }
        }
        return cells;
    }

    private void approveUpgrade(VersionedNode leader, VersionedNode standby) throws InterruptedException {
        String changeId = standby.propose(UPGRADE);
        UnaryOperator<byte[]> silenced = handlers.remove("voter-2schema");
        assertThatThrownBy(() -> leader.confirm(changeId, UPGRADE)).hasMessageContainingAll("nodes.behind", "voter-2");
        handlers.put("voter-2schema", silenced);
        assertThat(records("schema")).isEmpty();
        assertThat(records("deployment")).hasSize(1);
        leader.confirm(changeId, UPGRADE);
        assertThat(records("schema"))
                .singleElement()
                .asString()
                .contains("nodes-confirmed", "schema-changed", "\"to\":" + NextVersionClassLoader.VERSION);
        assertThatThrownBy(() -> leader.propose(UPGRADE)).hasMessageContaining("nodes.version-active");
        awaitCondition("the new model is deployed", () -> records("deployment").size() == 2);
    }

    @Test
    void singleNodeUpgradesAtStartupAndAuditsTheAdditions() throws Exception {
        try (VersionedNode node = currentReleaseNode(1).start()) {
            node.apply("before");
        }
        try (VersionedNode node = nextReleaseNode(1).start()) {
            node.write(NEW_ROW);
            node.write(NEW_CELLS);
        }
        assertThat(records("schema")).hasSize(1);
        executeBypassingGate("update CH_A set TEXT_ = 'forged'; update CH_CASE set A_ = null");
        assertThat(nextReleaseNode(1).auditOffline()).containsExactlyInAnyOrder("CH_A.TEXT_", "CH_CASE.A_");
        nextReleaseNode(1).repairOffline();
        assertThat(nextReleaseNode(1).auditOffline()).isEmpty();
        executeBypassingGate("drop table CH_A");
        assertThat(nextReleaseNode(1).auditOffline()).containsExactly("CH_A.*");
        assertThatThrownBy(currentReleaseNode(1)::start)
                .hasMessageContaining(DatabaseFixture.POSTGRES ? "a newer release" : UNKNOWN);
    }

    @Test
    void newNodeBeginsWithASnapshotOfTheLastRelease() throws Exception {
        ledger.members(member(1));
        try (VersionedNode leader = currentReleaseNode(1).start()) {
            while (ledger.head().size() < LoadedVersionNodeFixture.SNAPSHOT_INTERVAL) {
                leader.apply("case " + ledger.head().size());
            }
            awaitCondition(
                    "the ledger tells of it",
                    () -> records("business").toString().contains(StateHash.TRANSITION_TYPE));
            awaitCondition("it is written", () -> !snapshots(1).isEmpty());
            try (VersionedNode standby = nextReleaseNode(2).start()) {
                assertSameState(leader, standby);
                assertThat(snapshots(2))
                        .as("the file that it fetched: one that it refuses it deletes")
                        .singleElement()
                        .satisfies(file -> assertThat(file)
                                .hasSameBinaryContentAs(snapshots(1).getFirst()));
            }
        }
    }

    @Test
    void newLedgerBeginsWithTheNewestVersion() throws Exception {
        ledger.members(member(1));
        try (VersionedNode leader = nextReleaseNode(1).start()) {
            leader.write(NEW_ROW);
        }
        assertThatThrownBy(currentReleaseNode(2)::start).hasMessageContainingAll("Leaf 0", UNKNOWN);
    }

    @Test
    void tableOfNoVersionNeverGetsIntoARecord() throws Exception {
        currentReleaseNode(1).start().close();
        executeBypassingGate("create table CH_A (ID_ bigint primary key)");
        if (DatabaseFixture.POSTGRES) {
            assertThatThrownBy(currentReleaseNode(1)::start).hasMessageContaining("its table CH_A");
        } else {
            try (VersionedNode rebuilt = currentReleaseNode(1).start()) {
                rebuilt.apply("after");
            }
            assertThat(currentReleaseNode(1).auditOffline()).isEmpty();
        }
    }

    /** Retries if a background task on the leader appends a leaf between the two reads. */
    private void assertSameState(VersionedNode one, VersionedNode other) throws InterruptedException {
        long size;
        List<String> states;
        do {
            size = ledger.head().size();
            states = List.of(one.verifiedStateHash(), other.verifiedStateHash());
        } while (size != ledger.head().size());
        assertThat(states.getFirst()).isEqualTo(states.getLast());
    }

    private List<String> records(String kind) {
        return ledger.leaves(0, ledger.head().size()).stream()
                .map(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8))
                .filter(record -> record.contains("\"kind\":\"" + kind + '"'))
                .toList();
    }

    private List<File> snapshots(int node) {
        File[] files =
                directory(node).resolve("snapshots").toFile().listFiles((in, name) -> name.endsWith(".snapshot"));
        return files == null ? List.of() : List.of(files);
    }

    private void executeBypassingGate(String sql) throws SQLException {
        try (Connection connection = DatabaseFixture.connect(DatabaseFixture.emptyIn(directory(1)));
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private VersionedNode currentReleaseNode(int node) {
        return new LoadedVersionNodeFixture(directory(node), url(node), ledgerOf(node), keys);
    }

    private VersionedNode nextReleaseNode(int node) throws ReflectiveOperationException {
        return NEXT.createNode(directory(node), url(node), ledgerOf(node), keys);
    }

    private Path directory(int node) {
        return temp.resolve("engine-" + node);
    }

    private String url(int node) {
        return DatabaseFixture.emptyIn(directory(node)) instanceof EngineConfig.Database.Postgres server
                ? server.url()
                : "";
    }

    /** Returns a node's view of the ledger: node 1 leads; the others read the same leaves but cannot append. */
    private Ledger ledgerOf(int node) {
        Optional<ClusterMessaging> members = Optional.of(member(node));
        InvocationHandler standby = (proxy, method, arguments) -> switch (method.getName()) {
            case "messaging" -> members;
            case "writableTerm" -> Optional.empty();
            case "subscribe" -> ledger.head().size();
            default -> method.invoke(ledger, arguments);
        };
        return node == 1
                ? ledger
                : (Ledger) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Ledger.class}, standby);
    }

    private ClusterMessaging member(int node) {
        FakeClusterMembership member = new FakeClusterMembership("voter-" + node, handlers) {
            @Override
            public List<Node> nodes() {
                return List.of(
                        new Node("voter-1", "127.0.0.1:7001", "ab", true),
                        new Node("voter-2", "127.0.0.1:7002", "cd", true));
            }
        };
        member.signedInAt = member.self();
        return member;
    }
}

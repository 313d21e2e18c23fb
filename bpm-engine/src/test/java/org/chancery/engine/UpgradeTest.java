package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.LicenceNode.until;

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
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.KeysInMemory;
import org.chancery.engine.trial.TrialDatabase;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Members;
import org.chancery.ledger.PersonKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the current and the next release on one ledger (ADR 0030). */
@EachDatabase
class UpgradeTest {

    private static final NextRelease NEXT = new NextRelease();
    private static final String UPGRADE = "upgrade " + NextRelease.VERSION;
    private static final String NEW_ROW = "insert into CH_A (ID_, TEXT_) values ('a', 'b')";
    private static final String NEW_CELLS = "update CH_CASE set A_ = 'a' where STARTED_AT_ > 0";
    private static final String UNKNOWN = "activates version " + NextRelease.VERSION + " of the schema";

    @TempDir
    private Path temp;

    private final InMemoryLedger ledger = new InMemoryLedger();
    private final PersonKeys keys = new KeysInMemory();
    private final Map<String, UnaryOperator<byte[]>> answerers = new ConcurrentHashMap<>();

    @Test
    void twoReleasesAgreeWhileRollingAndTwoAdministratorsEndIt() throws Exception {
        ledger.members(member(1));
        String number;
        long filed;
        try (ReleasedNode leader = old(1).start()) {
            number = leader.apply("before");
            filed = ledger.head().size() - 1;
        }
        assertThat(next(1).auditStopped()).as("what the last release left").isEmpty();
        try (ReleasedNode leader = next(1).start()) {
            try (ReleasedNode standby = old(2).start()) {
                leader.apply("while rolling");
                leader.write("insert into CH_COUNTER (NAME_, VALUE_, A_) values ('a', 1, null)");
                assertThatThrownBy(() -> leader.write(NEW_ROW)).hasMessageContaining("nodes.not-upgraded");
                assertThatThrownBy(() -> leader.write(NEW_CELLS)).hasMessageContaining("nodes.not-upgraded");
                assertThatThrownBy(() -> leader.propose(UPGRADE)).hasMessageContainingAll("nodes.behind", "voter-2");
                assertAgree(leader, standby);
            }
            try (ReleasedNode standby = next(2).start()) {
                order(leader, standby);
                leader.write(NEW_ROW);
                leader.write(NEW_CELLS);
                assertAgree(leader, standby);
                assertThat(standby.inForceByShard()).containsExactly(NextRelease.VERSION);
                assertThat(standby.title(number, filed)).isEqualTo("天山乳业");
            }
        }
        assertThatThrownBy(old(3)::start).hasMessageContainingAll(UNKNOWN, "nothing is damaged or lost");
        assertThat(next(1).deviations()).isZero();
    }

    @Test
    void theColumnsOfANewerOperatonStayEmptyUntilTheirVersionIsInForce() throws Exception {
        String newRow = "insert into ACT_A (ID_) values ('a')";
        ledger.members(member(1));
        old(1).start().close();
        try (ReleasedNode leader = next(1).start()) {
            String early = leader.apply("inserted while rolling");
            leader.claim(leader.apply("updated while rolling"));
            assertThat(newCellsOfTasks(1)).containsExactly(null, null);
            leader.write("update ACT_RU_TASK set A_ = 'nothing else' where REV_ > 0");
            assertThatThrownBy(() -> leader.write(newRow)).hasMessageContaining("nodes.not-upgraded");
            try (ReleasedNode standby = old(2).start()) {
                assertAgree(leader, standby);
            }
            try (ReleasedNode standby = next(2).start()) {
                order(leader, standby);
                leader.claim(early);
                leader.apply("after");
                leader.write(newRow);
                assertAgree(leader, standby);
                assertThat(newCellsOfTasks(2)).containsExactlyInAnyOrder(null, "updated", "inserted");
            }
        }
    }

    private List<String> newCellsOfTasks(int node) throws SQLException {
        List<String> cells = new ArrayList<>();
        try (Connection connection = TrialDatabase.connect(TrialDatabase.emptyIn(folder(node)));
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select A_ from ACT_RU_TASK")) {
            while (rows.next()) {
                cells.add(rows.getString(1));
            }
        }
        return cells;
    }

    private void order(ReleasedNode leader, ReleasedNode standby) throws InterruptedException {
        String order = standby.propose(UPGRADE);
        UnaryOperator<byte[]> silenced = answerers.remove("voter-2schema");
        assertThatThrownBy(() -> leader.confirm(order, UPGRADE)).hasMessageContainingAll("nodes.behind", "voter-2");
        answerers.put("voter-2schema", silenced);
        assertThat(records("schema")).isEmpty();
        assertThat(records("deployment")).hasSize(1);
        leader.confirm(order, UPGRADE);
        assertThat(records("schema"))
                .singleElement()
                .asString()
                .contains("nodes-ordered", "schema-changed", "\"to\":" + NextRelease.VERSION);
        assertThatThrownBy(() -> leader.propose(UPGRADE)).hasMessageContaining("nodes.in-force");
        until("the new model is deployed", () -> records("deployment").size() == 2);
    }

    @Test
    void aSingleNodeGoesOverAtItsStartAndWhatIsNewIsAuditedAndRepaired() throws Exception {
        try (ReleasedNode node = old(1).start()) {
            node.apply("before");
        }
        try (ReleasedNode node = next(1).start()) {
            node.write(NEW_ROW);
            node.write(NEW_CELLS);
        }
        assertThat(records("schema")).hasSize(1);
        behindItsBack("update CH_A set TEXT_ = 'forged'; update CH_CASE set A_ = null");
        assertThat(next(1).auditStopped()).containsExactlyInAnyOrder("CH_A.TEXT_", "CH_CASE.A_");
        next(1).repairStopped();
        assertThat(next(1).auditStopped()).isEmpty();
        behindItsBack("drop table CH_A");
        assertThat(next(1).auditStopped()).containsExactly("CH_A.*");
        assertThatThrownBy(old(1)::start).hasMessageContaining(TrialDatabase.POSTGRES ? "a newer release" : UNKNOWN);
    }

    @Test
    void aNewNodeBeginsWithASnapshotOfTheLastRelease() throws Exception {
        ledger.members(member(1));
        try (ReleasedNode leader = old(1).start()) {
            while (ledger.head().size() < NodeOfThisRelease.SNAPSHOT_EACH) {
                leader.apply("case " + ledger.head().size());
            }
            until("the ledger tells of it", () -> records("business").toString().contains(StateHash.RECORDED));
            until("it is written", () -> !snapshots(1).isEmpty());
            try (ReleasedNode standby = next(2).start()) {
                assertAgree(leader, standby);
                assertThat(snapshots(2))
                        .as("the file that it fetched: one that it refuses it deletes")
                        .singleElement()
                        .satisfies(file -> assertThat(file)
                                .hasSameBinaryContentAs(snapshots(1).getFirst()));
            }
        }
    }

    @Test
    void aNewLedgerBeginsWithTheNewestVersion() throws Exception {
        ledger.members(member(1));
        try (ReleasedNode leader = next(1).start()) {
            leader.write(NEW_ROW);
        }
        assertThatThrownBy(old(2)::start).hasMessageContainingAll("Leaf 0", UNKNOWN);
    }

    @Test
    void aTableOfNoVersionNeverGetsIntoARecord() throws Exception {
        old(1).start().close();
        behindItsBack("create table CH_A (ID_ bigint primary key)");
        if (TrialDatabase.POSTGRES) {
            assertThatThrownBy(old(1)::start).hasMessageContaining("its table CH_A");
        } else {
            try (ReleasedNode rebuilt = old(1).start()) {
                rebuilt.apply("after");
            }
            assertThat(old(1).auditStopped()).isEmpty();
        }
    }

    /** Retries if a background task on the leader appends a leaf between the two reads. */
    private void assertAgree(ReleasedNode one, ReleasedNode other) throws InterruptedException {
        long size;
        List<String> states;
        do {
            size = ledger.head().size();
            states = List.of(one.agreedState(), other.agreedState());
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
        File[] files = folder(node).resolve("snapshots").toFile().listFiles((in, name) -> name.endsWith(".snapshot"));
        return files == null ? List.of() : List.of(files);
    }

    private void behindItsBack(String sql) throws SQLException {
        try (Connection connection = TrialDatabase.connect(TrialDatabase.emptyIn(folder(1)));
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private ReleasedNode old(int node) {
        return new NodeOfThisRelease(folder(node), url(node), ledgerOf(node), keys);
    }

    private ReleasedNode next(int node) throws ReflectiveOperationException {
        return NEXT.node(folder(node), url(node), ledgerOf(node), keys);
    }

    private Path folder(int node) {
        return temp.resolve("engine-" + node);
    }

    private String url(int node) {
        return TrialDatabase.emptyIn(folder(node)) instanceof EngineConfig.Database.Postgres server ? server.url() : "";
    }

    /** Returns a node's view of the ledger: node 1 leads; the others read the same leaves but cannot append. */
    private Ledger ledgerOf(int node) {
        Optional<Members> members = Optional.of(member(node));
        InvocationHandler standby = (proxy, method, arguments) -> switch (method.getName()) {
            case "members" -> members;
            case "writableTerm" -> Optional.empty();
            case "follow" -> ledger.head().size();
            default -> method.invoke(ledger, arguments);
        };
        return node == 1
                ? ledger
                : (Ledger) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Ledger.class}, standby);
    }

    private Members member(int node) {
        TrialRoster member = new TrialRoster("voter-" + node, answerers) {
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

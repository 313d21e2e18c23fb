package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.fixtures.TestActors.ADMIN;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.engine.fixtures.TestTimers;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests repair of a node with a corrupt ledger store or database while the other two keep running. */
@Tag(Suite.FAULTS)
class SelfHealingIT extends ThreeNodeFixture {

    private static final String REASON = "原因是演练中直接改动了数据库";

    /** Several times the duration of a leadership transfer. */
    private static final Duration STABLE_PERIOD = Duration.ofMillis(1_500);

    @Override
    protected void start(int node) {
        LedgerNode ledgerNode = LedgerNode.start(config(node));
        Path dataDirectory = directory(node).resolve("engine");
        Engine engine = EngineNode.start(
                TestEngines.licenceConfig("engine-" + node, new EngineConfig.Database.H2(dataDirectory.resolve("h2")))
                        .withDataDirectory(dataDirectory)
                        .withTimers(TestTimers.FAST),
                ledgerNode.ledger(),
                ledgerNode.subjectKeys());
        ConformanceService.of(ledgerNode.ledger().witnesses()).startChecking(engine::newConformanceChecker);
        nodes.put(node, new Node(ledgerNode, engine));
    }

    /** As documented, only the store is moved away, so the database and ledger state are ahead of it. */
    @Test
    void nodeWithADamagedStoreRejectsAndIsRebuilt() throws Exception {
        int damaged = leader();
        String before = submit(damaged, "before");
        catchUp();
        nodes.remove(damaged).stop();
        Path store = directory(damaged).resolve("voter-" + damaged).resolve("store");
        corruptByte(store.resolve("journal"));
        String meanwhile = submit(leader(), "meanwhile");

        assertThatThrownBy(() -> start(damaged))
                .isInstanceOf(LedgerException.DamagedStore.class)
                .hasMessageContainingAll("journal", "at byte", "move the directory");

        Files.move(store, temp.resolve("evidence"));
        start(damaged);
        Engine healed = engine(damaged);
        assertThat(healed.cases().auditTrail(FOUNDER, before)).isNotEmpty();
        assertThat(healed.integrity().check(TIMEOUT).isConsistent()).isTrue();
        String after = submit(damaged, "after");
        assertThat(List.of(before, meanwhile, after))
                .doesNotHaveDuplicates()
                .allSatisfy(number -> assertThat(title(damaged, number)).isEqualTo("天山乳业"));
        assertNodesConsistent();
    }

    @Test
    void divergedNodeLeadsOnlyIfNoHealthyNodeCan() throws Exception {
        int first = leader();
        int second = first % 3 + 1;
        int third = second % 3 + 1;
        String number = submit(first, "a");
        catchUp();

        tamper(first);
        await("it stands by", () -> engine(first).availability() == EngineAvailability.STANDBY);
        tamper(second);
        awaitLeading(third);

        tamper(third);
        awaitStableLeader();
        submit(first, "b");

        int restored = leader() % 3 + 1;
        restore(restored);
        awaitLeading(restored);
        restore(restored % 3 + 1);
        restore((restored + 1) % 3 + 1);
        nodes.keySet().forEach(node -> assertThat(title(node, number)).isEqualTo("天山乳业"));
        assertNodesConsistent();
    }

    private Engine engine(int node) {
        return nodes.get(node).engine();
    }

    private String submit(int node, String key) {
        return engine(node).cases().start(FOUNDER, "licence", LicenceBundles.application(), key);
    }

    private String title(int node, String number) {
        return engine(node).cases().view(FOUNDER, number).summary().title();
    }

    private static void corruptByte(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
    }

    private void tamper(int node) throws SQLException {
        executeBypassingGate(node, "update CH_CASE set TITLE_ = '假公司'");
        assertThat(engine(node).integrity().check(TIMEOUT).differing()).isOne();
    }

    private void restore(int node) {
        assertThat(engine(node).integrity().restore(ADMIN, REASON)).isOne();
        assertThat(engine(node).integrity().check(TIMEOUT).isConsistent()).isTrue();
    }

    private void awaitLeading(int node) throws InterruptedException {
        await("the only sound node leads", () -> engine(node).availability() == EngineAvailability.OPEN);
    }

    /** Waits for a stable term. This tolerates a single election but not endless leadership transfers. */
    private void awaitStableLeader() throws InterruptedException {
        AtomicLong term = new AtomicLong(-1);
        AtomicLong since = new AtomicLong();
        await("the lead rests", () -> {
            long now = engine(1).ledger().status().term();
            if (term.getAndSet(now) != now) {
                since.set(System.nanoTime());
            }
            return System.nanoTime() - since.get() > STABLE_PERIOD.toNanos();
        });
    }
}

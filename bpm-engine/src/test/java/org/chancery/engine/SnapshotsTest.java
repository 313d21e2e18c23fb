package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.LicenceNode.agrees;
import static org.chancery.engine.LicenceNode.apply;
import static org.chancery.engine.LicenceNode.until;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.casework.LicenceParts;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.register.RegisterTables;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.KeysInMemory;
import org.chancery.engine.trial.TrialDatabase;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Roster;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/** Tests writing state snapshots, recording their hashes and bootstrapping another node from them. */
@EachDatabase
class SnapshotsTest {

    private static final long EACH = 24;

    @TempDir
    private Path temp;

    private final InMemoryLedger ledger = new InMemoryLedger();
    private final KeysInMemory keys = new KeysInMemory();
    private final Map<String, UnaryOperator<byte[]>> answerers = new HashMap<>();

    @BeforeEach
    void oneOfTwo() {
        ledger.members(new Two("voter-1", answerers));
    }

    /** The leader {@code voter-1} and the follower {@code voter-2}. */
    private static final class Two extends TrialRoster {

        private Two(String self, Map<String, UnaryOperator<byte[]>> answerers) {
            super(self, answerers);
        }

        @Override
        public List<Roster.Node> nodes() {
            return List.of(
                    new Roster.Node("voter-1", "127.0.0.1:7001", "ab", true),
                    new Roster.Node("voter-2", "127.0.0.1:7002", "cd", true));
        }
    }

    private Engine start(int node) {
        return EngineNode.start(
                new EngineConfig(
                                "engine-" + node,
                                TrialDatabase.in(folder(node)),
                                Clock.systemUTC(),
                                List.of(LicenceParts.bundle()),
                                LicenceParts.checks(),
                                true)
                        .keepingIn(folder(node))
                        .snapshottingEach(EACH),
                ledger,
                keys);
    }

    private Path folder(int node) {
        return temp.resolve("node-" + node);
    }

    private List<String> snapshots(int node) {
        Path folder = folder(node).resolve("snapshots");
        if (Files.notExists(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".snapshot"))
                    .toList();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private List<String> told() {
        return Stream.iterate(0L, leaf -> leaf < ledger.head().size(), leaf -> leaf + 1)
                .map(ledger::leaf)
                .map(Leaf::publicPart)
                .map(record -> new String(record, StandardCharsets.UTF_8))
                .filter(record -> record.contains("\"type\":\"state-hashed\""))
                .toList();
    }

    private static void work(Engine engine, long until) {
        for (int i = 0; engine.ledger().head().size() < until; i++) {
            apply(engine, until + "-" + i);
        }
    }

    @Test
    void aNewNodeBeginsWithASnapshotOfAnother() throws Exception {
        String number;
        try (Engine engine = start(1)) {
            number = apply(engine, "a");
            work(engine, EACH); // stop here: with two states in quick succession, one may be written and the other recorded
            until("a snapshot", () -> !snapshots(1).isEmpty());
            until("the ledger tells of it", () -> !told().isEmpty());
            work(engine, 2 * EACH);
            assertThat(engine.integrity().check(LicenceNode.PATIENCE).agrees()).isTrue();
            work(engine, ledger.head().size() + 5);
        }
        assertThat(told()).allSatisfy(record -> assertThat(record).contains("\"size\":", "\"hash\":\""));
        assertThat(EngineNode.conformance(ledger, Locale.ENGLISH, Instant::now).count(ConformanceReport.Kind.DEVIATION))
                .isZero();

        ledger.members(new Two("voter-2", answerers));
        try (Engine engine = start(2)) {
            assertThat(snapshots(2)).as("what it fetched").isNotEmpty();
            assertThat(engine.cases().view(FOUNDER, number).summary().title()).isEqualTo("天山乳业");
            agrees(engine);
            assertThat(engine.integrity().check(LicenceNode.PATIENCE).agrees()).isTrue();
        }
    }

    /** The leader can record any hash. A node with a different state reports it, and new nodes reject it. */
    @Test
    void aFalseHashInTheLedgerIsNamedAndNotBelieved() throws Exception {
        try (Engine engine = start(1)) {
            Transactions lying = new Transactions((ProcessEngineConfigurationImpl)
                    ((EngineNode) engine).processEngine().getProcessEngineConfiguration());
            lying.run(connection -> {
                for (long size = EACH; size < 10 * EACH; size += EACH) { // prevents the correct hash from being recorded
                    new RegisterTables(connection).enter("state-hashed", String.valueOf(size), "false");
                }
                return true;
            });
            work(engine, EACH + 1);
            long size = ledger.head().size() / EACH * EACH;
            until("a snapshot", () -> !snapshots(1).isEmpty());
            lying.run(connection -> {
                new RegisterTables(connection).enter("lies", "a", "b");
                CaseTransitions.annotate(
                        connection,
                        new Transition("state-hashed", Instant.now())
                                .with("size", size)
                                .with("hash", "false"));
                return true;
            });
            until("it is named", () -> !engine.integrity().status().agrees());
            assertThat(engine.integrity().status().nodes()).containsOnlyKeys("engine-1");
        }
        ledger.members(new Two("voter-2", answerers));
        try (Engine engine = start(2)) {
            agrees(engine);
            until(
                    "it has the true state, and names it too",
                    () -> !engine.integrity().status().agrees());
        }
    }
}

package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.chancery.engine.casework.LicenceParts;
import org.chancery.engine.trial.TestTimers;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Quorum;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests repair of a node with a corrupt ledger store or database while the other two keep running. */
@Tag(Suite.FAULTS)
class SelfHealingIT extends OnThreeNodes {

    private static final String GROUND = "原因是演练中直接改动了数据库";

    /** Several times the duration of a leadership transfer. */
    private static final Duration CALM = Duration.ofMillis(1_500);

    @Override
    void start(int node) {
        Quorum quorum = Quorum.start(config(node));
        Path kept = folder(node).resolve("engine");
        Engine engine = EngineNode.start(
                new EngineConfig(
                                "engine-" + node,
                                new EngineConfig.Database.H2(kept.resolve("h2")),
                                Clock.systemUTC(),
                                List.of(LicenceParts.bundle()),
                                LicenceParts.checks(),
                                true)
                        .keepingIn(kept)
                        .withTimers(TestTimers.FAST),
                quorum.ledger(),
                quorum.personKeys());
        quorum.ledger().witnesses().judge(engine::judge);
        nodes.put(node, new Node(quorum, engine));
    }

    /** Follows OPERATING: only the store is moved away, so the database and ledger state are ahead of it. */
    @Test
    void aNodeWithADamagedStoreRefusesAndIsRebuilt() throws Exception {
        int damaged = leader();
        String before = file(damaged, "before");
        catchUp();
        nodes.remove(damaged).stop();
        Path store = folder(damaged).resolve("voter-" + damaged).resolve("store");
        flipAByte(store.resolve("journal"));
        String meanwhile = file(leader(), "meanwhile");

        assertThatThrownBy(() -> start(damaged))
                .isInstanceOf(LedgerException.DamagedStore.class)
                .hasMessageContainingAll("journal", "at byte", "move the directory");

        Files.move(store, temp.resolve("evidence"));
        start(damaged);
        Engine healed = engine(damaged);
        assertThat(healed.cases().trail(FOUNDER, before)).isNotEmpty();
        assertThat(healed.integrity().check(PATIENCE).agrees()).isTrue();
        String after = file(damaged, "after");
        assertThat(List.of(before, meanwhile, after))
                .doesNotHaveDuplicates()
                .allSatisfy(number -> assertThat(title(damaged, number)).isEqualTo("天山乳业"));
        agree();
    }

    @Test
    void aNodeWhoseRowsDifferLeadsOnlyIfNoSoundOneCan() throws Exception {
        int first = leader();
        int second = first % 3 + 1;
        int third = second % 3 + 1;
        String number = file(first, "a");
        catchUp();

        forge(first);
        await("it stands by", () -> engine(first).availability() == Availability.STANDBY);
        forge(second);
        awaitLeading(third);

        forge(third);
        awaitCalm();
        file(first, "b");

        int restored = leader() % 3 + 1;
        restore(restored);
        awaitLeading(restored);
        restore(restored % 3 + 1);
        restore((restored + 1) % 3 + 1);
        nodes.keySet().forEach(node -> assertThat(title(node, number)).isEqualTo("天山乳业"));
        agree();
    }

    private Engine engine(int node) {
        return nodes.get(node).engine();
    }

    private String file(int node, String key) {
        return engine(node).cases().start(FOUNDER, "licence", LicenceParts.application(), key);
    }

    private String title(int node, String number) {
        return engine(node).cases().view(FOUNDER, number).summary().title();
    }

    private static void flipAByte(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
    }

    private void forge(int node) throws SQLException {
        behind(node, "update CH_CASE set TITLE_ = '假公司'");
        assertThat(engine(node).integrity().check(PATIENCE).differing()).isOne();
    }

    private void restore(int node) {
        assertThat(engine(node).integrity().restore(ADMIN, GROUND)).isOne();
        assertThat(engine(node).integrity().check(PATIENCE).agrees()).isTrue();
    }

    private void awaitLeading(int node) throws InterruptedException {
        await("the only sound node leads", () -> engine(node).availability() == Availability.OPEN);
    }

    /** Waits for a stable term. This tolerates a single election but not endless leadership transfers. */
    private void awaitCalm() throws InterruptedException {
        AtomicLong term = new AtomicLong(-1);
        AtomicLong since = new AtomicLong();
        await("the lead rests", () -> {
            long now = engine(1).ledger().status().term();
            if (term.getAndSet(now) != now) {
                since.set(System.nanoTime());
            }
            return System.nanoTime() - since.get() > CALM.toNanos();
        });
    }
}

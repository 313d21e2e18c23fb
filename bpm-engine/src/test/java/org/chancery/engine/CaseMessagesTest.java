package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.Moving.decide;
import static org.chancery.engine.Moving.form;
import static org.chancery.engine.Moving.steps;
import static org.chancery.engine.Moving.variable;
import static org.chancery.engine.MovingNode.EAST;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.ledger.verify.Rfc6962;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests messages from a case in the main shard to one in another shard, whose model would accept duplicates. */
@EachDatabase
class CaseMessagesTest {

    private static MovingNode node;

    @BeforeAll
    static void start(@TempDir Path folder) {
        node = new MovingNode(folder);
    }

    @AfterAll
    static void allIsInOrder() {
        try (MovingNode stopping = node) {
            stopping.isInOrder();
        }
    }

    private static String arrival() {
        return Moving.file(node.engine(), FOUNDER, "arrive", form("unknown", "31", ""));
    }

    private static String leaving(String company, String arrival) {
        return Moving.file(node.engine(), FOUNDER, "leave", form(company, "65", arrival));
    }

    private static String decided(String number) {
        decide(node.engine(), number, "granted");
        return number;
    }

    private static Cases.Step once(String number, String transition) throws InterruptedException {
        LicenceNode.until(
                transition, () -> !steps(node.engine(), number, transition).isEmpty());
        List<Cases.Step> found = steps(node.engine(), number, transition);
        assertThat(found).hasSize(1);
        return found.getFirst();
    }

    private static void deliveredOnce(String sender, String recipient) throws InterruptedException {
        Cases.Step delivered = once(sender, "message-delivered");
        Cases.Step received = once(recipient, "message-received");
        cites(received, Shards.MAIN, once(sender, "message-sent"));
        cites(delivered, EAST, received);
        assertThat(steps(node.engine(), recipient, "completed"))
                .map(Cases.Step::element)
                .containsOnlyOnce("heard");
    }

    private static void cites(Cases.Step step, String shard, Cases.Step other) {
        byte[] hash = Rfc6962.leaf(node.ledger(shard).leaf(other.leaf()).publicPart());
        assertThat(step.details())
                .containsEntry("message", other.details().get("message"))
                .containsEntry("shard", shard)
                .containsEntry("entry", (int) other.leaf())
                .containsEntry("hash", Base64.getUrlEncoder().withoutPadding().encodeToString(hash));
    }

    @Test
    void itSetsWhatTheRecipientTakesAndStrangersReadNoneOfIt() throws Exception {
        String recipient = decided(arrival());
        String sender = decided(leaving("天山乳业", recipient));

        deliveredOnce(sender, recipient);

        assertThat(Stream.of("company", "sender", "serial", "district")
                        .map(name -> variable(node.engine(), recipient, name)))
                .containsExactly("天山乳业", sender, variable(node.engine(), sender, "serial"), "31");
        byte[] sent = node.ledger(Shards.MAIN)
                .leaf(once(sender, "message-sent").leaf())
                .publicPart();
        assertThat(new String(sent, StandardCharsets.UTF_8)).doesNotContain("天山乳业", sender, recipient);
    }

    @Test
    void thoseThatComeEarlyWaitAndKeepTheirOrder() throws Exception {
        String recipient = arrival();
        List<String> senders = Stream.of("a", "b", "c", "d")
                .map(company -> decided(leaving(company, recipient)))
                .toList();
        once(decided(leaving("a round has passed", "ARRIVE-20261225-222222-EAST")), "message-returned");
        assertThat(steps(node.engine(), recipient, "message-received")).isEmpty();

        decided(recipient);
        for (String sender : senders) {
            once(sender, "message-delivered");
        }

        assertThat(steps(node.engine(), recipient, "message-received"))
                .map(step -> (Integer) step.details().get("entry"))
                .hasSize(4)
                .isSorted();
    }

    @Test
    void whatNobodyCanTakeComesBack() throws Exception {
        String lost = decided(leaving("lost", "ARRIVE-20261225-222222-NOWHERE"));
        String late = decided(leaving("late", lost));

        assertThat(once(lost, "message-returned").details()).containsEntry("reason", "no-case");
        assertThat(once(late, "message-returned").details()).containsEntry("reason", "ended");
    }

    @Test
    void aRecipientThatFailsShowsAnIncidentUntilItSucceeds() throws Exception {
        String recipient = decided(arrival());
        node.welcome = context -> {
            throw new IllegalStateException("out of order");
        };
        String sender;
        try {
            sender = decided(leaving("patient", recipient));
            once(recipient, "incident");
            assertThat(node.engine().cases().view(ADMIN, recipient).incidents()).containsOnlyKeys("heard");
        } finally {
            node.welcome = context -> {};
        }

        deliveredOnce(sender, recipient);
        assertThat(node.engine().cases().view(ADMIN, recipient).incidents()).isEmpty();
    }

    /** The node records nothing after the crash, and restarts without its databases. */
    @ParameterizedTest(name = "{1}: {2}")
    @CsvSource({
        "main, message-sent, LOST_ANSWER_AND_ENTRY",
        "main, message-sent, LOST_ANSWER",
        "east, message-received, LOST_ANSWER_AND_ENTRY",
        "east, message-received, LOST_ANSWER",
        "main, message-delivered, LOST_ANSWER_AND_ENTRY",
        "main, message-delivered, LOST_ANSWER"
    })
    void itArrivesOnceThoughTheNodeDiesAtEachStep(String shard, String step, InMemoryLedger.Fault fault)
            throws Exception {
        String recipient = decided(arrival());
        String sender = leaving(step + fault, recipient);
        List<InMemoryLedger> ledgers = List.of(node.ledger(Shards.MAIN), node.ledger(EAST));
        AtomicReference<UUID> last = new AtomicReference<>();
        node.ledger(shard).beforeCommit(entry -> {
            if (new String(entry.publicPart(), StandardCharsets.UTF_8).contains(step) && last.get() == null) {
                ledgers.forEach(ledger -> ledger.quorum(false));
                node.ledger(shard).fail(fault, 1);
                last.set(entry.id());
            }
        });
        if (step.equals("message-sent")) {
            String task = Moving.task(node.engine(), sender);
            assertThatThrownBy(() -> node.engine().tasks().complete(AMR_LI, task, Map.of("verdict", "granted")))
                    .isInstanceOf(EngineException.UnknownOutcome.class);
        } else {
            decided(sender);
            LicenceNode.until("its death", () -> last.get() != null);
        }

        node.close();
        ledgers.forEach(ledger -> ledger.quorum(true));
        node.start();
        assertThat(node.ledger(shard).find(last.get()).isPresent())
                .isEqualTo(fault == InMemoryLedger.Fault.LOST_ANSWER);

        if (step.equals("message-sent") && fault == InMemoryLedger.Fault.LOST_ANSWER_AND_ENTRY) {
            decided(sender);
        }
        deliveredOnce(sender, recipient);
    }
}

package org.chancery.features.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.features.access.AllowancePack.SUMMARIES;
import static org.chancery.features.access.AllowancePack.TREATMENT;

import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;
import org.chancery.engine.ThreeNodeFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.features.registers.RegisterService;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.Suite;
import org.jsoup.nodes.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Withdraws a consent while a hospital keeps reading on every node. */
@Tag(Suite.CLUSTER)
class ConsentWithdrawalIT extends ThreeNodeFixture {

    private static final String PATIENT = "650102199003074516";
    private static final Actor DOCTOR = ScenarioActors.named("hospital");
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int ROUNDS = 6;

    /** A count of withdrawals and of the next consents, so it is odd from each acknowledgement until the next consent. */
    private final AtomicInteger phase = new AtomicInteger(1);

    private final AtomicInteger answers = new AtomicInteger();
    private final AtomicInteger refusals = new AtomicInteger();
    private final AtomicInteger lateAnswers = new AtomicInteger();
    private volatile boolean reading = true;

    @Override
    protected void start(int node) {
        LedgerNode ledger = LedgerNode.start(config(node));
        EngineConfig config =
                AllowancePack.config("engine-" + node, directory(node).resolve("engine"), Clock.systemUTC());
        nodes.put(node, new Node(ledger, EngineNode.start(config, ledger.ledger(), ledger.subjectKeys())));
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void noReadSucceedsAfterAnAcknowledgedWithdrawalAndEveryAnswerIsTracked() throws Exception {
        int first = leader();
        Node stopped = nodes.get(first);
        Engine portal = standbys().getFirst();
        Actor patient = AllowancePack.createCitizen(portal, PATIENT);
        ConsentService consents = portal.service(ConsentService.class);
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            try {
                List.of(1, 2, 3, 1, 2, 3).forEach(node -> threads.execute(() -> readOn(node)));
                for (int round = 1; round <= ROUNDS; round++) {
                    phase.incrementAndGet();
                    String consent = consents.give(patient, SUMMARIES, TREATMENT, "hospital", Set.of("allergies"), 1);
                    awaitMore(answers);
                    if (round == ROUNDS / 2) {
                        threads.execute(stopped.ledgerNode()::close); // the withdrawal races with the failover
                    }
                    consents.withdraw(patient, consent);
                    phase.incrementAndGet();
                    awaitMore(refusals);
                }
            } finally {
                reading = false;
            }
        }

        nodes.remove(first).engine().close();
        assertThat(lateAnswers).hasValue(0);
        assertThat(portal.catchUp(PATIENCE)).isTrue();
        assertThat(portal.service(TrackerService.class).list(patient))
                .filteredOn(TrackerEntry::disclosed)
                .hasSizeGreaterThanOrEqualTo(answers.get());
        assertNodesConsistent();
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void vaultIsFilledOnAStandbyAndNoNodeServesItAfterAFailoverAndItsErasure() throws Exception {
        int first = leader();
        Engine portal = standbys().getFirst();
        Actor patient = AllowancePack.createCitizen(portal, PATIENT);
        VaultService vaults = portal.service(VaultService.class);
        String key = VaultTest.newPublicKey();
        VaultService.Envelope item = VaultTest.newEnvelope("reports", 64);
        byte[] file = AesGcm.randomBytes(VaultService.MAX_FILE_BYTES);
        var request = new VaultService.Request(item.register(), TREATMENT, PATIENT, Set.of("reports"));
        vaults.registerDepartmentKey(DOCTOR, key);
        vaults.create(patient, key);
        vaults.store(patient, key, item, file);
        vaults.grant(
                patient,
                new VaultService.Grant(
                        item.register(),
                        TREATMENT,
                        "hospital",
                        Set.of("reports"),
                        1,
                        key,
                        Map.of(item.id(), item.sealedKey())));

        Node stopped = nodes.remove(first);
        stopped.ledgerNode().close();
        stopped.engine().close();
        Awaitility.await()
                .atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> Arrays.equals(vaults.requestFile(DOCTOR, request, item.id()), file));
        vaults.erase(patient);

        for (Node node : nodes.values()) {
            assertThatThrownBy(() -> node.engine().service(VaultService.class).requestFile(DOCTOR, request, item.id()))
                    .isInstanceOf(EngineException.NotPermitted.class);
        }
        Awaitility.await()
                .atMost(PATIENCE)
                .until(() -> vaults.listErasures(patient).getFirst().erasedAt().isPresent());
        assertThat(vaults.listErasures(patient).getFirst().pending()).hasSize(1);
        assertNodesConsistent();
    }

    private static void awaitMore(AtomicInteger count) {
        int before = count.get();
        Awaitility.await().atMost(PATIENCE).until(() -> count.get() > before + 10);
    }

    private void readOn(int node) {
        RegisterService registers = nodes.get(node).engine().service(RegisterService.class);
        while (reading) {
            int began = phase.get();
            try {
                boolean answered = !registers
                        .request(DOCTOR, SUMMARIES, PATIENT, Set.of("allergies"), TREATMENT, "")
                        .values()
                        .isEmpty();
                (answered ? answers : refusals).incrementAndGet();
                if (answered && began % 2 == 1 && phase.get() == began) {
                    lateAnswers.incrementAndGet();
                }
            } catch (RuntimeException noAnswer) { // a consent that has just ended, or the stopped node
                LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
            }
        }
    }
}

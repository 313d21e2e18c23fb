package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AUDITOR;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.chancery.engine.casework.LicenceParts;
import org.chancery.engine.trial.TestTimers;
import org.chancery.ledger.Cluster;
import org.chancery.ledger.Joining;
import org.chancery.ledger.LogKeys;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.Roster;
import org.chancery.ledger.TrialPorts;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests that requests succeed while nodes join and leave and while the log key is rotated. */
@Tag(Suite.CLUSTER)
class ReshapedClusterIT extends OnThreeNodes {

    private static final Actor OTHER = new Actor("p-admin-2", "it", Set.of(Actor.Role.ADMINISTRATOR), Set.of());

    private volatile int applicantAt;

    @Override
    void start(int node) {
        Quorum quorum = Quorum.start(config(node));
        EngineConfig config = new EngineConfig(
                        "engine-" + node,
                        new EngineConfig.Database.H2(folder(node).resolve("engine/h2")),
                        Clock.systemUTC(),
                        List.of(LicenceParts.bundle(), Errand.bundle()),
                        LicenceParts.checks(),
                        true)
                .snapshottingEach(32)
                .withTimers(TestTimers.FAST);
        nodes.put(node, new Node(quorum, EngineNode.start(config, quorum.ledger(), quorum.personKeys())));
    }

    private boolean hasSnapshot(int node) {
        String[] files = folder(node).resolve("engine/h2/snapshots").toFile().list();
        return files != null && Arrays.stream(files).anyMatch(name -> name.endsWith(".snapshot"));
    }

    private void order(String... changes) throws InterruptedException {
        List<Node> at = List.copyOf(nodes.values());
        AtomicReference<String> number = new AtomicReference<>();
        onceAllAnswer(() -> number.set(at.getFirst().engine().nodes().propose(ADMIN, List.of(changes))));
        Nodes second = at.getLast().engine().nodes();
        await(
                "the order is there",
                () -> second.overview(OTHER).orders().stream()
                        .anyMatch(order -> order.number().equals(number.get())));
        onceAllAnswer(() -> second.confirm(OTHER, number.get(), List.of(changes)));
    }

    /** Retries the action: a slow node counts as unreachable, so changes are rejected until it responds again. */
    private static void onceAllAnswer(Runnable act) throws InterruptedException {
        await("enough nodes answer", () -> {
            try {
                act.run();
                return true;
            } catch (EngineException.NotPermitted refused) {
                assertThat(refused.code()).isEqualTo("nodes.no-quorum");
                return false;
            }
        });
    }

    private void awaitNodes(String... ids) throws InterruptedException {
        await(
                "nodes that vote: " + List.of(ids),
                () -> nodes.values().stream()
                        .allMatch(node -> node.engine().nodes().overview(AUDITOR).nodes().stream()
                                .filter(Roster.Node::votes)
                                .map(Roster.Node::id)
                                .toList()
                                .equals(List.of(ids))));
    }

    /** A cluster change that runs while a client keeps submitting applications. */
    private interface Change {
        void run(ConcurrentLinkedQueue<String> filed) throws Exception;
    }

    /** @param used the node that receives the applicant's requests */
    private void whileWorkGoesOn(int used, Change change) throws Exception {
        AtomicBoolean working = new AtomicBoolean(true);
        ConcurrentLinkedQueue<String> filed = new ConcurrentLinkedQueue<>();
        ConcurrentLinkedQueue<RuntimeException> failed = new ConcurrentLinkedQueue<>();
        applicantAt = used;
        Thread client = Thread.ofPlatform().start(() -> {
            for (int i = 0; working.get(); i++) {
                try {
                    Cases cases = nodes.get(applicantAt).engine().cases();
                    filed.add(cases.start(FOUNDER, "licence", LicenceParts.application(), "case-" + i));
                } catch (RuntimeException e) {
                    failed.add(e);
                }
            }
        });
        try {
            change.run(filed);
            int before = filed.size();
            await("work goes on", () -> filed.size() > before + 5);
        } finally {
            working.set(false);
            client.join();
        }
        assertThat(failed).isEmpty();
        assertThat(filed).doesNotHaveDuplicates();
        awaitEqual("heads", engine -> engine.ledger().head());
        for (Node node : nodes.values()) {
            node.engine().catchUp(PATIENCE);
            AuditReport report = node.engine().audit(AUDITOR);
            assertThat(report.differences()).isEmpty();
            assertThat(node.engine().cases().list(AUDITOR, "", filed.size() - 1, 2))
                    .as("the last of as many cases as were filed; a page does not hold all")
                    .hasSize(1);
        }
    }

    /** Starts the node and asserts that it loads a snapshot, so that only the log tail is replayed. */
    private void startFromASnapshot(int node) {
        Logger log = (Logger) LoggerFactory.getLogger("org.chancery.engine.replay.HeadStart");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        log.setLevel(Level.INFO);
        log.addAppender(lines);
        start(node);
        log.detachAppender(lines);
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.matches("The state after [0-9]+ entries was loaded from a snapshot of voter-.*"))
                .anyMatch(line -> line.startsWith("The database was loaded with "));
    }

    @Test
    void workGoesOnWhileNodesComeAndGo() throws Exception {
        int leaving = leader();
        whileWorkGoesOn(leaving == 1 ? 2 : 1, filed -> {
            await("a snapshot at each node", () -> nodes.keySet().stream().allMatch(this::hasSnapshot));
            Joining joining = Cluster.join(folder(4), folder(1).resolve("cluster"), "127.0.0.1", TrialPorts.next());
            order(joining.change());
            assertThat(joining.await(PATIENCE)).isTrue();
            startFromASnapshot(4);
            awaitNodes("voter-1", "voter-2", "voter-3", "voter-4");

            order("remove voter-" + leaving);
            Node gone = nodes.remove(leaving);
            awaitNodes(nodes.keySet().stream().map(node -> "voter-" + node).toArray(String[]::new));
            int before = filed.size();
            await("work goes on without it", () -> filed.size() > before + 5);
            gone.stop();
        });
    }

    /** The applicant is first redirected to the next node, as by a proxy. No request fails or is retried. */
    @Test
    void workGoesOnWhileAllNodesRestartInTurnAndOneGetsANewCertificate() throws Exception {
        whileWorkGoesOn(2, filed -> {
            List<String> timed = new ArrayList<>();
            for (int node = 1; node <= 3; node++) {
                applicantAt = node % 3 + 1;
                int before = filed.size();
                await("work at the next node", () -> filed.size() > before + 2);
                timed.add(Errand.file(nodes.get(applicantAt).engine(), "PT5S"));
                nodes.remove(node).stop();
                if (node == 1) {
                    renew(node); // the others cannot restart without its vote under the new key
                }
                start(node);
                nodes.get(node).engine().catchUp(PATIENCE);
            }
            filed.addAll(timed);
            Cases cases = nodes.get(applicantAt).engine().cases();
            await(
                    "timers go on under the next leader",
                    () -> timed.stream()
                            .allMatch(number ->
                                    cases.view(FOUNDER, number).summary().status() == Cases.Status.WITHDRAWN));
        });
    }

    private void renew(int node) throws InterruptedException {
        Joining renewal = Cluster.renew(folder(node));
        order(renewal.change());
        assertThat(renewal.await(PATIENCE)).isTrue();
        assertThat(nodes.get(applicantAt).engine().nodes().overview(AUDITOR).nodes())
                .extracting(Roster.Node::fingerprint)
                .contains(renewal.fingerprint());
    }

    /** Officers rotate the key on a stopped node, so the rotation entries are not written by an engine. */
    @Test
    void workGoesOnWhileTheLogsStolenKeyIsReplaced() throws Exception {
        List<LogKeys.Officer> officers = Stream.of("clerk.test", "auditor.test")
                .map(name -> new LogKeys.Officer(name, temp.resolve(name + ".p12")))
                .toList();
        String known = LogKeys.officer(officers.get(0)) + "\n" + LogKeys.officer(officers.get(1)) + "\n";
        for (int node : nodes.keySet()) {
            Files.writeString(folder(node).resolve("officers.vkey"), known);
        }
        int leading = leader();
        int changing = leading == 3 ? 2 : 3;
        String stolen = nodes.get(leading).quorum().verifierKey();
        whileWorkGoesOn(leading == 1 ? 2 : 1, filed -> {
            nodes.remove(changing).stop();
            LogKeys.Reason theft = new LogKeys.Reason.Compromised(Instant.now().minusSeconds(60));
            LogKeys.Change change = LogKeys.change(config(changing), theft, officers, Clock.systemUTC());
            assertThat(change.key()).isNotEqualTo(stolen);
            await(
                    "the new key at another node",
                    () -> nodes.get(leading).quorum().verifierKey().equals(change.key()));
            start(changing);
        });
    }
}

package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.ADMIN;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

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
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.integrity.AuditReport;
import org.chancery.engine.api.node.ClusterNodeService;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.fixtures.TestTimers;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.ClusterMembership;
import org.chancery.ledger.PortAllocator;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.ledger.raft.cluster.PendingJoin;
import org.chancery.ledger.raft.keyadmin.LogKeyAdmin;
import org.chancery.testkit.OneClusterAtATime;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;

/** Tests that requests succeed while nodes join and leave and while the log key is rotated. */
@Tag(Suite.CLUSTER)
@ExtendWith(OneClusterAtATime.class)
class ClusterReconfigurationIT extends ThreeNodeFixture {

    private static final Actor OTHER = new Actor("p-admin-2", "it", Set.of(Actor.Role.ADMINISTRATOR), Set.of());

    private volatile int applicantNode;

    @Override
    protected void start(int node) {
        LedgerNode ledgerNode = LedgerNode.start(config(node));
        EngineConfig config = new EngineConfig(
                        "engine-" + node,
                        new EngineConfig.Database.H2(directory(node).resolve("engine/h2")),
                        Clock.systemUTC(),
                        List.of(LicenceBundles.bundle(), ErrandServiceFixture.bundle()),
                        LicenceBundles.checks(),
                        true)
                .withSnapshotInterval(32)
                .withTimers(TestTimers.FAST);
        nodes.put(node, new Node(ledgerNode, EngineNode.start(config, ledgerNode.ledger(), ledgerNode.subjectKeys())));
    }

    private boolean hasSnapshot(int node) {
        String[] files = directory(node).resolve("engine/h2/snapshots").toFile().list();
        return files != null && Arrays.stream(files).anyMatch(name -> name.endsWith(".snapshot"));
    }

    private void proposeAndConfirm(String... changes) throws InterruptedException {
        List<Node> at = List.copyOf(nodes.values());
        AtomicReference<String> number = new AtomicReference<>();
        retryUntilQuorum(() -> number.set(at.getFirst().engine().nodes().propose(ADMIN, List.of(changes))));
        ClusterNodeService second = at.getLast().engine().nodes();
        await(
                "the order is there",
                () -> second.overview(OTHER).proposals().stream()
                        .anyMatch(order -> order.number().equals(number.get())));
        retryUntilQuorum(() -> second.confirm(OTHER, number.get(), List.of(changes)));
    }

    /** Retries the action: a slow node counts as unreachable, so changes are rejected until it responds again. */
    private static void retryUntilQuorum(Runnable action) throws InterruptedException {
        await("enough nodes answer", () -> {
            try {
                action.run();
                return true;
            } catch (EngineException.NotPermitted rejection) {
                assertThat(rejection.code()).isEqualTo("nodes.no-quorum");
                return false;
            }
        });
    }

    private void awaitNodes(String... ids) throws InterruptedException {
        await(
                "nodes that vote: " + List.of(ids),
                () -> nodes.values().stream()
                        .allMatch(node -> node.engine().nodes().overview(AUDITOR).nodes().stream()
                                .filter(ClusterMembership.Node::votes)
                                .map(ClusterMembership.Node::id)
                                .toList()
                                .equals(List.of(ids))));
    }

    /** A cluster change that runs while a client keeps submitting applications. */
    private interface Change {
        void run(ConcurrentLinkedQueue<String> submitted) throws Exception;
    }

    /** @param used the node that receives the applicant's requests */
    private void runUnderLoad(int used, Change change) throws Exception {
        AtomicBoolean working = new AtomicBoolean(true);
        ConcurrentLinkedQueue<String> submitted = new ConcurrentLinkedQueue<>();
        ConcurrentLinkedQueue<RuntimeException> failed = new ConcurrentLinkedQueue<>();
        applicantNode = used;
        Thread client = Thread.ofPlatform().start(() -> {
            for (int i = 0; working.get(); i++) {
                try {
                    CaseService cases = nodes.get(applicantNode).engine().cases();
                    submitted.add(cases.start(FOUNDER, "licence", LicenceBundles.application(), "case-" + i));
                } catch (RuntimeException e) {
                    failed.add(e);
                }
            }
        });
        try {
            change.run(submitted);
            int before = submitted.size();
            await("work goes on", () -> submitted.size() > before + 5);
        } finally {
            working.set(false);
            client.join();
        }
        assertThat(failed).isEmpty();
        assertThat(submitted).doesNotHaveDuplicates();
        awaitEqual("heads", engine -> engine.ledger().head());
        for (Node node : nodes.values()) {
            node.engine().catchUp(TIMEOUT);
            AuditReport report = node.engine().audit(AUDITOR);
            assertThat(report.differences()).isEmpty();
            assertThat(node.engine().cases().list(AUDITOR, "", submitted.size() - 1, 2))
                    .as("the last of as many cases as were filed; a page does not hold all")
                    .hasSize(1);
        }
    }

    /** Starts the node and asserts that it loads a snapshot, so that only the log tail is replayed. */
    private void startFromSnapshot(int node) {
        Logger log = (Logger) LoggerFactory.getLogger("org.chancery.engine.recovery.SnapshotBootstrap");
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
    void workContinuesDuringMembershipChanges() throws Exception {
        int leaving = leader();
        runUnderLoad(leaving == 1 ? 2 : 1, submitted -> {
            await("a snapshot at each node", () -> nodes.keySet().stream().allMatch(this::hasSnapshot));
            PendingJoin joining =
                    ClusterSetup.join(directory(4), directory(1).resolve("cluster"), "127.0.0.1", PortAllocator.next());
            proposeAndConfirm(joining.change());
            assertThat(joining.await(TIMEOUT)).isTrue();
            startFromSnapshot(4);
            awaitNodes("voter-1", "voter-2", "voter-3", "voter-4");

            proposeAndConfirm("remove voter-" + leaving);
            Node gone = nodes.remove(leaving);
            awaitNodes(nodes.keySet().stream().map(node -> "voter-" + node).toArray(String[]::new));
            int before = submitted.size();
            await("work goes on without it", () -> submitted.size() > before + 5);
            gone.stop();
        });
    }

    /** The applicant is first redirected to the next node, as by a proxy. No request fails or is retried. */
    @Test
    void workContinuesDuringARollingRestartWithANewCertificate() throws Exception {
        runUnderLoad(2, submitted -> {
            List<String> timed = new ArrayList<>();
            for (int node = 1; node <= 3; node++) {
                applicantNode = node % 3 + 1;
                int before = submitted.size();
                await("work at the next node", () -> submitted.size() > before + 2);
                timed.add(ErrandServiceFixture.submit(nodes.get(applicantNode).engine(), "PT5S"));
                nodes.remove(node).stop();
                if (node == 1) {
                    renew(node); // the others cannot restart without its vote under the new key
                }
                start(node);
                nodes.get(node).engine().catchUp(TIMEOUT);
            }
            submitted.addAll(timed);
            CaseService cases = nodes.get(applicantNode).engine().cases();
            await(
                    "timers go on under the next leader",
                    () -> timed.stream()
                            .allMatch(number ->
                                    cases.view(FOUNDER, number).summary().status() == CaseService.Status.WITHDRAWN));
        });
    }

    private void renew(int node) throws InterruptedException {
        PendingJoin renewal = ClusterSetup.renew(directory(node));
        proposeAndConfirm(renewal.change());
        assertThat(renewal.await(TIMEOUT)).isTrue();
        assertThat(nodes.get(applicantNode).engine().nodes().overview(AUDITOR).nodes())
                .extracting(ClusterMembership.Node::fingerprint)
                .contains(renewal.fingerprint());
    }

    /** Officers rotate the key on a stopped node, so the rotation entries are not written by an engine. */
    @Test
    void workContinuesWhileAStolenLogKeyIsReplaced() throws Exception {
        List<LogKeyAdmin.Officer> officers = Stream.of("clerk.test", "auditor.test")
                .map(name -> new LogKeyAdmin.Officer(name, temp.resolve(name + ".p12")))
                .toList();
        String known = LogKeyAdmin.loadOrCreateOfficerKey(officers.get(0)) + "\n"
                + LogKeyAdmin.loadOrCreateOfficerKey(officers.get(1)) + "\n";
        for (int node : nodes.keySet()) {
            Files.writeString(directory(node).resolve("officers.vkey"), known);
        }
        int leading = leader();
        int changing = leading == 3 ? 2 : 3;
        String stolen = nodes.get(leading).ledgerNode().verifierKey();
        runUnderLoad(leading == 1 ? 2 : 1, submitted -> {
            nodes.remove(changing).stop();
            LogKeyAdmin.Reason theft =
                    new LogKeyAdmin.Reason.Compromised(Instant.now().minusSeconds(60));
            LogKeyAdmin.ChangeResult change = LogKeyAdmin.rotate(config(changing), theft, officers, Clock.systemUTC());
            assertThat(change.key()).isNotEqualTo(stolen);
            await(
                    "the new key at another node",
                    () -> nodes.get(leading).ledgerNode().verifierKey().equals(change.key()));
            start(changing);
        });
    }
}

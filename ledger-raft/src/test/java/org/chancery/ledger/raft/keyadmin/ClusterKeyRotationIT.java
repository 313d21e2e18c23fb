package org.chancery.ledger.raft.keyadmin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.ReceiptFactory;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.ledger.raft.cluster.MembershipEntryFixture;
import org.chancery.ledger.raft.cluster.PendingJoin;
import org.chancery.ledger.raft.group.LedgerClusterFixture;
import org.chancery.ledger.raft.group.VoterGroupFixture;
import org.chancery.ledger.raft.keys.GroupKeyRing;
import org.chancery.ledger.raft.keys.LogKeyCoordinator;
import org.chancery.ledger.raft.keys.LogKeyFiles;
import org.chancery.ledger.raft.membership.MemberKey;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.verify.VerifierTrust;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests online rotation of the log key, which all nodes of a cluster share. */
@Tag(Suite.CLUSTER)
class ClusterKeyRotationIT {

    private static final String ORIGIN = "chancery.test/keys";
    private static final Clock CLOCK = Clock.systemUTC();

    @TempDir
    Path temp;

    private LedgerClusterFixture nodes;
    private List<LogKeyAdmin.Officer> officers;
    private String firstKey;
    private String oldReceipt;

    @BeforeEach
    void setUp() throws IOException {
        nodes = LedgerClusterFixture.bootstrap(ORIGIN, temp);
        officers = Stream.of("clerk.test", "auditor.test")
                .map(name -> new LogKeyAdmin.Officer(name, temp.resolve(name + ".p12")))
                .toList();
        String file = LogKeyAdmin.loadOrCreateOfficerKey(officers.get(0)) + "\n"
                + LogKeyAdmin.loadOrCreateOfficerKey(officers.get(1)) + "\n";
        for (String node : List.of("voter-1", "voter-2", "voter-3")) {
            Files.writeString(nodes.directory(node).resolve("officers.vkey"), file);
        }
        nodes.start("voter-1", "voter-2", "voter-3");
        firstKey = nodes.get("voter-1").verifierKey();
        oldReceipt = receipt(
                nodes.leader(),
                nodes.append(VoterGroupFixture.entry(UUID.randomUUID())).index());
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private String receipt(String node, long index) {
        VoterGroupFixture.await(
                node + " has it", () -> nodes.ledger(node).head().size() > index);
        return VoterGroupFixture.retry(() -> nodes.ledger(node).receipt(index)).text();
    }

    private static ReceiptVerdict verify(String receipt, VerifierTrust trust) {
        return new ReceiptVerifier(trust).verify(receipt.getBytes(StandardCharsets.UTF_8));
    }

    private static VerifierTrust trust(String key) throws MalformedTextException {
        return VerifierTrust.of(List.of(VerifierKey.parse(key)));
    }

    private KeyHistory history(String node) {
        return LogKeyFiles.main(nodes.directory(node)).history();
    }

    /** Returns a follower, which can be stopped without interrupting the others. */
    private String standby() {
        String leader = nodes.leader();
        return nodes.running().keySet().stream()
                .filter(node -> !node.equals(leader))
                .findFirst()
                .orElseThrow();
    }

    private void awaitSigning(String key, String... of) {
        for (String node : of) {
            VoterGroupFixture.await(node + " signs with the new key", () -> {
                Checkpoint newest = nodes.ledger(node).checkpoint();
                return newest.head().equals(nodes.ledger(node).head()) && isSignedBy(newest.note(), key);
            });
        }
    }

    private void awaitCompromiseInHistory(String node) {
        VoterGroupFixture.await(node + " tells of the theft and of the next key", () -> {
            var events = history(node).events(ORIGIN);
            return events.stream().anyMatch(KeyEvent.Compromised.class::isInstance)
                    && events.stream().anyMatch(KeyEvent.Added.class::isInstance);
        });
    }

    private static boolean isSignedBy(String note, String key) {
        try {
            return CheckpointNote.parse(note).isSignedBy(VerifierKey.parse(key));
        } catch (MalformedTextException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void keyIsChangedOnOneNodeAndAllSignWithTheNewOne() throws MalformedTextException {
        String changing = standby();
        nodes.stop(changing);
        LogKeyAdmin.ChangeResult change = LogKeyAdmin.rotate(
                nodes.config(changing), new LogKeyAdmin.Reason.Routine(), officers.subList(0, 1), CLOCK);
        assertThat(change.key()).isNotEqualTo(firstKey);
        String[] running = nodes.running().keySet().toArray(String[]::new);
        awaitSigning(change.key(), running);
        nodes.start(changing);
        awaitSigning(change.key(), changing);

        long fresh = nodes.append(VoterGroupFixture.entry(UUID.randomUUID())).index();
        for (String node : nodes.running().keySet()) {
            VoterGroupFixture.await(
                    node + " tells of both events",
                    () -> history(node).events(ORIGIN).size() >= 3);
            assertThat(verify(receipt(node, fresh), trust(firstKey).withHistory(history(node))))
                    .as("who knows the old key alone finds the way to the new one with the file of " + node)
                    .isInstanceOf(ReceiptVerdict.Valid.class);
            assertThat(verify(oldReceipt, trust(change.key()).withHistory(history(node))))
                    .isInstanceOf(ReceiptVerdict.Valid.class);
            assertThat(keyFiles(node)).as("what is not there cannot be stolen").hasSize(2);
        }
    }

    /** The node treats the old key as current until it catches up. Later its log.keys falls behind too. */
    @Test
    void nodeThatMissedTheLossOfAKeyRecordsTheTheftOfThatOneOnly() throws MalformedTextException {
        String offline = standby();
        nodes.stop(offline);
        String changing = standby();
        nodes.stop(changing);
        String present = LogKeyAdmin.rotate(nodes.config(changing), new LogKeyAdmin.Reason.Lost(), officers, CLOCK)
                .key();
        nodes.start(changing);
        KeyHistory beforeTheft = history(changing);
        Instant since = CLOCK.instant().minusSeconds(3600);

        assertThatThrownBy(() -> LogKeyAdmin.reportCompromised(nodes.config(offline), present, since, officers, CLOCK))
                .hasMessageContaining("the log's current key");
        LogKeyAdmin.reportCompromised(nodes.config(offline), firstKey, since, officers, CLOCK);

        nodes.start(offline);
        nodes.running().keySet().forEach(this::awaitCompromiseInHistory);
        LogKeyFiles.main(nodes.directory(offline))
                .writeHistory(beforeTheft); // simulates being partitioned while the others distributed the history
        awaitCompromiseInHistory(offline);
        assertThat(verify(oldReceipt, trust(present).withHistory(history(offline))))
                .isInstanceOf(ReceiptVerdict.KeyRevoked.class);
    }

    private List<String> keyFiles(String node) {
        try (Stream<Path> files = Files.list(nodes.directory(node).resolve(node).resolve("keys"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("log"))
                    .toList();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** The node missed both the new key and the entry that retired the old one. */
    @Test
    void nodeThatWasAwayDuringATheftGetsTheNewKeyFromTheOthers() throws MalformedTextException {
        String offline = standby();
        nodes.stop(offline);
        String changing = standby();
        nodes.stop(changing);
        String third = nodes.running().keySet().iterator().next();

        Instant since = CLOCK.instant().minusSeconds(3600);
        LogKeyAdmin.ChangeResult change =
                LogKeyAdmin.rotate(nodes.config(changing), new LogKeyAdmin.Reason.Compromised(since), officers, CLOCK);
        VoterGroupFixture.await(
                third + " has the new key", () -> nodes.get(third).verifierKey().equals(change.key()));
        nodes.start(offline, changing);
        awaitSigning(change.key(), offline, changing, third);
        awaitCompromiseInHistory(offline);
        assertThat(verify(oldReceipt, trust(firstKey).withHistory(history(offline))))
                .isInstanceOf(ReceiptVerdict.KeyRevoked.class);
        assertThat(verify(receipt(offline, 0), trust(change.key()).withHistory(history(offline))))
                .isInstanceOf(ReceiptVerdict.Valid.class);
    }

    @Test
    void nodeThatLostTheKeyIsGivenItAgain() throws IOException, MalformedTextException {
        String keyless = standby();
        nodes.stop(keyless);
        for (String file : keyFiles(keyless)) {
            Files.delete(
                    nodes.directory(keyless).resolve(keyless).resolve("keys").resolve(file));
        }
        nodes.start(keyless);
        long fresh = nodes.append(VoterGroupFixture.entry(UUID.randomUUID())).index();
        assertThat(verify(receipt(keyless, fresh), trust(firstKey))).isInstanceOf(ReceiptVerdict.Valid.class);
        assertThat(keyFiles(keyless)).hasSize(2);
        assertThat(LogKeyAdmin.history(nodes.directory(keyless))).hasValue(KeyHistory.NONE.text());
    }

    /** The change is interrupted after the compromise is logged, then repeated on another node. */
    @Test
    void interruptedKeyChangeIsCompletedFromAnotherNode() throws IOException, MalformedTextException {
        String first = standby();
        nodes.stop(first);
        Instant since = CLOCK.instant().minusSeconds(3600).truncatedTo(ChronoUnit.MILLIS);
        VerifierKey stolen = VerifierKey.parse(firstKey);
        KeyChangeAuthorization authorization =
                KeyChangeAuthorization.of(ORIGIN, nodes.directory(first).resolve("officers.vkey"), officers, 2);
        nodes.append(authorization.entry(
                List.of(new KeyEvent.Retired(stolen), new KeyEvent.Compromised(stolen, since)),
                first,
                1,
                since,
                LogKeyCoordinator.NONE));
        String[] keyless = nodes.running().keySet().toArray(String[]::new);
        for (String node : keyless) {
            VoterGroupFixture.await(
                    node + " signs nothing", () -> nodes.get(node).signingKeys().isEmpty());
        }
        nodes.start(first);
        String second = standby();
        nodes.stop(second);
        LogKeyAdmin.ChangeResult change =
                LogKeyAdmin.rotate(nodes.config(second), new LogKeyAdmin.Reason.Compromised(since), officers, CLOCK);
        assertThat(change.entries()).hasSize(2).startsWith(1L);
        nodes.start(second);
        awaitSigning(change.key(), nodes.running().keySet().toArray(String[]::new));
        awaitCompromiseInHistory(first);
        assertThat(verify(oldReceipt, trust(change.key()).withHistory(history(first))))
                .isInstanceOf(ReceiptVerdict.KeyRevoked.class);
    }

    /** Simulates a rotation command that has distributed the next key to these nodes. */
    private LogSigningKeys distributeNextKey(String... to) throws MalformedTextException {
        LogSigningKeys next = LogSigningKeys.open(temp.resolve("next.p12"), ORIGIN);
        for (String node : to) {
            VoterDirectory voter = new VoterDirectory(nodes.directory(node).resolve(node));
            next.copyTo(voter.logKey("log-next.p12"));
            LogKeyFiles.main(nodes.directory(node)).writePending(voter, "log-next.p12", VerifierKey.parse(firstKey));
        }
        return next;
    }

    /** Appends key events authorised by both officers, without creating a receipt. */
    private long appendKeyEvents(KeyEvent... events) {
        KeyChangeAuthorization authorization =
                KeyChangeAuthorization.of(ORIGIN, nodes.directory("voter-1").resolve("officers.vkey"), officers, 2);
        return nodes.append(authorization.entry(List.of(events), "voter-1", 1, CLOCK.instant(), LogKeyCoordinator.NONE))
                .index();
    }

    /** A rotation failed after its first entry. The compromise is recorded on a node unaware of that. */
    @Test
    void announcedButUnusedKeyIsRevokedWithTheStolenOne() throws MalformedTextException {
        String offline = standby();
        nodes.stop(offline);
        LogSigningKeys unused = distributeNextKey(nodes.running().keySet().toArray(String[]::new));
        long naming = appendKeyEvents(new KeyEvent.Added(unused.verifierKey(), VerifierKey.parse(firstKey)));

        LogKeyAdmin.Reason theft =
                new LogKeyAdmin.Reason.Compromised(CLOCK.instant().minusSeconds(3600));
        String key = LogKeyAdmin.rotate(nodes.config(offline), theft, officers, CLOCK)
                .key();
        nodes.start(offline);
        awaitSigning(key, "voter-1", "voter-2", "voter-3");

        LogStore store =
                nodes.get(offline).slot(offline).requireRunning().voter().store();
        String forged = ReceiptFactory.of(store, 0, unused.sign(store.head(), CLOCK.instant()))
                .text();
        KeyHistory all = history(offline).merge(new KeyHistory(List.of(receipt(offline, naming))));
        assertThat(verify(forged, trust(key).withHistory(all))).isInstanceOf(ReceiptVerdict.KeyRevoked.class);
    }

    /** The change is interrupted after both entries are logged, but before any node has their receipts. */
    @Test
    void repeatedCompromiseReportDoesNotRevokeTheSuccessorKey() throws MalformedTextException {
        String repeating = standby();
        nodes.stop(repeating);
        VerifierKey stolen = VerifierKey.parse(firstKey);
        VerifierKey next = distributeNextKey("voter-1", "voter-2", "voter-3").verifierKey();
        Instant since = CLOCK.instant().minusSeconds(3600).truncatedTo(ChronoUnit.MILLIS);
        long first = appendKeyEvents(new KeyEvent.Retired(stolen), new KeyEvent.Compromised(stolen, since));
        long second = appendKeyEvents(new KeyEvent.Added(next, stolen));

        LogKeyAdmin.Reason theft = new LogKeyAdmin.Reason.Compromised(since);
        assertThat(LogKeyAdmin.rotate(nodes.config(repeating), theft, officers, CLOCK))
                .isEqualTo(new LogKeyAdmin.ChangeResult(next.text(), List.of(first, second)));
        assertThatThrownBy(() -> LogKeyAdmin.rotate(nodes.config(repeating), theft, officers, CLOCK))
                .hasMessageContaining("already in the log");
        nodes.start(repeating);
        nodes.running().keySet().forEach(this::awaitCompromiseInHistory);
    }

    /** The node cannot verify the entry, so it must assume that its key may be compromised. */
    @Test
    void nodeThatDoesNotKnowTheOfficersSignsNothingAfterAnEntryAboutKeys() throws IOException, MalformedTextException {
        Path file = nodes.directory("voter-2").resolve("officers.vkey");
        Path aside = Files.move(file, temp.resolve("officers.vkey"));
        byte[] lookalike = "{\"facts\":{\"kind\":\"log-key\"},\"kind\":\"business\"}".getBytes(StandardCharsets.UTF_8);
        nodes.append(new LedgerEntry(UUID.randomUUID(), lookalike, new byte[0]));
        nodes.awaitEqualHeads();
        assertThat(LogKeyAdmin.history(nodes.directory("voter-2"))).hasValue(KeyHistory.NONE.text());
        long index =
                appendKeyEvents(new KeyEvent.Added(distributeNextKey().verifierKey(), VerifierKey.parse(firstKey)));
        VoterGroupFixture.await(
                "it has the entry", () -> nodes.ledger("voter-2").head().size() > index);
        assertThat(nodes.get("voter-2").signingKeys()).isEmpty();
        assertThat(LogKeyAdmin.history(nodes.directory("voter-2"))).isEmpty();

        Files.move(aside, file);
        assertThat(verify(receipt("voter-2", index), trust(firstKey))).isInstanceOf(ReceiptVerdict.Valid.class);
    }

    /** The compromised node is the one whose response comes first. */
    @Test
    void compromisedNodeCannotGiveItsOwnKeyToAJoiningOrRenewingNode() throws IOException, MalformedTextException {
        distributeNextKey("voter-1");
        Path hostile = nodes.directory("voter-1");
        Files.writeString(hostile.resolve("log.current"), "log-next.p12\n");
        for (String file : List.of("log.p12", "log.p12.password")) {
            Path keys = hostile.resolve("voter-1/keys");
            Files.write(keys.resolve(file), Files.readAllBytes(keys.resolve(file.replace("log", "log-next"))));
        }
        nodes.stop("voter-3");
        admit(ClusterSetup.renew(nodes.directory("voter-3")));
        assertThat(keyFiles("voter-3")).containsOnly("log.p12", "log.p12.password");
        nodes.start("voter-3");
        admit(nodes.join("voter-4"));
        assertThat(keyFiles("voter-4")).containsOnly("log.p12", "log.p12.password");
        assertThat(nodes.directory("voter-4").resolve("log.next")).doesNotExist();
        nodes.start("voter-4");
        for (String node : List.of("voter-3", "voter-4")) {
            assertThat(verify(receipt(node, 0), trust(firstKey))).isInstanceOf(ReceiptVerdict.Valid.class);
        }
    }

    /** Other honest nodes could not decrypt data that the new node encrypted with that key. */
    @Test
    void compromisedNodeCannotSupplyItsOwnGroupKey() {
        nodes.stop("voter-1");
        VoterDirectory hostile = new VoterDirectory(nodes.directory("voter-1").resolve("voter-1"));
        GroupKeyRing.rotate(List.of(
                new GroupKeyRing.Member("voter-1", hostile, MemberKey.loadOrCreate(hostile.memberKey(), "voter-1"))));
        nodes.start("voter-1");

        admit(nodes.join("voter-4"));
        nodes.start("voter-4");

        UUID record = UUID.randomUUID();
        byte[] encrypted = nodes.ledger("voter-4").cipher().encrypt(record, new byte[] {1});
        assertThat(nodes.ledger("voter-2").cipher().decrypt(record, encrypted)).containsExactly(1);
    }

    private void admit(PendingJoin joining) {
        nodes.awaitEqualHeads();
        nodes.append(MembershipEntryFixture.entry(MembershipEntryFixture.approvedChange(
                nodes.ledger("voter-1").messaging().orElseThrow().membership(),
                nodes.ledger("voter-2").messaging().orElseThrow().membership(),
                joining.change())));
        nodes.awaitEqualHeads(); // so that all nodes respond, including the compromised one
        assertThat(joining.await(Duration.ofSeconds(60))).isTrue();
    }

    /** A malicious leader could append such an entry. It must neither add a log key nor retire one. */
    @Test
    void unauthorisedEntryChangesNoKey() throws MalformedTextException {
        VerifierKey key = VerifierKey.parse(firstKey);
        String record = "{\"authority\":[],\"id\":\"x\",\"kind\":\"log-key\",\"transitions\":"
                + KeyEvent.json(List.of(new KeyEvent.Retired(key))) + ",\"v\":3}";
        nodes.append(new LedgerEntry(UUID.randomUUID(), record.getBytes(StandardCharsets.UTF_8), new byte[0]));
        long after = nodes.append(VoterGroupFixture.entry(UUID.randomUUID())).index();
        for (String node : nodes.running().keySet()) {
            assertThat(verify(receipt(node, after), trust(firstKey))).isInstanceOf(ReceiptVerdict.Valid.class);
        }
    }

    @Test
    void nothingChangesWithoutAQuorum() {
        String[] all = nodes.running().keySet().toArray(String[]::new);
        Stream.of(all).forEach(nodes::stop);
        assertThatThrownBy(() -> LogKeyAdmin.rotate(
                        nodes.config("voter-1"), new LogKeyAdmin.Reason.Compromised(CLOCK.instant()), officers, CLOCK))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("The key was not changed")
                .hasMessageContaining("A majority must run");
        nodes.start(all);
        awaitSigning(firstKey, all);
    }

    @Test
    void signatureAlgorithmsOfAClusterCannotChange() {
        nodes.stop("voter-1");
        assertThatThrownBy(() -> LogKeyAdmin.addAlgorithm(
                        nodes.config("voter-1"), SigningConfig.Algorithm.P256, officers.subList(0, 1), CLOCK))
                .hasMessageContaining("fixed when it is created");
    }
}

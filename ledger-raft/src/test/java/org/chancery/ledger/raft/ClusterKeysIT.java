package org.chancery.ledger.raft;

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
import org.chancery.ledger.Cluster;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Joining;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LogKeys;
import org.chancery.ledger.Signing;
import org.chancery.ledger.log.LogKey;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.log.Receipts;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.Trust;
import org.chancery.ledger.verify.Verdict;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests online rotation of the log key, which all nodes of a cluster share. */
@Tag(Suite.CLUSTER)
class ClusterKeysIT {

    private static final String ORIGIN = "chancery.test/keys";
    private static final Clock CLOCK = Clock.systemUTC();

    @TempDir
    Path temp;

    private LocalNodes nodes;
    private List<LogKeys.Officer> officers;
    private String firstKey;
    private String oldReceipt;

    @BeforeEach
    void begin() throws IOException {
        nodes = LocalNodes.found(ORIGIN, temp);
        officers = Stream.of("clerk.test", "auditor.test")
                .map(name -> new LogKeys.Officer(name, temp.resolve(name + ".p12")))
                .toList();
        String file = LogKeys.officer(officers.get(0)) + "\n" + LogKeys.officer(officers.get(1)) + "\n";
        for (String node : List.of("voter-1", "voter-2", "voter-3")) {
            Files.writeString(nodes.folder(node).resolve("officers.vkey"), file);
        }
        nodes.start("voter-1", "voter-2", "voter-3");
        firstKey = nodes.get("voter-1").verifierKey();
        oldReceipt = receipt(
                nodes.leader(), nodes.append(Records.of(UUID.randomUUID())).index());
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private String receipt(String node, long index) {
        Records.await(node + " has it", () -> nodes.ledger(node).head().size() > index);
        return Records.surely(() -> nodes.ledger(node).receipt(index)).text();
    }

    private static Verdict verdict(String receipt, Trust trust) {
        return new ReceiptVerifier(trust).verify(receipt.getBytes(StandardCharsets.UTF_8));
    }

    private static Trust trust(String key) throws MalformedTextException {
        return Trust.in(List.of(VerifierKey.parse(key)));
    }

    private KeyHistory history(String node) {
        return KeyFiles.main(nodes.folder(node)).history();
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
            Records.await(node + " signs with the new key", () -> {
                Checkpoint newest = nodes.ledger(node).checkpoint();
                return newest.head().equals(nodes.ledger(node).head()) && isSignedBy(newest.note(), key);
            });
        }
    }

    private void awaitToldOfTheft(String node) {
        Records.await(node + " tells of the theft and of the next key", () -> {
            var events = history(node).events(ORIGIN);
            return events.stream().anyMatch(KeyEvent.Compromised.class::isInstance)
                    && events.stream().anyMatch(KeyEvent.Added.class::isInstance);
        });
    }

    private static boolean isSignedBy(String note, String key) {
        try {
            return CheckpointNote.parse(note).signedBy(VerifierKey.parse(key));
        } catch (MalformedTextException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void theKeyIsChangedOnOneNodeAndAllSignWithTheNewOne() throws MalformedTextException {
        String changing = standby();
        nodes.stop(changing);
        LogKeys.Change change =
                LogKeys.change(nodes.config(changing), new LogKeys.Reason.Routine(), officers.subList(0, 1), CLOCK);
        assertThat(change.key()).isNotEqualTo(firstKey);
        String[] running = nodes.running().keySet().toArray(String[]::new);
        awaitSigning(change.key(), running);
        nodes.start(changing);
        awaitSigning(change.key(), changing);

        long fresh = nodes.append(Records.of(UUID.randomUUID())).index();
        for (String node : nodes.running().keySet()) {
            Records.await(
                    node + " tells of both events",
                    () -> history(node).events(ORIGIN).size() >= 3);
            assertThat(verdict(receipt(node, fresh), trust(firstKey).inTheLightOf(history(node))))
                    .as("who knows the old key alone finds the way to the new one with the file of " + node)
                    .isInstanceOf(Verdict.Valid.class);
            assertThat(verdict(oldReceipt, trust(change.key()).inTheLightOf(history(node))))
                    .isInstanceOf(Verdict.Valid.class);
            assertThat(keyFiles(node)).as("what is not there cannot be stolen").hasSize(2);
        }
    }

    /** The node treats the old key as current until it catches up. Later its log.keys falls behind too. */
    @Test
    void aNodeThatMissedTheLossOfAKeyRecordsTheTheftOfThatOneOnly() throws MalformedTextException {
        String away = standby();
        nodes.stop(away);
        String changing = standby();
        nodes.stop(changing);
        String present = LogKeys.change(nodes.config(changing), new LogKeys.Reason.Lost(), officers, CLOCK)
                .key();
        nodes.start(changing);
        KeyHistory beforeTheft = history(changing);
        Instant since = CLOCK.instant().minusSeconds(3600);

        assertThatThrownBy(() -> LogKeys.stolen(nodes.config(away), present, since, officers, CLOCK))
                .hasMessageContaining("the log's current key");
        LogKeys.stolen(nodes.config(away), firstKey, since, officers, CLOCK);

        nodes.start(away);
        nodes.running().keySet().forEach(this::awaitToldOfTheft);
        KeyFiles.main(nodes.folder(away)).history(beforeTheft); // simulates being partitioned while the others distributed the history
        awaitToldOfTheft(away);
        assertThat(verdict(oldReceipt, trust(present).inTheLightOf(history(away))))
                .isInstanceOf(Verdict.KeyEnded.class);
    }

    private List<String> keyFiles(String node) {
        try (Stream<Path> files = Files.list(nodes.folder(node).resolve(node).resolve("keys"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith("log"))
                    .toList();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** The node missed both the new key and the entry that retired the old one. */
    @Test
    void aNodeThatWasAwayDuringATheftGetsTheNewKeyFromTheOthers() throws MalformedTextException {
        String away = standby();
        nodes.stop(away);
        String changing = standby();
        nodes.stop(changing);
        String third = nodes.running().keySet().iterator().next();

        Instant since = CLOCK.instant().minusSeconds(3600);
        LogKeys.Change change =
                LogKeys.change(nodes.config(changing), new LogKeys.Reason.Compromised(since), officers, CLOCK);
        Records.await(
                third + " has the new key", () -> nodes.get(third).verifierKey().equals(change.key()));
        nodes.start(away, changing);
        awaitSigning(change.key(), away, changing, third);
        awaitToldOfTheft(away);
        assertThat(verdict(oldReceipt, trust(firstKey).inTheLightOf(history(away))))
                .isInstanceOf(Verdict.KeyEnded.class);
        assertThat(verdict(receipt(away, 0), trust(change.key()).inTheLightOf(history(away))))
                .isInstanceOf(Verdict.Valid.class);
    }

    @Test
    void aNodeThatLostTheKeyIsGivenItAgain() throws IOException, MalformedTextException {
        String careless = standby();
        nodes.stop(careless);
        for (String file : keyFiles(careless)) {
            Files.delete(
                    nodes.folder(careless).resolve(careless).resolve("keys").resolve(file));
        }
        nodes.start(careless);
        long fresh = nodes.append(Records.of(UUID.randomUUID())).index();
        assertThat(verdict(receipt(careless, fresh), trust(firstKey))).isInstanceOf(Verdict.Valid.class);
        assertThat(keyFiles(careless)).hasSize(2);
        assertThat(LogKeys.history(nodes.folder(careless))).hasValue(LogKeys.UNCHANGED);
    }

    /** The change is interrupted after the compromise is logged, then repeated on another node. */
    @Test
    void whatWasBrokenOffIsCompletedFromAnotherNode() throws IOException, MalformedTextException {
        String first = standby();
        nodes.stop(first);
        Instant since = CLOCK.instant().minusSeconds(3600).truncatedTo(ChronoUnit.MILLIS);
        VerifierKey stolen = VerifierKey.parse(firstKey);
        KeyOrder order = KeyOrder.of(ORIGIN, nodes.folder(first).resolve("officers.vkey"), officers, 2);
        nodes.append(order.entry(
                List.of(new KeyEvent.Retired(stolen), new KeyEvent.Compromised(stolen, since)),
                first,
                1,
                since,
                KeyDesk.NONE));
        String[] keyless = nodes.running().keySet().toArray(String[]::new);
        for (String node : keyless) {
            Records.await(node + " signs nothing", () -> nodes.get(node).signs().isEmpty());
        }
        nodes.start(first);
        String second = standby();
        nodes.stop(second);
        LogKeys.Change change =
                LogKeys.change(nodes.config(second), new LogKeys.Reason.Compromised(since), officers, CLOCK);
        assertThat(change.entries()).hasSize(2).startsWith(1L);
        nodes.start(second);
        awaitSigning(change.key(), nodes.running().keySet().toArray(String[]::new));
        awaitToldOfTheft(first);
        assertThat(verdict(oldReceipt, trust(change.key()).inTheLightOf(history(first))))
                .isInstanceOf(Verdict.KeyEnded.class);
    }

    /** Simulates a rotation command that has distributed the next key to these nodes. */
    private LogKey handedOut(String... to) throws MalformedTextException {
        LogKey next = LogKey.open(temp.resolve("next.p12"), ORIGIN);
        for (String node : to) {
            VoterFolder voter = new VoterFolder(nodes.folder(node).resolve(node));
            next.copyTo(voter.logKey("log-next.p12"));
            KeyFiles.main(nodes.folder(node)).begin(voter, "log-next.p12", VerifierKey.parse(firstKey));
        }
        return next;
    }

    /** Appends key events authorised by both officers, without creating a receipt. */
    private long recorded(KeyEvent... events) {
        KeyOrder order = KeyOrder.of(ORIGIN, nodes.folder("voter-1").resolve("officers.vkey"), officers, 2);
        return nodes.append(order.entry(List.of(events), "voter-1", 1, CLOCK.instant(), KeyDesk.NONE))
                .index();
    }

    /** A rotation failed after its first entry. The compromise is recorded on a node unaware of that. */
    @Test
    void aKeyThatWasNamedAndNeverUsedEndsWithTheStolenOne() throws MalformedTextException {
        String away = standby();
        nodes.stop(away);
        LogKey unused = handedOut(nodes.running().keySet().toArray(String[]::new));
        long naming = recorded(new KeyEvent.Added(unused.verifierKey(), VerifierKey.parse(firstKey)));

        LogKeys.Reason theft = new LogKeys.Reason.Compromised(CLOCK.instant().minusSeconds(3600));
        String key = LogKeys.change(nodes.config(away), theft, officers, CLOCK).key();
        nodes.start(away);
        awaitSigning(key, "voter-1", "voter-2", "voter-3");

        LogStore store = nodes.get(away).slot(away).required().voter().store();
        String forged = Receipts.of(store, 0, unused.sign(store.head(), CLOCK.instant()))
                .text();
        KeyHistory all = history(away).and(new KeyHistory(List.of(receipt(away, naming))));
        assertThat(verdict(forged, trust(key).inTheLightOf(all))).isInstanceOf(Verdict.KeyEnded.class);
    }

    /** The change is interrupted after both entries are logged, but before any node has their receipts. */
    @Test
    void aTheftThatIsRepeatedDoesNotEndTheKeyThatCameAfterIt() throws MalformedTextException {
        String repeating = standby();
        nodes.stop(repeating);
        VerifierKey stolen = VerifierKey.parse(firstKey);
        VerifierKey next = handedOut("voter-1", "voter-2", "voter-3").verifierKey();
        Instant since = CLOCK.instant().minusSeconds(3600).truncatedTo(ChronoUnit.MILLIS);
        long first = recorded(new KeyEvent.Retired(stolen), new KeyEvent.Compromised(stolen, since));
        long second = recorded(new KeyEvent.Added(next, stolen));

        LogKeys.Reason theft = new LogKeys.Reason.Compromised(since);
        assertThat(LogKeys.change(nodes.config(repeating), theft, officers, CLOCK))
                .isEqualTo(new LogKeys.Change(next.text(), List.of(first, second)));
        assertThatThrownBy(() -> LogKeys.change(nodes.config(repeating), theft, officers, CLOCK))
                .hasMessageContaining("already in the log");
        nodes.start(repeating);
        nodes.running().keySet().forEach(this::awaitToldOfTheft);
    }

    /** The node cannot verify the entry, so it must assume that its key may be compromised. */
    @Test
    void aNodeThatDoesNotKnowTheOfficersSignsNothingAfterAnEntryAboutKeys() throws IOException, MalformedTextException {
        Path file = nodes.folder("voter-2").resolve("officers.vkey");
        Path aside = Files.move(file, temp.resolve("officers.vkey"));
        byte[] lookalike = "{\"facts\":{\"kind\":\"log-key\"},\"kind\":\"business\"}".getBytes(StandardCharsets.UTF_8);
        nodes.append(new Entry(UUID.randomUUID(), lookalike, new byte[0]));
        nodes.awaitEqualHeads();
        assertThat(LogKeys.history(nodes.folder("voter-2"))).hasValue(LogKeys.UNCHANGED);
        long index = recorded(new KeyEvent.Added(handedOut().verifierKey(), VerifierKey.parse(firstKey)));
        Records.await("it has the entry", () -> nodes.ledger("voter-2").head().size() > index);
        assertThat(nodes.get("voter-2").signs()).isEmpty();
        assertThat(LogKeys.history(nodes.folder("voter-2"))).isEmpty();

        Files.move(aside, file);
        assertThat(verdict(receipt("voter-2", index), trust(firstKey))).isInstanceOf(Verdict.Valid.class);
    }

    /** The compromised node is the one whose response comes first. */
    @Test
    void aNodeInOtherHandsGivesNoKeyOfItsOwnToOneThatJoinsOrRenews() throws IOException, MalformedTextException {
        handedOut("voter-1");
        Path hostile = nodes.folder("voter-1");
        Files.writeString(hostile.resolve("log.current"), "log-next.p12\n");
        for (String file : List.of("log.p12", "log.p12.password")) {
            Path keys = hostile.resolve("voter-1/keys");
            Files.write(keys.resolve(file), Files.readAllBytes(keys.resolve(file.replace("log", "log-next"))));
        }
        nodes.stop("voter-3");
        admit(Cluster.renew(nodes.folder("voter-3")));
        assertThat(keyFiles("voter-3")).containsOnly("log.p12", "log.p12.password");
        nodes.start("voter-3");
        admit(nodes.join("voter-4"));
        assertThat(keyFiles("voter-4")).containsOnly("log.p12", "log.p12.password");
        assertThat(nodes.folder("voter-4").resolve("log.next")).doesNotExist();
        nodes.start("voter-4");
        for (String node : List.of("voter-3", "voter-4")) {
            assertThat(verdict(receipt(node, 0), trust(firstKey))).isInstanceOf(Verdict.Valid.class);
        }
    }

    /** Other honest nodes could not decrypt data that the new node encrypted with that key. */
    @Test
    void norAKeyOfTheGroupThatOnlyItHas() {
        nodes.stop("voter-1");
        VoterFolder hostile = new VoterFolder(nodes.folder("voter-1").resolve("voter-1"));
        GroupKeys.renew(
                List.of(new GroupKeys.Member("voter-1", hostile, MemberKey.in(hostile.memberKey(), "voter-1"))));
        nodes.start("voter-1");

        admit(nodes.join("voter-4"));
        nodes.start("voter-4");

        UUID record = UUID.randomUUID();
        byte[] sealed = nodes.ledger("voter-4").cipher().seal(record, new byte[] {1});
        assertThat(nodes.ledger("voter-2").cipher().open(record, sealed)).containsExactly(1);
    }

    private void admit(Joining joining) {
        nodes.awaitEqualHeads();
        nodes.append(Orders.entry(Orders.signed(
                nodes.ledger("voter-1").members().orElseThrow().roster(),
                nodes.ledger("voter-2").members().orElseThrow().roster(),
                joining.change())));
        nodes.awaitEqualHeads(); // so that all nodes respond, including the compromised one
        assertThat(joining.await(Duration.ofSeconds(60))).isTrue();
    }

    /** A malicious leader could append such an entry. It must neither add a log key nor retire one. */
    @Test
    void whatNoOfficerOrderedChangesNoKey() throws MalformedTextException {
        VerifierKey key = VerifierKey.parse(firstKey);
        String record = "{\"authority\":[],\"id\":\"x\",\"kind\":\"log-key\",\"transitions\":"
                + KeyEvent.json(List.of(new KeyEvent.Retired(key))) + ",\"v\":3}";
        nodes.append(new Entry(UUID.randomUUID(), record.getBytes(StandardCharsets.UTF_8), new byte[0]));
        long after = nodes.append(Records.of(UUID.randomUUID())).index();
        for (String node : nodes.running().keySet()) {
            assertThat(verdict(receipt(node, after), trust(firstKey))).isInstanceOf(Verdict.Valid.class);
        }
    }

    @Test
    void withoutMostNodesNothingIsChanged() {
        String[] all = nodes.running().keySet().toArray(String[]::new);
        Stream.of(all).forEach(nodes::stop);
        assertThatThrownBy(() -> LogKeys.change(
                        nodes.config("voter-1"), new LogKeys.Reason.Compromised(CLOCK.instant()), officers, CLOCK))
                .isInstanceOf(LedgerException.Unavailable.class)
                .hasMessageContaining("The key was not changed")
                .hasMessageContaining("A majority must run");
        nodes.start(all);
        awaitSigning(firstKey, all);
    }

    @Test
    void theLinesOfAClusterStay() {
        nodes.stop("voter-1");
        assertThatThrownBy(() ->
                        LogKeys.begin(nodes.config("voter-1"), Signing.Algorithm.P256, officers.subList(0, 1), CLOCK))
                .hasMessageContaining("fixed when it is created");
    }
}

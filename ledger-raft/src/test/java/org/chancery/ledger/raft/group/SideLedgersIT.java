package org.chancery.ledger.raft.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.SideLedgerAnchor;
import org.chancery.ledger.SideLedgerService;
import org.chancery.ledger.SideLedgerService.Status;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.raft.cluster.MembershipEntryFixture;
import org.chancery.ledger.raft.membership.RaftMembership;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.raft.storage.RaftGroupStorage;
import org.chancery.ledger.raft.storage.SideLedgerDirectory;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.verify.AnchorVerifier;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests side ledgers on three voters in one process. */
@Tag(Suite.CLUSTER)
class SideLedgersIT {

    private static final String NAME = "readings";
    private static final String LOG = "chancery.test/readings";
    private static final List<String> VOTERS = List.of("voter-1", "voter-2", "voter-3");

    @TempDir
    Path data;

    private static void appendWithRetry(Ledger ledger, LedgerEntry entry) {
        VoterGroupFixture.retry(() -> ledger.append(entry, ledger.writableTerm().orElse(0L)));
    }

    private static Ledger awaitSideLedger(LocalVoterGroup group, String voter) {
        VoterGroupFixture.await(
                voter + " to keep it",
                () -> group.slot(voter).running().isPresent()
                        && group.ledger(voter).sideLedgers().ledger(NAME).isPresent());
        return group.ledger(voter).sideLedgers().ledger(NAME).orElseThrow();
    }

    /** Adds a side ledger and returns the first voter's view of it. */
    private static Ledger addSideLedger(LocalVoterGroup group) {
        Ledger main = group.ledger();
        Map<String, Object> recorded =
                VoterGroupFixture.retry(() -> main.sideLedgers().addLedgerFields(NAME));
        appendWithRetry(main, MembershipEntryFixture.entry(SideLedgerService.ADDED, recorded));
        return awaitSideLedger(group, "voter-1");
    }

    /** Anchors the side ledger's head, once this voter has processed the previous anchor. */
    private static void anchor(Ledger main) {
        TreeHead head = main.sideLedgers().ledger(NAME).orElseThrow().head();
        VoterGroupFixture.await(
                "all to be anchored",
                () -> main.sideLedgers().pendingAnchors().stream()
                        .anyMatch(anchor -> anchor.head().equals(head)));
        main.sideLedgers()
                .pendingAnchors()
                .forEach(anchor ->
                        appendWithRetry(main, MembershipEntryFixture.entry(SideLedgerAnchor.TYPE, anchor.toFields())));
    }

    private static void awaitEqualSides(LocalVoterGroup group) {
        Ledger first = awaitSideLedger(group, "voter-1");
        VOTERS.forEach(voter -> {
            Ledger own = awaitSideLedger(group, voter);
            VoterGroupFixture.await(
                    voter + " to have the same", () -> own.head().equals(first.head()));
        });
    }

    @Test
    void sideLedgerIsAddedOnlineAndSurvivesARestart() {
        TreeHead before;
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            VoterGroupFixture.appendWithRetry(group.ledger(), 5);
            Ledger readings = addSideLedger(group);
            VoterGroupFixture.appendWithRetry(readings, 20);
            VoterGroupFixture.appendWithRetry(group.ledger());
            awaitEqualSides(group);
            before = readings.head();
            assertThat(before.size()).isEqualTo(20);
            assertThat(readings.checkpoint().origin()).isEqualTo(LOG);
            assertThat(group.ledger().head().size()).isEqualTo(7);
        }
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            assertThat(awaitSideLedger(group, "voter-1").head()).isEqualTo(before);
            VoterGroupFixture.appendWithRetry(awaitSideLedger(group, "voter-1"));
            awaitEqualSides(group);
        }
    }

    @Test
    void offlineVoterGetsANewSideLedger() {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 10)) {
            VoterGroupFixture.appendWithRetry(group.ledger());
            group.stop("voter-3");
            VoterGroupFixture.appendWithRetry(addSideLedger(group), 40);
            group.start("voter-3");
            awaitEqualSides(group);
        }
    }

    /** The voter lost side ledger entries that it had acknowledged, so it must not bootstrap the group again. */
    @Test
    void voterWithALostDirectoryRecoversItsSideLedger() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            VoterGroupFixture.appendWithRetry(addSideLedger(group), 40);
            awaitEqualSides(group);
            group.stop("voter-3");
            Files.move(data.resolve("voter-3"), data.resolve("lost-voter-3"));
            group.start("voter-3");
            awaitEqualSides(group);
            assertThat(new SideLedgerDirectory(group.slot("voter-3").directory(), NAME).initialVoters())
                    .isEmpty();
            group.stop("voter-2");
            VoterGroupFixture.appendWithRetry(awaitSideLedger(group, "voter-1"));
        }
    }

    @Test
    void voterThatLostOnlyItsSideLedgersGetsThemBack() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            VoterGroupFixture.appendWithRetry(addSideLedger(group), 40);
            awaitEqualSides(group);
            group.stop("voter-3");
            Files.move(data.resolve("voter-3/sides"), data.resolve("lost-sides"));
            group.start("voter-3");
            awaitEqualSides(group);
            group.stop("voter-2");
            VoterGroupFixture.appendWithRetry(awaitSideLedger(group, "voter-1"));
        }
    }

    /** Only the file that tracks progress in the main ledger shows that this voter ever voted in the group. */
    @Test
    void voterThatLostASideLedgerDoesNotBootstrapItAgain() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            VoterGroupFixture.appendWithRetry(addSideLedger(group), 40);
            awaitEqualSides(group);
            group.stop("voter-3");
            SideLedgerDirectory directory =
                    new SideLedgerDirectory(group.slot("voter-3").directory(), NAME);
            Files.move(directory.store().getParent(), data.resolve("lost-side"));
            Files.move(raftDirectory("voter-3"), data.resolve("lost-votes"));
            directory.markBootstrapping(VOTERS); // simulates a loss before the group had a leader
            group.start("voter-3");
            awaitEqualSides(group);
            assertThat(directory.initialVoters()).isEmpty();
        }
    }

    /** Returns the Raft directory of the side ledger's group. */
    private Path raftDirectory(String voter) {
        return new RaftGroupStorage(
                        new VoterDirectory(data.resolve(voter)),
                        new RaftMembership("chancery.test/main", List.of()).sideGroup(NAME))
                .logDirectory()
                .getParent();
    }

    /** The node crashed after Raft created its directories, but before the group's first election. */
    @Test
    void sideLedgerThatNeverHadALeaderStartsAfterARestart() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            addSideLedger(group);
            awaitEqualSides(group);
        }
        for (String voter : VOTERS) {
            SideLedgerDirectory directory = new SideLedgerDirectory(new VoterDirectory(data.resolve(voter)), NAME);
            DataFiles.deleteRecursively(directory.store());
            try (Stream<Path> files = Files.list(raftDirectory(voter).resolve("current"))) {
                for (Path file : files.toList()) {
                    if (!file.endsWith("raft-meta")) {
                        Files.delete(file);
                    }
                }
            }
            directory.markBootstrapping(VOTERS);
        }
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            VoterGroupFixture.appendWithRetry(awaitSideLedger(group, "voter-1"));
            awaitEqualSides(group);
        }
    }

    /** A leader can append arbitrary entries, and every voter rereads them on every start. */
    @Test
    void invalidSideLedgerRecordIsIgnored() {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            for (List<String> voters : List.of(
                    List.of("voter-1", "voter-1"),
                    List.of("voter-1", ""),
                    List.of("voter-1", "x\ny"),
                    List.<String>of())) {
                appendWithRetry(
                        group.ledger(),
                        MembershipEntryFixture.entry(SideLedgerService.ADDED, Map.of("name", "no", "voters", voters)));
            }
            appendWithRetry(
                    group.ledger(),
                    MembershipEntryFixture.entry(SideLedgerService.ADDED, Map.of("name", "main", "voters", VOTERS)));
            addSideLedger(group);
            awaitEqualSides(group);
        }
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            VoterGroupFixture.appendWithRetry(awaitSideLedger(group, "voter-1"));
            awaitEqualSides(group);
            assertThat(group.ledger().sideLedgers().all()).containsOnlyKeys(NAME);
        }
    }

    @Test
    void failedSideLedgerDoesNotBlockOtherAnchors() throws IOException {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            Path obstacle = Files.createFile(data.resolve("voter-1/sides").resolve(NAME));
            appendWithRetry(
                    group.ledger(),
                    MembershipEntryFixture.entry(SideLedgerService.ADDED, Map.of("name", NAME, "voters", VOTERS)));
            Ledger main = group.ledger();
            appendWithRetry(
                    main,
                    MembershipEntryFixture.entry(SideLedgerService.ADDED, Map.of("name", "other", "voters", VOTERS)));
            VoterGroupFixture.await(
                    "the other one", () -> main.sideLedgers().ledger("other").isPresent());
            VoterGroupFixture.appendWithRetry(main.sideLedgers().ledger("other").orElseThrow());
            VoterGroupFixture.await(
                    "it to be anchored",
                    () -> !main.sideLedgers().pendingAnchors().isEmpty());
            assertThat(main.sideLedgers().ledger(NAME)).isEmpty();
            Files.delete(obstacle);
            VoterGroupFixture.appendWithRetry(awaitSideLedger(group, "voter-1"));
            awaitEqualSides(group);
        }
    }

    @Test
    void anyRecordIsProvableUpToTheMainLedgersCheckpoint() throws Exception {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            Ledger main = group.ledger();
            Ledger readings = addSideLedger(group);
            VoterGroupFixture.appendWithRetry(readings, 7);
            anchor(main);
            VoterGroupFixture.appendWithRetry(readings, 6);
            anchor(main);
            awaitAnchored(group, 13);
            AppendResult late = VoterGroupFixture.appendWithRetry(readings);

            assertThat(main.sideLedgers().receipt(NAME, late.index())).isEmpty();
            ReceiptVerifier verifier = new ReceiptVerifier(List.of(VerifierKey.parse(group.verifierKey())));
            for (int index = 0; index < 13; index++) {
                byte[] file = main.sideLedgers()
                        .receipt(NAME, index)
                        .orElseThrow()
                        .text()
                        .getBytes(StandardCharsets.UTF_8);
                assertThat(verifier.verify(file)).isInstanceOfSatisfying(ReceiptVerdict.Anchored.class, side -> {
                    assertThat(side.log()).isEqualTo(LOG);
                    assertThat(side.size()).isEqualTo(13);
                    assertThat(side.anchor().origin()).isEqualTo("chancery.test/main");
                });
            }
        }
    }

    /** A leader can append a false anchor, but the other voters check it against their own replicas. */
    @Test
    void falseAnchorIsReportedByEveryMemberAndProvesNothing() {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            Ledger main = group.ledger();
            Ledger readings = addSideLedger(group);
            VoterGroupFixture.appendWithRetry(readings, 7);
            anchor(main);
            awaitAnchored(group, 7);
            VoterGroupFixture.appendWithRetry(readings, 2);
            SideLedgerAnchor right = main.sideLedgers().pendingAnchors().getFirst();
            TreeHead forged = new TreeHead(9, new Hash(new byte[Hash.LENGTH]));
            appendWithRetry(
                    main,
                    MembershipEntryFixture.entry(
                            SideLedgerAnchor.TYPE, new SideLedgerAnchor(LOG, forged, right.proof()).toFields()));
            awaitError(group, "root over its first 9 entries");
            TreeHead never = new TreeHead(1_000, right.head().root());
            appendWithRetry(
                    main,
                    MembershipEntryFixture.entry(
                            SideLedgerAnchor.TYPE, new SideLedgerAnchor(LOG, never, right.proof()).toFields()));
            awaitError(group, "it has 9 entries, not 1000");
            awaitAnchored(group, 7);

            anchor(main);
            awaitAnchored(group, 9);
        }
    }

    private static Stream<Status> statuses(LocalVoterGroup group) {
        VOTERS.forEach(
                voter -> awaitSideLedger(group, voter)); // a majority may proceed before the third voter has started
        return VOTERS.stream()
                .map(voter -> group.ledger(voter).sideLedgers().all().get(NAME));
    }

    private static void awaitAnchored(LocalVoterGroup group, long size) {
        VoterGroupFixture.await(
                "an anchor of " + size,
                () -> statuses(group)
                        .allMatch(one ->
                                one.anchor().map(anchor -> anchor.head().size()).equals(Optional.of(size))));
    }

    private static void awaitError(LocalVoterGroup group, String what) {
        VoterGroupFixture.await(
                "everybody to say: " + what,
                () -> statuses(group)
                        .allMatch(one -> one.anchorError()
                                .filter(recorded -> recorded.contains(what))
                                .isPresent()));
    }

    /** The voters crash before the latest anchor is marked as processed. The next anchor must still extend it. */
    @Test
    void anchorsStayConsistentAcrossACrash() throws IOException {
        Path copy = data.resolve("copy");
        Path live = data.resolve("live");
        Files.createDirectories(live);
        try (LocalVoterGroup group = VoterGroupFixture.start(live, 1_000)) {
            VoterGroupFixture.appendWithRetry(addSideLedger(group), 3);
            anchor(group.ledger());
            VoterGroupFixture.appendWithRetry(awaitSideLedger(group, "voter-1"), 3);
            anchor(group.ledger());
            VoterGroupFixture.appendWithRetry(awaitSideLedger(group, "voter-1"), 3);
            awaitEqualSides(group);
            VoterGroupFixture.awaitEqualHeads(group);
            LiveDirectoryCopier.copy(live, copy);
        }
        try (LocalVoterGroup group = VoterGroupFixture.start(copy, 1_000)) {
            Ledger main = group.ledger();
            VoterGroupFixture.await(
                    "all readings",
                    () -> awaitSideLedger(group, "voter-1").head().size() == 9);
            VoterGroupFixture.await(
                    "something to anchor",
                    () -> !main.sideLedgers().pendingAnchors().isEmpty());
            SideLedgerAnchor next = main.sideLedgers().pendingAnchors().getFirst();
            List<SideLedgerAnchor> recorded = main.leaves(0, main.head().size()).stream()
                    .flatMap(leaf -> AnchorVerifier.findAll(leaf.publicPart()).stream())
                    .toList();
            assertThat(recorded).hasSize(2);
            assertThat(AnchorVerifier.isConsistent(recorded.getLast(), Optional.of(recorded.getFirst())))
                    .isTrue();
            assertThat(AnchorVerifier.isConsistent(next, Optional.of(recorded.getLast())))
                    .isTrue();
        }
    }

    @Test
    void manyAppendedTogetherAreAllThereOnce() {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            Ledger readings = addSideLedger(group);
            List<LedgerEntry> entries = Stream.generate(() -> VoterGroupFixture.entry(UUID.randomUUID()))
                    .limit(2 * Ledger.MAX_IN_FLIGHT + 500)
                    .toList();
            for (int time = 1; time <= 2; time++) { // a caller retries when the outcome is unknown
                List<AppendResult> committed = VoterGroupFixture.retry(
                        () -> readings.append(entries, readings.writableTerm().orElse(0L)));
                assertThat(committed)
                        .extracting(AppendResult::id)
                        .containsExactlyElementsOf(
                                entries.stream().map(LedgerEntry::id).toList());
                assertThat(committed).extracting(AppendResult::index).doesNotHaveDuplicates();
            }
            assertThat(readings.head().size()).isEqualTo(entries.size());
            awaitEqualSides(group);
        }
    }

    @Test
    void sideLedgerRejectsAppendsOnLowDiskWhileCasesContinue() {
        AtomicLong free = new AtomicLong(1_000);
        LedgerNodeConfig config = new LedgerNodeConfig(
                        "chancery.test/main", data, List.of(0, 0, 0), Duration.ofSeconds(4), 0)
                .withDiskSpace(DiskSpace.measuredBy(free::get, 100));
        try (LocalVoterGroup group = LocalVoterGroup.start(config)) {
            Ledger readings = addSideLedger(group);
            VoterGroupFixture.appendWithRetry(readings);
            free.set(50);
            long term = VoterGroupFixture.awaitTerm(readings);
            assertThatThrownBy(() -> readings.append(VoterGroupFixture.entry(UUID.randomUUID()), term))
                    .isInstanceOf(LedgerException.Unavailable.class)
                    .hasMessageContaining("Nothing was changed");
            VoterGroupFixture.appendWithRetry(group.ledger());
            free.set(1_000);
            VoterGroupFixture.appendWithRetry(readings);
            assertThat(readings.head().size()).isEqualTo(2);
        }
    }

    @Test
    void invalidNameIsRejected() {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            SideLedgerService sides = group.ledger().sideLedgers();
            assertThat(VoterGroupFixture.retry(() -> sides.addLedgerFields(NAME)))
                    .isEqualTo(Map.of("name", NAME, "voters", VOTERS));
            for (String name : List.of("main", "../other", "", "Readings", "a b")) {
                assertThatThrownBy(() -> sides.addLedgerFields(name)).isInstanceOf(IllegalArgumentException.class);
            }
            group.stop("voter-2");
            group.stop("voter-3");
            assertThatThrownBy(() -> sides.addLedgerFields(NAME))
                    .isInstanceOf(LedgerException.NoQuorum.class)
                    .hasMessageContaining("1 of 3 nodes");
        }
    }
}

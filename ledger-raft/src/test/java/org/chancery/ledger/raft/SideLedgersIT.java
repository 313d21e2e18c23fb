package org.chancery.ledger.raft;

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
import org.chancery.ledger.Anchor;
import org.chancery.ledger.Committed;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Head;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.SideLedgers;
import org.chancery.ledger.SideLedgers.Standing;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.Verdict;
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

    private static void appendSurely(Ledger ledger, Entry entry) {
        Records.surely(() -> ledger.append(entry, ledger.writableTerm().orElse(0L)));
    }

    private static Ledger side(LocalGroup group, String voter) {
        Records.await(
                voter + " to keep it",
                () -> group.slot(voter).running().isPresent()
                        && group.ledger(voter).sides().ledger(NAME).isPresent());
        return group.ledger(voter).sides().ledger(NAME).orElseThrow();
    }

    /** Adds a side ledger and returns the first voter's view of it. */
    private static Ledger add(LocalGroup group) {
        Ledger main = group.ledger();
        Map<String, Object> told = Records.surely(() -> main.sides().told(NAME));
        appendSurely(main, Orders.entry(SideLedgers.ADDED, told));
        return side(group, "voter-1");
    }

    /** Anchors the side ledger's head, once this voter has processed the previous anchor. */
    private static void anchor(Ledger main) {
        Head head = main.sides().ledger(NAME).orElseThrow().head();
        Records.await(
                "all to be anchored",
                () -> main.sides().due().stream()
                        .anyMatch(anchor -> anchor.head().equals(head)));
        main.sides().due().forEach(anchor -> appendSurely(main, Orders.entry(Anchor.TYPE, anchor.told())));
    }

    private static void awaitEqualSides(LocalGroup group) {
        Ledger first = side(group, "voter-1");
        VOTERS.forEach(voter -> {
            Ledger own = side(group, voter);
            Records.await(voter + " to have the same", () -> own.head().equals(first.head()));
        });
    }

    @Test
    void isAddedWhileTheMainOneGoesOnAndIsThereAfterARestart() {
        Head before;
        try (LocalGroup group = Records.start(data, 1_000)) {
            Records.appendSurely(group.ledger(), 5);
            Ledger readings = add(group);
            Records.appendSurely(readings, 20);
            Records.appendSurely(group.ledger());
            awaitEqualSides(group);
            before = readings.head();
            assertThat(before.size()).isEqualTo(20);
            assertThat(readings.checkpoint().origin()).isEqualTo(LOG);
            assertThat(group.ledger().head().size()).isEqualTo(7);
        }
        try (LocalGroup group = Records.start(data, 1_000)) {
            assertThat(side(group, "voter-1").head()).isEqualTo(before);
            Records.appendSurely(side(group, "voter-1"));
            awaitEqualSides(group);
        }
    }

    @Test
    void aVoterThatWasAwayWhenItWasAddedKeepsItToo() {
        try (LocalGroup group = Records.start(data, 10)) {
            Records.appendSurely(group.ledger());
            group.stop("voter-3");
            Records.appendSurely(add(group), 40);
            group.start("voter-3");
            awaitEqualSides(group);
        }
    }

    /** The voter lost side ledger entries that it had acknowledged, so it must not bootstrap the group again. */
    @Test
    void aVoterWhoseFolderWasLostGetsItBack() throws IOException {
        try (LocalGroup group = Records.start(data, 1_000)) {
            Records.appendSurely(add(group), 40);
            awaitEqualSides(group);
            group.stop("voter-3");
            Files.move(data.resolve("voter-3"), data.resolve("lost-voter-3"));
            group.start("voter-3");
            awaitEqualSides(group);
            assertThat(new SideFolder(group.slot("voter-3").folder(), NAME).founders())
                    .isEmpty();
            group.stop("voter-2");
            Records.appendSurely(side(group, "voter-1"));
        }
    }

    @Test
    void aVoterThatLostOnlyItsSideLedgersGetsThemBack() throws IOException {
        try (LocalGroup group = Records.start(data, 1_000)) {
            Records.appendSurely(add(group), 40);
            awaitEqualSides(group);
            group.stop("voter-3");
            Files.move(data.resolve("voter-3/sides"), data.resolve("lost-sides"));
            group.start("voter-3");
            awaitEqualSides(group);
            group.stop("voter-2");
            Records.appendSurely(side(group, "voter-1"));
        }
    }

    /** Only the file that tracks progress in the main ledger shows that this voter ever voted in the group. */
    @Test
    void aVoterThatLostASideLedgerWithItsVotesDoesNotFoundItAgain() throws IOException {
        try (LocalGroup group = Records.start(data, 1_000)) {
            Records.appendSurely(add(group), 40);
            awaitEqualSides(group);
            group.stop("voter-3");
            SideFolder folder = new SideFolder(group.slot("voter-3").folder(), NAME);
            Files.move(folder.store().getParent(), data.resolve("lost-side"));
            Files.move(raft("voter-3"), data.resolve("lost-votes"));
            folder.found(VOTERS); // simulates a loss before the group had a leader
            group.start("voter-3");
            awaitEqualSides(group);
            assertThat(folder.founders()).isEmpty();
        }
    }

    /** Returns the Raft directory of the side ledger's group. */
    private Path raft(String voter) {
        return new GroupMemory(
                        new VoterFolder(data.resolve(voter)),
                        new Membership("chancery.test/main", List.of()).sideGroup(NAME))
                .log()
                .getParent();
    }

    /** The node crashed after Raft created its directories, but before the group's first election. */
    @Test
    void oneThatNobodyHasLedYetBeginsAfterARestart() throws IOException {
        try (LocalGroup group = Records.start(data, 1_000)) {
            add(group);
            awaitEqualSides(group);
        }
        for (String voter : VOTERS) {
            SideFolder folder = new SideFolder(new VoterFolder(data.resolve(voter)), NAME);
            RaftLogFiles.delete(folder.store());
            try (Stream<Path> files = Files.list(raft(voter).resolve("current"))) {
                for (Path file : files.toList()) {
                    if (!file.endsWith("raft-meta")) {
                        Files.delete(file);
                    }
                }
            }
            folder.found(VOTERS);
        }
        try (LocalGroup group = Records.start(data, 1_000)) {
            Records.appendSurely(side(group, "voter-1"));
            awaitEqualSides(group);
        }
    }

    /** A leader can append arbitrary entries, and every voter rereads them on every start. */
    @Test
    void whatNoGroupCouldBeginWithIsNotFollowed() {
        try (LocalGroup group = Records.start(data, 1_000)) {
            for (List<String> voters : List.of(
                    List.of("voter-1", "voter-1"),
                    List.of("voter-1", ""),
                    List.of("voter-1", "x\ny"),
                    List.<String>of())) {
                appendSurely(group.ledger(), Orders.entry(SideLedgers.ADDED, Map.of("name", "no", "voters", voters)));
            }
            appendSurely(group.ledger(), Orders.entry(SideLedgers.ADDED, Map.of("name", "main", "voters", VOTERS)));
            add(group);
            awaitEqualSides(group);
        }
        try (LocalGroup group = Records.start(data, 1_000)) {
            Records.appendSurely(side(group, "voter-1"));
            awaitEqualSides(group);
            assertThat(group.ledger().sides().all()).containsOnlyKeys(NAME);
        }
    }

    @Test
    void oneThatCannotBeginKeepsNoOtherOneFromBeingAnchored() throws IOException {
        try (LocalGroup group = Records.start(data, 1_000)) {
            Path inTheWay = Files.createFile(data.resolve("voter-1/sides").resolve(NAME));
            appendSurely(group.ledger(), Orders.entry(SideLedgers.ADDED, Map.of("name", NAME, "voters", VOTERS)));
            Ledger main = group.ledger();
            appendSurely(main, Orders.entry(SideLedgers.ADDED, Map.of("name", "other", "voters", VOTERS)));
            Records.await("the other one", () -> main.sides().ledger("other").isPresent());
            Records.appendSurely(main.sides().ledger("other").orElseThrow());
            Records.await("it to be anchored", () -> !main.sides().due().isEmpty());
            assertThat(main.sides().ledger(NAME)).isEmpty();
            Files.delete(inTheWay);
            Records.appendSurely(side(group, "voter-1"));
            awaitEqualSides(group);
        }
    }

    @Test
    void anyRecordIsProvableUpToTheMainLedgersCheckpoint() throws Exception {
        try (LocalGroup group = Records.start(data, 1_000)) {
            Ledger main = group.ledger();
            Ledger readings = add(group);
            Records.appendSurely(readings, 7);
            anchor(main);
            Records.appendSurely(readings, 6);
            anchor(main);
            awaitAnchored(group, 13);
            Committed late = Records.appendSurely(readings);

            assertThat(main.sides().receipt(NAME, late.index())).isEmpty();
            ReceiptVerifier verifier = new ReceiptVerifier(List.of(VerifierKey.parse(group.verifierKey())));
            for (int index = 0; index < 13; index++) {
                byte[] file =
                        main.sides().receipt(NAME, index).orElseThrow().text().getBytes(StandardCharsets.UTF_8);
                assertThat(verifier.verify(file)).isInstanceOfSatisfying(Verdict.Anchored.class, side -> {
                    assertThat(side.log()).isEqualTo(LOG);
                    assertThat(side.size()).isEqualTo(13);
                    assertThat(side.anchor().origin()).isEqualTo("chancery.test/main");
                });
            }
        }
    }

    /** A leader can append a false anchor, but the other voters check it against their own replicas. */
    @Test
    void aFalseAnchorIsNamedByEveryMemberAndProvesNothingHere() {
        try (LocalGroup group = Records.start(data, 1_000)) {
            Ledger main = group.ledger();
            Ledger readings = add(group);
            Records.appendSurely(readings, 7);
            anchor(main);
            awaitAnchored(group, 7);
            Records.appendSurely(readings, 2);
            Anchor right = main.sides().due().getFirst();
            Head forged = new Head(9, new Hash(new byte[Hash.LENGTH]));
            appendSurely(main, Orders.entry(Anchor.TYPE, new Anchor(LOG, forged, right.proof()).told()));
            awaitTrouble(group, "root over its first 9 entries");
            Head never = new Head(1_000, right.head().root());
            appendSurely(main, Orders.entry(Anchor.TYPE, new Anchor(LOG, never, right.proof()).told()));
            awaitTrouble(group, "it has 9 entries, not 1000");
            awaitAnchored(group, 7);

            anchor(main);
            awaitAnchored(group, 9);
        }
    }

    private static Stream<Standing> standings(LocalGroup group) {
        VOTERS.forEach(voter -> side(group, voter)); // a majority may proceed before the third voter has started
        return VOTERS.stream().map(voter -> group.ledger(voter).sides().all().get(NAME));
    }

    private static void awaitAnchored(LocalGroup group, long size) {
        Records.await(
                "an anchor of " + size,
                () -> standings(group)
                        .allMatch(one ->
                                one.anchor().map(anchor -> anchor.head().size()).equals(Optional.of(size))));
    }

    private static void awaitTrouble(LocalGroup group, String what) {
        Records.await(
                "everybody to say: " + what,
                () -> standings(group)
                        .allMatch(one -> one.trouble()
                                .filter(told -> told.contains(what))
                                .isPresent()));
    }

    /** The voters crash before the latest anchor is marked as processed. The next anchor must still extend it. */
    @Test
    void anchorsGoOnFromEachOtherAcrossACrash() throws IOException {
        Path copy = data.resolve("copy");
        Path live = data.resolve("live");
        Files.createDirectories(live);
        try (LocalGroup group = Records.start(live, 1_000)) {
            Records.appendSurely(add(group), 3);
            anchor(group.ledger());
            Records.appendSurely(side(group, "voter-1"), 3);
            anchor(group.ledger());
            Records.appendSurely(side(group, "voter-1"), 3);
            awaitEqualSides(group);
            Records.awaitEqualHeads(group);
            LiveFolder.copy(live, copy);
        }
        try (LocalGroup group = Records.start(copy, 1_000)) {
            Ledger main = group.ledger();
            Records.await("all readings", () -> side(group, "voter-1").head().size() == 9);
            Records.await("something to anchor", () -> !main.sides().due().isEmpty());
            Anchor next = main.sides().due().getFirst();
            List<Anchor> told = main.leaves(0, main.head().size()).stream()
                    .flatMap(leaf -> Anchor.in(leaf.publicPart()).stream())
                    .toList();
            assertThat(told).hasSize(2);
            assertThat(told.getLast().follows(Optional.of(told.getFirst()))).isTrue();
            assertThat(next.follows(Optional.of(told.getLast()))).isTrue();
        }
    }

    @Test
    void manyAppendedTogetherAreAllThereOnce() {
        try (LocalGroup group = Records.start(data, 1_000)) {
            Ledger readings = add(group);
            List<Entry> entries = Stream.generate(() -> Records.of(UUID.randomUUID()))
                    .limit(2 * Ledger.MAX_UNDER_WAY + 500)
                    .toList();
            for (int time = 1; time <= 2; time++) { // a caller retries when the outcome is unknown
                List<Committed> committed = Records.surely(
                        () -> readings.append(entries, readings.writableTerm().orElse(0L)));
                assertThat(committed)
                        .extracting(Committed::id)
                        .containsExactlyElementsOf(
                                entries.stream().map(Entry::id).toList());
                assertThat(committed).extracting(Committed::index).doesNotHaveDuplicates();
            }
            assertThat(readings.head().size()).isEqualTo(entries.size());
            awaitEqualSides(group);
        }
    }

    @Test
    void takesNothingMoreWhenTheDiskIsNearlyFullAndCasesGoOn() {
        AtomicLong free = new AtomicLong(1_000);
        QuorumConfig config = new QuorumConfig("chancery.test/main", data, List.of(0, 0, 0), Duration.ofSeconds(4), 0)
                .watching(DiskSpace.measured(free::get, 100));
        try (LocalGroup group = LocalGroup.start(config)) {
            Ledger readings = add(group);
            Records.appendSurely(readings);
            free.set(50);
            long term = Records.awaitTerm(readings);
            assertThatThrownBy(() -> readings.append(Records.of(UUID.randomUUID()), term))
                    .isInstanceOf(LedgerException.Unavailable.class)
                    .hasMessageContaining("Nothing was changed");
            Records.appendSurely(group.ledger());
            free.set(1_000);
            Records.appendSurely(readings);
            assertThat(readings.head().size()).isEqualTo(2);
        }
    }

    @Test
    void onlyANameCanBeAdded() {
        try (LocalGroup group = Records.start(data, 1_000)) {
            SideLedgers sides = group.ledger().sides();
            assertThat(Records.surely(() -> sides.told(NAME))).isEqualTo(Map.of("name", NAME, "voters", VOTERS));
            for (String name : List.of("main", "../other", "", "Readings", "a b")) {
                assertThatThrownBy(() -> sides.told(name)).isInstanceOf(IllegalArgumentException.class);
            }
            group.stop("voter-2");
            group.stop("voter-3");
            assertThatThrownBy(() -> sides.told(NAME))
                    .isInstanceOf(LedgerException.NoQuorum.class)
                    .hasMessageContaining("1 of 3 nodes");
        }
    }
}

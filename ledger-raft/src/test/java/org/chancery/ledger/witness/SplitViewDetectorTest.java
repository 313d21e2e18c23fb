package org.chancery.ledger.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.verify.CheckpointText;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.witness.SplitViewDetector.Result;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that comparing checkpoints detects a log that shows two witnesses different, self-consistent histories. */
class SplitViewDetectorTest {

    private static final String ORIGIN = "chancery.example/main";

    @TempDir
    private Path temp;

    private FakeLogServer toUs;
    private FakeLogServer toThem;
    private Witness us;
    private Witness them;
    private WitnessServer theirServer;
    private SplitViewDetector detector;

    @BeforeEach
    void start() throws IOException {
        toUs = FakeLogServer.start(temp, ORIGIN);
        us = witness("us");
        them = witness("them");
        theirServer = WitnessServer.start(them, new InetSocketAddress("127.0.0.1", 0));
        URI peer = URI.create("http://127.0.0.1:" + theirServer.port());
        detector = new SplitViewDetector(us, new BoundedHttpClient(), peer);
    }

    private Witness witness(String name) {
        return Witness.open(temp.resolve(name), name, List.of(toUs.key.verifierKey()), Clock.systemUTC());
    }

    @AfterEach
    void stop() {
        theirServer.close();
        us.close();
        them.close();
        toUs.close();
        toThem.close();
    }

    private void servePeerHistory(String name) throws IOException {
        toThem = toUs.startSecondView(temp.resolve("store of others"), name);
    }

    private void growAndCosign(int ours, int theirs) {
        toUs.growTo(ours);
        toThem.growTo(theirs);
        assertThat(poll(toUs, us)).isEqualTo(new CheckpointPoller.Result.Cosigned(ORIGIN, ours));
        assertThat(poll(toThem, them)).isEqualTo(new CheckpointPoller.Result.Cosigned(ORIGIN, theirs));
    }

    private static CheckpointPoller.Result poll(FakeLogServer log, Witness witness) {
        return new CheckpointPoller(new TiledLogClient(new BoundedHttpClient(), log.address()), witness).poll();
    }

    private Result compare() {
        return detector.compare(ORIGIN, new TiledLogClient(new BoundedHttpClient(), toUs.address()));
    }

    private WitnessedLog witnessedLog() {
        return us.logs().iterator().next();
    }

    @Test
    void twoHistoriesOfOneSizeAreKeptAsProofThatAnyoneCanCheck() throws Exception {
        servePeerHistory("other");
        growAndCosign(300, 300);
        assertThat(compare()).isInstanceOf(Result.Fork.class);
        compare();
        assertThat(witnessedLog().splitViews()).singleElement().satisfies(pair -> {
            SignedNote one = SignedNote.parse(Files.readString(pair.resolve("cosigned")));
            SignedNote other = SignedNote.parse(Files.readString(pair.resolve("other")));
            for (SignedNote note : List.of(one, other)) {
                assertThat(note.signatures())
                        .anyMatch(line -> toUs.key.verifierKey().verify(note, line));
                assertThat(CheckpointText.of(note).head().size()).isEqualTo(300);
            }
            assertThat(CheckpointText.of(one).head())
                    .isNotEqualTo(CheckpointText.of(other).head());
        });
        assertThat(poll(toUs, us))
                .as("its own memory is as it was")
                .isInstanceOf(CheckpointPoller.Result.Unchanged.class);
    }

    @Test
    void twoHistoriesOfDifferentSizesAreFoundFromEitherSide() throws Exception {
        servePeerHistory("other");
        growAndCosign(300, 270);
        assertThat(compare()).isInstanceOfSatisfying(Result.Fork.class, result -> {
            assertThat(result.theirs()).isEqualTo(270);
            assertThat(result.ours()).isEqualTo(300);
        });
        assertThat(witnessedLog().inconsistencies()).hasSize(1);
        toThem.growTo(400);
        poll(toThem, them);
        assertThat(compare()).as("the log does not show us that much").isInstanceOf(Result.Unreadable.class);
        toUs.growTo(450);
        assertThat(compare()).isInstanceOf(Result.Fork.class);
        assertThat(witnessedLog().inconsistencies()).hasSize(2);
    }

    @Test
    void consistentHistoriesLeaveNoEvidence() throws Exception {
        servePeerHistory("n");
        growAndCosign(300, 300);
        assertThat(compare())
                .isInstanceOfSatisfying(
                        Result.Consistent.class, one -> assertThat(one.size()).isEqualTo(300));
        toThem.growTo(400);
        toUs.growTo(400);
        poll(toThem, them);
        assertThat(compare())
                .isInstanceOfSatisfying(
                        Result.Consistent.class, one -> assertThat(one.size()).isEqualTo(300));
        toUs.growTo(500);
        poll(toUs, us);
        assertThat(compare())
                .isInstanceOfSatisfying(
                        Result.Consistent.class, one -> assertThat(one.size()).isEqualTo(400));
        assertThat(witnessedLog().splitViews()).isEmpty();
        assertThat(witnessedLog().inconsistencies()).isEmpty();
    }

    /** The log shows the same witness first one history and then the other. */
    @Test
    void logThatChangesItsHistoryIsRejectedAndBothAreKept() throws Exception {
        servePeerHistory("other");
        growAndCosign(300, 300);
        assertThat(poll(toThem, us))
                .isEqualTo(new CheckpointPoller.Result.Rejected(AddCheckpointResponse.Reason.SPLIT_VIEW));
        toThem.growTo(310);
        assertThat(poll(toThem, us))
                .isEqualTo(new CheckpointPoller.Result.Rejected(AddCheckpointResponse.Reason.NOT_CONSISTENT));
        assertThat(witnessedLog().splitViews()).hasSize(1);
        assertThat(witnessedLog().inconsistencies()).hasSize(1);
        assertThat(us.latestCheckpoint(ORIGIN).map(SignedNote::text)).isEqualTo(Optional.of(text(toUs)));
    }

    private static String text(FakeLogServer log) throws Exception {
        return SignedNote.parse(log.published().note()).text();
    }

    @Test
    void peerCannotForgeEvidence() throws Exception {
        servePeerHistory("other");
        toUs.growTo(300);
        poll(toUs, us);
        assertThat(compare()).isInstanceOf(Result.NoCheckpoint.class);
        FakeLogServer maliciousPeer = FakeLogServer.start(Files.createDirectory(temp.resolve("liar")), ORIGIN);
        try (maliciousPeer) {
            maliciousPeer.growTo(300);
            maliciousPeer.overrides.put(
                    "/" + Witness.originHash(ORIGIN) + "/checkpoint",
                    maliciousPeer.published().note().getBytes("UTF-8"));
            SplitViewDetector misledDetector =
                    new SplitViewDetector(us, new BoundedHttpClient(), maliciousPeer.address());
            assertThat(misledDetector.compare(ORIGIN, new TiledLogClient(new BoundedHttpClient(), toUs.address())))
                    .isInstanceOf(Result.Invalid.class);
        }
        assertThat(detector.compare(ORIGIN, new TiledLogClient(new BoundedHttpClient(), toUs.address())))
                .isInstanceOf(Result.NoCheckpoint.class);
        theirServer.close();
        assertThat(compare()).isInstanceOf(Result.Unreadable.class);
        assertThat(witnessedLog().splitViews()).isEmpty();
        assertThat(witnessedLog().inconsistencies()).isEmpty();
    }
}

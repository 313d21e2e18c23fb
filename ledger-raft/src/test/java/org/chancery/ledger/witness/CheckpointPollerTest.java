package org.chancery.ledger.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.LogSigningKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a witness that polls the log over HTTP instead of receiving requests. */
class CheckpointPollerTest {

    private static final String ORIGIN = "chancery.example/main";

    @TempDir
    private Path temp;

    private FakeLogServer log;
    private Witness witness;
    private CheckpointPoller poller;

    @BeforeEach
    void start() throws IOException {
        log = FakeLogServer.start(temp, ORIGIN);
        witness = Witness.open(temp.resolve("witness"), "w.example", List.of(log.key.verifierKey()), Clock.systemUTC());
        poller = new CheckpointPoller(new TiledLogClient(new BoundedHttpClient(), log.address()), witness);
    }

    @AfterEach
    void stop() {
        witness.close();
        log.close();
    }

    @Test
    void makesTheProofsFromTheTilesAtEverySize() {
        assertThat(poller.poll()).isEqualTo(new CheckpointPoller.Result.Cosigned(ORIGIN, 0));
        for (int size : new int[] {1, 2, 255, 256, 257, 511, 513, 1000}) {
            log.growTo(size);
            assertThat(poller.poll()).isEqualTo(new CheckpointPoller.Result.Cosigned(ORIGIN, size));
            assertThat(poller.poll()).isEqualTo(new CheckpointPoller.Result.Unchanged(ORIGIN, size));
        }
    }

    @Test
    void readsTheEntriesInBundles() {
        log.growTo(600);
        LogView view = new TiledLogClient(new BoundedHttpClient(), log.address()).viewAt(600);
        List<byte[]> read = new ArrayList<>();
        while (read.size() < 600) {
            read.addAll(view.entries(read.size(), 600));
        }
        assertThat(read).hasSize(600);
        assertThat(new String(read.get(599), StandardCharsets.UTF_8)).isEqualTo("{\"n\":599}");
        assertThat(view.entries(300, 302)).hasSize(2);
    }

    @Test
    void logThatShowsLessThanBeforeIsReported() {
        log.growTo(3);
        Checkpoint older = log.published();
        log.growTo(7);
        poller.poll();
        log.publish(older);
        assertThat(poller.poll()).isEqualTo(new CheckpointPoller.Result.RolledBack(ORIGIN, 3, 7));
    }

    @Test
    void anotherRootForTheSameSizeIsKeptAsProof() {
        log.growTo(7);
        poller.poll();
        log.publish(log.sign(new TreeHead(7, new Hash(new byte[32]))));
        assertThat(poller.poll())
                .isEqualTo(new CheckpointPoller.Result.Rejected(AddCheckpointResponse.Reason.SPLIT_VIEW));
        assertThat(witnessedLog().splitViews()).hasSize(1);
    }

    @Test
    void checkpointThatTheTilesDoNotLeadToIsKeptToo() {
        log.growTo(7);
        poller.poll();
        log.growTo(20);
        log.publish(log.sign(new TreeHead(20, new Hash(new byte[32]))));
        assertThat(poller.poll())
                .isEqualTo(new CheckpointPoller.Result.Rejected(AddCheckpointResponse.Reason.NOT_CONSISTENT));
        assertThat(witnessedLog().inconsistencies()).hasSize(1);
        assertThat(witnessedLog().splitViews()).isEmpty();
        log.growTo(20);
        assertThat(poller.poll()).isEqualTo(new CheckpointPoller.Result.Cosigned(ORIGIN, 20));
    }

    @Test
    void unsignedCheckpointIsIgnored() {
        log.growTo(7);
        poller.poll();
        LogSigningKeys attacker = LogSigningKeys.open(temp.resolve("thief.p12"), ORIGIN);
        log.publish(attacker.sign(
                new TreeHead(3, new Hash(new byte[32])), Clock.systemUTC().instant()));
        assertThat(poller.poll())
                .isEqualTo(new CheckpointPoller.Result.Rejected(AddCheckpointResponse.Reason.NOT_SIGNED));
    }

    @Test
    void missingTilesOrUnreachableLogAreRetried() {
        log.growTo(7);
        poller.poll();
        log.publish(log.sign(new TreeHead(9, new Hash(new byte[32]))));
        assertThat(poller.poll()).isInstanceOf(CheckpointPoller.Result.Unreadable.class);
        log.close();
        assertThat(poller.poll()).isInstanceOf(CheckpointPoller.Result.Unreadable.class);
    }

    private WitnessedLog witnessedLog() {
        return witness.logs().iterator().next();
    }
}

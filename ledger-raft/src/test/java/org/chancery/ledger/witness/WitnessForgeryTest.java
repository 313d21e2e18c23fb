package org.chancery.ledger.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.chancery.audit.witness.HttpModelSource;
import org.chancery.ledger.TiledLogResources;
import org.chancery.ledger.verify.MerkleHasher;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a witness against forged cosigning requests, log resources, peer checkpoints and models. */
class WitnessForgeryTest {

    private static final int LAST = 7;

    @TempDir
    private Path temp;

    private final long seed = TestSeed.get();
    private final Random random = new Random(seed);

    @Test
    void noForgedRequestIsCosigned() throws Exception {
        ForkableLogFixture log = ForkableLogFixture.create(temp, 40);
        try (Witness witness = Witness.open(
                temp.resolve("witness"), "court.example/witness", List.of(log.verifierKey()), Clock.systemUTC())) {
            AddCheckpointResponse first = witness.addCheckpoint(log.request(0, LAST));
            Optional<SignedNote> newest = witness.latestCheckpoint(ForkableLogFixture.ORIGIN);
            Map<String, byte[]> forged = new ForgedRequestGenerator(
                            log, LAST, ((AddCheckpointResponse.Cosigned) first).signature(), temp, seed)
                    .all();
            Map<String, Integer> responses = new TreeMap<>();
            forged.forEach((name, request) -> {
                AddCheckpointResponse response = witness.addCheckpoint(request);
                assertThat(response)
                        .as("seed " + seed + ": " + name)
                        .isNotInstanceOf(AddCheckpointResponse.Cosigned.class);
                responses.merge(
                        response instanceof AddCheckpointResponse.Rejected rejected
                                ? rejected.reason().name()
                                : "CONFLICT",
                        1,
                        Integer::sum);
            });
            System.out.println("WitnessForgeryTest: " + forged.size() + " requests, none cosigned: " + responses);
            assertThat(forged).hasSizeGreaterThan(500);
            assertThat(responses)
                    .containsOnlyKeys(
                            "CONFLICT",
                            "FORGED",
                            "MALFORMED",
                            "NOT_CONSISTENT",
                            "NOT_SIGNED",
                            "OLD_BEYOND_NEW",
                            "SPLIT_VIEW",
                            "UNKNOWN_LOG");
            assertThat(witness.latestCheckpoint(ForkableLogFixture.ORIGIN).map(SignedNote::render))
                    .isEqualTo(newest.map(SignedNote::render));
            for (int next : new int[] {LAST, LAST + 1, 2 * LAST, log.size()}) {
                int old = next == LAST + 1 ? LAST : next == 2 * LAST ? LAST + 1 : next == LAST ? LAST : 2 * LAST;
                assertThat(witness.addCheckpoint(log.request(old, next)))
                        .isInstanceOf(AddCheckpointResponse.Cosigned.class);
            }
        }
    }

    /** The checkpoint and tiles come from a server that can alter any bit. */
    @Test
    void followerDoesNotCosignForgedCheckpoints() throws Exception {
        try (FakeLogServer log = FakeLogServer.start(temp, "log.example")) {
            log.growTo(300);
            for (int i = 0; i < 150; i++) {
                try (Witness witness = Witness.open(
                        temp.resolve("witness " + i),
                        "court.example/witness",
                        List.of(log.key.verifierKey()),
                        Clock.systemUTC())) {
                    CheckpointPoller poller =
                            new CheckpointPoller(new TiledLogClient(new BoundedHttpClient(), log.address()), witness);
                    log.overrides.clear();
                    log.growTo(300 + i);
                    assertThat(poller.poll()).isEqualTo(new CheckpointPoller.Result.Cosigned("log.example", 300 + i));
                    Optional<String> newest =
                            witness.latestCheckpoint("log.example").map(SignedNote::render);
                    log.growTo(301 + i);
                    byte[] published = log.published().note().getBytes(StandardCharsets.UTF_8);
                    log.overrides.put("/checkpoint", flipBit(published));
                    poller.poll();
                    assertThat(witness.latestCheckpoint("log.example").map(SignedNote::render))
                            .as("seed " + seed + ": " + i)
                            .isEqualTo(newest);
                    assertThat(witness.logs().iterator().next().splitViews()).isEmpty();
                }
            }
        }
        System.out.println("WitnessForgeryTest: 150 checkpoints of a server, none cosigned");
    }

    /** Proofs are computed from tiles. An altered tile gives no valid proof, and no evidence against the log. */
    @Test
    void changedTilesMakeNoProof() throws Exception {
        try (FakeLogServer log = FakeLogServer.start(temp, "log.example");
                Witness witness = Witness.open(
                        temp.resolve("witness"),
                        "court.example/witness",
                        List.of(log.key.verifierKey()),
                        Clock.systemUTC())) {
            TiledLogResources files = new TiledLogResources(log.store(), log::published);
            log.growTo(300);
            new CheckpointPoller(new TiledLogClient(new BoundedHttpClient(), log.address()), witness).poll();
            Optional<String> newest = witness.latestCheckpoint("log.example").map(SignedNote::render);
            log.growTo(520);
            List<String> tiles = List.of("/tile/0/000", "/tile/0/001", "/tile/0/002.p/8", "/tile/1/000.p/2");
            for (int i = 0; i < 100; i++) {
                for (String tile : tiles) {
                    log.overrides.put(
                            tile, scramble(files.get(tile).orElseThrow().body()));
                }
                CheckpointPoller.Result result = new CheckpointPoller(
                                new TiledLogClient(new BoundedHttpClient(), log.address()), witness)
                        .poll();
                assertThat(result)
                        .as("seed " + seed + ": " + i)
                        .isNotInstanceOf(CheckpointPoller.Result.Cosigned.class);
                assertThat(witness.latestCheckpoint("log.example").map(SignedNote::render))
                        .isEqualTo(newest);
            }
            log.overrides.clear();
            assertThat(new CheckpointPoller(new TiledLogClient(new BoundedHttpClient(), log.address()), witness).poll())
                    .isEqualTo(new CheckpointPoller.Result.Cosigned("log.example", 520));
        }
        System.out.println("WitnessForgeryTest: 100 sets of tiles, none cosigned");
    }

    @Test
    void noForgedCheckpointOfAPeerAccusesTheLog() throws Exception {
        try (FakeLogServer log = FakeLogServer.start(temp, "log.example");
                FakeLogServer other = log.startSecondView(temp.resolve("other"), "other");
                FakeLogServer peer = FakeLogServer.start(Files.createDirectory(temp.resolve("peer")), "peer.example");
                Witness witness = Witness.open(
                        temp.resolve("witness"),
                        "court.example/witness",
                        List.of(log.key.verifierKey()),
                        Clock.systemUTC())) {
            log.growTo(20);
            other.growTo(20);
            TiledLogClient read = new TiledLogClient(new BoundedHttpClient(), log.address());
            new CheckpointPoller(read, witness).poll();
            String path = "/" + Witness.originHash("log.example") + "/checkpoint";
            SplitViewDetector comparison = new SplitViewDetector(witness, new BoundedHttpClient(), peer.address());
            byte[] genuine = log.published().note().getBytes(StandardCharsets.UTF_8);
            byte[] fork = other.published().note().getBytes(StandardCharsets.UTF_8);
            for (int i = 0; i < 150; i++) {
                peer.overrides.put(path, flipBit(i % 2 == 0 ? genuine : fork));
                assertThat(comparison.compare("log.example", read))
                        .as("seed " + seed + ": " + i)
                        .isInstanceOf(SplitViewDetector.Result.Invalid.class);
            }
            WitnessedLog stored = witness.logs().iterator().next();
            assertThat(stored.splitViews()).isEmpty();
            assertThat(stored.inconsistencies()).isEmpty();
            peer.overrides.put(path, fork);
            assertThat(comparison.compare("log.example", read)).isInstanceOf(SplitViewDetector.Result.Fork.class);
        }
        System.out.println("WitnessForgeryTest: 150 checkpoints of a peer, nobody accused");
    }

    @Test
    void alteredModelIsNeverUsed() throws Exception {
        byte[] model = "<decision id='fee'><rule when='capital &lt; 500000' then='0.02'/></decision>"
                .repeat(40)
                .getBytes(StandardCharsets.UTF_8);
        String hash = Base64.getUrlEncoder().withoutPadding().encodeToString(MerkleHasher.sha256(model));
        try (FakeLogServer log = FakeLogServer.start(temp, "log.example")) {
            for (int i = 0; i < 100; i++) {
                log.overrides.put("/models/" + hash, i % 2 == 0 ? flipBit(model) : scramble(model));
                HttpModelSource models = new HttpModelSource(new BoundedHttpClient(), log.address(), Clock.systemUTC());
                assertThat(models.findByHash(hash))
                        .as("seed " + seed + ": " + i)
                        .isEmpty();
            }
            log.overrides.put("/models/" + hash, model);
            assertThat(new HttpModelSource(new BoundedHttpClient(), log.address(), Clock.systemUTC()).findByHash(hash))
                    .contains(model);
        }
    }

    private byte[] flipBit(byte[] bytes) {
        byte[] flipped = bytes.clone();
        flipped[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
        return flipped;
    }

    /** Flips one bit in every 32 bytes, so that every hash changes. */
    private byte[] scramble(byte[] bytes) {
        byte[] scrambled = Arrays.copyOf(bytes, bytes.length);
        for (int at = 0; at < bytes.length; at += 32) {
            scrambled[at + random.nextInt(Math.min(32, bytes.length - at))] ^= (byte) (1 << random.nextInt(8));
        }
        return scrambled;
    }
}

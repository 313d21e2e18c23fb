package org.chancery.audit.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Base64;
import org.chancery.ledger.verify.MerkleHasher;
import org.chancery.ledger.witness.BoundedHttpClient;
import org.chancery.ledger.witness.FakeLogServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests fetching models over HTTP from an untrusted server. */
class HttpModelSourceTest {

    @TempDir
    private Path temp;

    private Instant now = Instant.parse("2026-11-24T01:02:03Z");
    private FakeLogServer log;
    private HttpModelSource models;

    @BeforeEach
    void start() throws IOException {
        log = FakeLogServer.start(temp, "log.example");
        Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
        models = new HttpModelSource(new BoundedHttpClient(), log.address(), clock);
    }

    @AfterEach
    void stop() {
        log.close();
    }

    private static String hash(byte[] text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(MerkleHasher.sha256(text));
    }

    private String serve(byte[] text, byte[] served) {
        log.overrides.put("/models/" + hash(text), served);
        return hash(text);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void fileMustMatchItsHash() {
        byte[] model = bytes("<definitions/>");
        assertThat(models.findByHash(serve(model, model)).orElseThrow()).isEqualTo(model);
        String other = serve(bytes("<good/>"), bytes("<evil/>"));
        assertThat(models.findByHash(other)).isEmpty();
        assertThat(models.missing().get(other)).contains("a different hash");
        byte[] longest = new byte[HttpModelSource.MAX_BYTES];
        assertThat(models.findByHash(serve(longest, longest))).isPresent();
        byte[] longer = new byte[HttpModelSource.MAX_BYTES + 1];
        assertThat(models.findByHash(serve(longer, longer))).isEmpty();
        assertThat(models.missing().get(hash(longer))).contains("more than");
    }

    @Test
    void invalidHashIsNotRequested() {
        for (String name : new String[] {"", "null", "../../keys/log.p12", "a/".repeat(21) + "b", "é".repeat(43)}) {
            assertThat(models.findByHash(name)).as(name).isEmpty();
        }
        assertThat(log.requestedPaths).isEmpty();
    }

    @Test
    void missingModelIsRetriedAfterAMinute() {
        byte[] model = bytes("later");
        assertThat(models.findByHash(hash(model))).isEmpty();
        assertThat(models.missing().get(hash(model))).contains("404");
        serve(model, model);
        now = now.plusSeconds(59);
        assertThat(models.findByHash(hash(model))).isEmpty();
        assertThat(log.requestedPaths).hasSize(1);
        now = now.plusSeconds(1);
        assertThat(models.findByHash(hash(model)).orElseThrow()).isEqualTo(model);
        assertThat(models.missing()).isEmpty();
    }

    @Test
    void unreachableServerIsNotRetriedForEachModel() {
        log.close();
        assertThat(models.findByHash(hash(bytes("a")))).isEmpty();
        assertThat(models.findByHash(hash(bytes("b")))).isEmpty();
        assertThat(models.missing())
                .hasSize(2)
                .allSatisfy((hash, why) -> assertThat(why).contains("does not respond"));
    }

    @Test
    void memoryIsBoundedForAnyNumberOfModels() {
        log.close();
        for (int i = 0; i < 1_500; i++) {
            models.findByHash(hash(bytes("model " + i)));
        }
        assertThat(models.missing()).hasSize(1_000).containsKey(hash(bytes("model 1499")));
    }
}

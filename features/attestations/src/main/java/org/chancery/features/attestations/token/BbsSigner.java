package org.chancery.features.attestations.token;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.json.JsonCodec;
import org.graalvm.polyglot.Context;
import org.graalvm.polyglot.Source;
import org.graalvm.polyglot.Value;

/**
 * Signs lists of messages with BBS (draft-irtf-cfrg-bbs-signatures, BLS12-381-SHA-256). It runs the library that the
 * wallet uses, in an embedded interpreter with no access to the host. One call runs at a time, and takes seconds.
 */
public final class BbsSigner {

    private static final Duration MAX_WAIT = Duration.ofSeconds(30);
    private static final int MAX_WAITING = 8;

    /** Shared by the process, because the library computes tables on first use. */
    private static final ReentrantLock LOCK = new ReentrantLock(true);

    private static Value library;

    private final String seed;
    private volatile String publicKey;

    /** @param seed 32 secret bytes, from which the key follows */
    public BbsSigner(byte[] seed) {
        this.seed = HexFormat.of().formatHex(seed);
    }

    /** Returns the public key as a JWK (draft-ietf-cose-bls-key-representations). */
    public Map<String, String> publicKey() {
        if (publicKey == null) {
            publicKey = call("publicKey", Map.of("seed", seed));
        }
        return Map.of("kty", "OKP", "crv", "BLS12381G2", "x", publicKey);
    }

    /** Returns whether {@link #publicKey} answers at once. Its first call can take a minute on a busy machine. */
    public boolean isReady() {
        return publicKey != null;
    }

    /**
     * Returns the signature in base64url.
     *
     * @param header signed as well, and shown in every proof
     * @throws EngineException.NotCurrent if too many callers are waiting
     */
    public String sign(String header, List<String> messages) {
        return call("sign", Map.of("seed", seed, "header", header, "messages", messages));
    }

    private static String call(String function, Map<String, Object> arguments) {
        try {
            if (LOCK.getQueueLength() >= MAX_WAITING || !LOCK.tryLock(MAX_WAIT.toSeconds(), TimeUnit.SECONDS)) {
                throw new EngineException.NotCurrent(null);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException.NotCurrent(e);
        }
        try {
            if (library == null) {
                library = load();
            }
            // The interpreter settles all promises before it returns.
            Value outcome = library.invokeMember("call", function, JsonCodec.write(arguments));
            if (!outcome.hasMember("result")) {
                throw new EngineException.Failed("BBS failed: " + outcome.getMember("error"), null);
            }
            return toBase64(outcome.getMember("result").asString());
        } finally {
            LOCK.unlock();
        }
    }

    private static String toBase64(String hex) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(HexFormat.of().parseHex(hex));
    }

    private static Value load() {
        Context context = Context.newBuilder("js")
                .option("engine.WarnInterpreterOnly", "false")
                .allowExperimentalOptions(true)
                .option("js.text-encoding", "true")
                .build();
        try {
            context.eval(Source.newBuilder("js", BbsSigner.class.getResource("bbs-signer.js"))
                    .build());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return context.getBindings("js").getMember("bbs");
    }
}

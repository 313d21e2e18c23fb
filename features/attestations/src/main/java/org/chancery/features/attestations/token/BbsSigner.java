package org.chancery.features.attestations.token;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.json.JsonCodec;

/**
 * Signs lists of messages with BBS (draft-irtf-cfrg-bbs-signatures, BLS12-381-SHA-256). It runs the library that the
 * wallet uses, in an embedded interpreter with no access to the host. One call runs at a time, and takes seconds.
 */
public final class BbsSigner {

    private static final Duration MAX_WAIT = Duration.ofSeconds(30);
    private static final int MAX_WAITING = 8;
    private static final String LIBRARIES = "features/attestations";

    /** Shared by the process, because the library computes tables on first use. */
    private static final ReentrantLock LOCK = new ReentrantLock(true);

    private static BinaryOperator<String> library;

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
            return toBase64(library.apply(function, JsonCodec.write(arguments)));
        } catch (IllegalArgumentException e) {
            throw new EngineException.Failed(e.getMessage(), e);
        } finally {
            LOCK.unlock();
        }
    }

    private static String toBase64(String hex) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(HexFormat.of().parseHex(hex));
    }

    @SuppressWarnings("unchecked")
    private static BinaryOperator<String> load() {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try {
            ClassLoader loader = interpreterLoader();
            thread.setContextClassLoader(loader); // GraalJS finds its language there
            return (BinaryOperator<String>) loader.loadClass(BbsSigner.class.getPackageName() + ".BbsScriptRunner")
                    .getConstructor()
                    .newInstance();
        } catch (IOException | URISyntaxException | ReflectiveOperationException | NoClassDefFoundError e) {
            throw new EngineException.Failed("GraalJS cannot be loaded from lib/" + LIBRARIES + ": " + e, e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** The distribution keeps GraalJS (62 MB) off the class path, so that nodes without this feature never open it. */
    private static ClassLoader interpreterLoader() throws IOException, URISyntaxException {
        ClassLoader own = BbsSigner.class.getClassLoader();
        if (own.getResource("org/graalvm/polyglot/Context.class") != null) {
            return own;
        }
        URL jar = BbsSigner.class.getProtectionDomain().getCodeSource().getLocation();
        List<URL> jars = new ArrayList<>(List.of(jar));
        try (Stream<Path> files = Files.list(Path.of(jar.toURI()).getParent().resolveSibling(LIBRARIES))) {
            for (Path file : files.toList()) {
                jars.add(file.toUri().toURL());
            }
        }
        return new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }
}

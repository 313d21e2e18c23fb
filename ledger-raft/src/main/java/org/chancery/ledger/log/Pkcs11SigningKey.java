package org.chancery.ledger.log;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.ProviderException;
import java.security.Security;
import java.security.Signature;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.util.Arrays;
import java.util.Optional;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.verify.SignatureAlgorithm;

/**
 * A P-256 key in a PKCS#11 token, which it never leaves if generated as non-exportable. After a failure the token is
 * reopened for the next signature. A rejected PIN is never retried, since tokens lock after a few attempts.
 * Thread-safe.
 */
public final class Pkcs11SigningKey implements NoteSigner {

    private final SigningConfig.Token config;
    private final String name;
    private final byte[] publicKey;
    private Optional<Session> session;
    private boolean pinRejected;

    private record Session(Provider provider, PrivateKey key, byte[] publicKey) {}

    private Pkcs11SigningKey(SigningConfig.Token config, String name, Session session) {
        this.config = config;
        this.name = name;
        this.publicKey = session.publicKey();
        this.session = Optional.of(session);
    }

    /**
     * Opens the key in the token.
     *
     * @param name the key's name
     * @throws LedgerException.Unavailable if the token is unavailable, rejects the PIN or has no such key; the message
     *     says which
     */
    public static Pkcs11SigningKey open(SigningConfig.Token config, String name) {
        try {
            return new Pkcs11SigningKey(config, name, load(config));
        } catch (IOException | GeneralSecurityException | ProviderException e) {
            throw unusable(config, e);
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public SignatureAlgorithm algorithm() {
        return SignatureAlgorithm.P256;
    }

    @Override
    public byte[] publicKey() {
        return publicKey.clone();
    }

    @Override
    public synchronized byte[] sign(byte[] message) {
        if (pinRejected) {
            throw unusable(config, new UnrecoverableKeyException());
        }
        try {
            if (session.isEmpty()) {
                session = Optional.of(reopen());
            }
            Session token = session.get();
            return KeyAlgorithmProvider.P256.sign(
                    Signature.getInstance(KeyAlgorithmProvider.P256.signatureName(), token.provider()),
                    token.key(),
                    message);
        } catch (IOException | GeneralSecurityException | ProviderException e) {
            session = Optional.empty();
            pinRejected = isPinRejected(e);
            throw unusable(config, e);
        }
    }

    private Session reopen() throws IOException, GeneralSecurityException {
        Session token = load(config);
        if (!Arrays.equals(token.publicKey(), publicKey)) {
            throw new IOException("its key '" + config.key() + "' has changed since startup");
        }
        return token;
    }

    private static Session load(SigningConfig.Token config) throws IOException, GeneralSecurityException {
        KeyStore store = logIn(config);
        Certificate certificate = store.getCertificate(config.key());
        if (certificate == null || !(store.getKey(config.key(), null) instanceof PrivateKey key)) {
            throw new IOException("it has no key with a certificate named '" + config.key() + "'");
        }
        byte[] publicKey = KeyAlgorithmProvider.P256.encodePublicKey(certificate.getPublicKey());
        if (!SignatureAlgorithm.P256.isKey(publicKey)) {
            throw new IOException("its key '" + config.key() + "' is not a P-256 key");
        }
        return new Session(store.getProvider(), key, publicKey);
    }

    /** Opens the token's keystore with the user PIN. */
    static KeyStore logIn(SigningConfig.Token config) throws IOException, GeneralSecurityException {
        if (!Files.isReadable(config.library())) {
            throw new IOException("there is no library " + config.library());
        }
        char[] pin = readPin(config);
        try {
            Provider provider = Security.getProvider("SunPKCS11")
                    .configure("--name=chancery-" + config.slot() + "\nlibrary=" + config.library() + "\nslot="
                            + config.slot() + "\n");
            KeyStore store = KeyStore.getInstance("PKCS11", provider);
            store.load(null, pin);
            return store;
        } finally {
            Arrays.fill(pin, '\0');
        }
    }

    private static char[] readPin(SigningConfig.Token config) throws IOException {
        return new String(OwnerOnlyFile.read(config.pinFile()), StandardCharsets.UTF_8)
                .lines()
                .findFirst()
                .orElse("")
                .toCharArray();
    }

    private static boolean isPinRejected(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnrecoverableKeyException) {
                return true;
            }
        }
        return false;
    }

    private static LedgerException.Unavailable unusable(SigningConfig.Token config, Exception e) {
        String reason = isPinRejected(e)
                ? "it rejects the PIN in " + config.pinFile()
                        + ", which is not tried again, so that the token does not lock. Correct the file"
                : rootCauseMessage(e) + ". Check that it is plugged in and configured";
        return new LedgerException.Unavailable(
                "The token in slot " + config.slot() + " cannot sign: " + reason
                        + ", then restart the node if it does not recover. Nothing is lost: entries are"
                        + " stored, and checkpoints are delayed.",
                e);
    }

    /** Returns the root cause's message: the token's error code, documented by its vendor. */
    static String rootCauseMessage(Throwable e) {
        Throwable innermost = e;
        while (innermost.getCause() != null) {
            innermost = innermost.getCause();
        }
        return innermost.getMessage() == null ? innermost.toString() : innermost.getMessage();
    }
}

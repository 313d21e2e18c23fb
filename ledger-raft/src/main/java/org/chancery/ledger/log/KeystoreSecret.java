package org.chancery.ledger.log;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.ProviderException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.engines.AESWrapPadEngine;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.HKDFParameters;
import org.bouncycastle.crypto.params.KeyParameter;
import org.chancery.ledger.FileErrorMessages;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SigningConfig;

/**
 * The secret that unlocks a node's keystores. Each PKCS#12 file has a random password in {@code <file>.password}. In a
 * directory to which a secret {@linkplain #applyTo applies}, that password is wrapped (AES-KWP, RFC 5649) under a key
 * derived from the secret (HKDF-SHA256). Elsewhere, as in the demo, it is stored in clear.
 *
 * <p>Cluster nodes send each other log key files, so they need the same secret. Thread-safe.
 */
public final class KeystoreSecret {

    private static final int KEY_BYTES = 32;
    private static final int MIN_LENGTH = 32;
    private static final String WRAPPED = "aes-kwp:";
    private static final byte[] HKDF_INFO = "chancery keystore passwords v1".getBytes(StandardCharsets.US_ASCII);

    /** By directory, so that no code that creates a key file there can leave it unprotected. */
    private static final Map<Path, KeystoreSecret> APPLIED = new ConcurrentHashMap<>();

    private final byte[] key = new byte[KEY_BYTES];

    private KeystoreSecret(String secret) {
        HKDFBytesGenerator hkdf = new HKDFBytesGenerator(new SHA256Digest());
        hkdf.init(new HKDFParameters(secret.getBytes(StandardCharsets.UTF_8), null, HKDF_INFO));
        hkdf.generateBytes(key, 0, key.length);
    }

    /**
     * @param secret random text, not a passphrase: it is not stretched
     * @throws LedgerException.Unavailable if it is too short
     */
    public static KeystoreSecret of(String secret) {
        if (secret.strip().length() < MIN_LENGTH) {
            throw unusable("it must have at least " + MIN_LENGTH + " random characters", null);
        }
        return new KeystoreSecret(secret.strip());
    }

    /**
     * Reads the secret for a data directory.
     *
     * @throws LedgerException.Unavailable if the file is unreadable, readable by all users, or inside that directory
     */
    public static KeystoreSecret read(Path file, Path data) {
        try {
            if (Files.exists(data) && file.toRealPath().startsWith(data.toRealPath())) {
                throw unusable(file + " is inside the data directory; move it elsewhere", null);
            }
            // Group access is allowed, because container platforms mount secrets that way.
            if (OwnerOnlyFile.isPosix(file)
                    && Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)) {
                throw unusable("all users can read " + file + "; restrict it (chmod 600)", null);
            }
            return of(Files.readString(file));
        } catch (IOException e) {
            throw unusable(FileErrorMessages.describe(e), e);
        }
    }

    /**
     * Derives the secret from an AES key that never leaves a PKCS#11 token, by encrypting two fixed blocks. This is the
     * derivation of {@code CKM_AES_ECB_ENCRYPT_DATA}, which the JDK does not offer.
     *
     * @throws LedgerException.Unavailable if the token is unavailable, rejects the PIN or has no such key
     */
    public static KeystoreSecret derive(SigningConfig.Token token) {
        try {
            KeyStore store = Pkcs11SigningKey.logIn(token);
            if (!(store.getKey(token.key(), null) instanceof SecretKey tokenKey)) {
                throw unusable("the token has no AES key named '" + token.key() + "'", null);
            }
            Cipher aes = Cipher.getInstance("AES/ECB/NoPadding", store.getProvider());
            aes.init(Cipher.ENCRYPT_MODE, tokenKey);
            return of(Base64.getEncoder().encodeToString(aes.doFinal(Arrays.copyOf(HKDF_INFO, KEY_BYTES))));
        } catch (IOException | GeneralSecurityException | ProviderException e) {
            throw unusable(
                    "the token in slot " + token.slot() + " failed (" + Pkcs11SigningKey.rootCauseMessage(e) + ")", e);
        }
    }

    /**
     * Writes a new secret to an owner-only file.
     *
     * @throws java.nio.file.FileAlreadyExistsException if the file exists; it is never replaced
     */
    public static KeystoreSecret generate(Path file) throws IOException {
        byte[] random = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(random);
        String secret = Base64.getEncoder().encodeToString(random);
        OwnerOnlyFile.create(file, secret + "\n");
        return of(secret);
    }

    /** Makes this process use the secret for all keystores below the directory. Call before any is opened. */
    public void applyTo(Path directory) {
        APPLIED.put(directory.toAbsolutePath().normalize(), this);
    }

    /** Finds the secret that applies to a file or directory. */
    public static Optional<KeystoreSecret> find(Path path) {
        return Stream.iterate(path.toAbsolutePath().normalize(), Objects::nonNull, Path::getParent)
                .map(APPLIED::get)
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** Returns the content for a keystore's password file. */
    public static byte[] wrapPassword(Path keystore, String password) {
        byte[] plain = password.getBytes(StandardCharsets.US_ASCII);
        return find(keystore)
                .map(secret -> secret.cipher(true).wrap(plain, 0, plain.length))
                .map(wrapped ->
                        (WRAPPED + Base64.getEncoder().encodeToString(wrapped)).getBytes(StandardCharsets.US_ASCII))
                .orElse(plain);
    }

    /**
     * Returns a keystore's password, given the content of its password file.
     *
     * @throws IOException if the file was not written with the secret that applies now
     */
    public static char[] unwrapPassword(Path keystore, byte[] content) throws IOException {
        String text = new String(content, StandardCharsets.US_ASCII).strip();
        Optional<KeystoreSecret> secret = find(keystore);
        if (secret.isPresent() != text.startsWith(WRAPPED)) {
            throw new IOException(
                    secret.isPresent()
                            ? "it was created without a keystore secret, but one is set; unset it, or use a new data directory"
                            : "it needs its keystore secret; set CHANCERY_KEYSTORE_SECRETFILE");
        }
        if (secret.isEmpty()) {
            return text.toCharArray();
        }
        try {
            byte[] wrapped = Base64.getDecoder().decode(text.substring(WRAPPED.length()));
            return new String(secret.get().cipher(false).unwrap(wrapped, 0, wrapped.length), StandardCharsets.US_ASCII)
                    .toCharArray();
        } catch (InvalidCipherTextException | IllegalArgumentException e) {
            throw new IOException(
                    "the keystore secret does not unlock it; set the secret with which it was created", e);
        }
    }

    private AESWrapPadEngine cipher(boolean forWrapping) {
        AESWrapPadEngine cipher = new AESWrapPadEngine();
        cipher.init(forWrapping, new KeyParameter(key));
        return cipher;
    }

    private static LedgerException unusable(String reason, Exception cause) {
        return new LedgerException.Unavailable(
                "The keystore secret cannot be used: " + reason + ". Nothing was changed", cause);
    }
}

package org.chancery.ledger.log;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.chancery.ledger.FileErrorMessages;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.verify.SignatureAlgorithm;

/**
 * A named, file-based key that signs notes; Ed25519 by default.
 *
 * <p>The key is stored in a PKCS#12 file, and its password in {@code <file>.password}. Both are rejected unless they
 * are owner-only. A {@link KeystoreSecret} protects the password. Thread-safe.
 */
public final class FileSigningKey implements NoteSigner {

    private static final SecureRandom RANDOM = new SecureRandom();

    private final KeyAlgorithmProvider provider;
    private final KeyStore store;
    private final KeyAlgorithmProvider.Signer signer;
    private final String name;
    private final byte[] publicKey;
    private final char[] password;

    private FileSigningKey(KeyAlgorithmProvider provider, KeyStore store, String entry, char[] password, String name)
            throws GeneralSecurityException, IOException {
        Certificate certificate = store.getCertificate(entry);
        if (!(certificate instanceof X509Certificate x509)
                || !x509.getSubjectX500Principal().equals(subject(name))) {
            throw new IOException("it is not the key of " + name);
        }
        this.provider = provider;
        this.store = store;
        this.password = password;
        this.signer = provider.signer((PrivateKey) store.getKey(entry, password));
        this.name = name;
        this.publicKey = provider.encodePublicKey(certificate.getPublicKey());
        if (!provider.algorithm().isKey(publicKey)) {
            throw new IOException("its algorithm is not " + provider.algorithm().label());
        }
    }

    /**
     * Loads the key from the file, creating it if missing.
     *
     * @param role the key's purpose in one word; used as the key store alias
     * @param name the key's name
     * @throws LedgerException.Unavailable if the file is unreadable, holds a key with another role or name, or is
     *     readable by others
     */
    public static FileSigningKey open(Path file, String role, String name) {
        return open(file, role, name, SignatureAlgorithm.ED25519);
    }

    /** As {@link #open(Path, String, String)}, for a key of this algorithm. */
    public static FileSigningKey open(Path file, String role, String name, SignatureAlgorithm algorithm) {
        KeyAlgorithmProvider provider = KeyAlgorithmProvider.of(algorithm);
        try {
            Path passwordFile = passwordFile(file);
            if (!Files.exists(file)) {
                create(provider, role, name).writeTo(file);
            }
            char[] password = KeystoreSecret.unwrapPassword(file, OwnerOnlyFile.read(passwordFile));
            KeyStore store = provider.newKeyStore();
            store.load(new ByteArrayInputStream(OwnerOnlyFile.read(file)), password);
            return new FileSigningKey(provider, store, role, password, name);
        } catch (IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new LedgerException.Unavailable(
                    "The " + role + " key in " + file + " cannot be used: " + FileErrorMessages.describe(e), e);
        }
    }

    /**
     * Copies the key to another file, with the same password protection.
     *
     * @throws LedgerException.Unavailable if the files cannot be written or a key already exists
     */
    public void copyTo(Path file) {
        try {
            if (Files.exists(file)) {
                throw new IOException("a key already exists");
            }
            writeTo(file);
        } catch (IOException | GeneralSecurityException e) {
            throw new LedgerException.Unavailable(
                    "The key of " + name + " cannot be copied to " + file + ": " + e.getMessage(), e);
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public SignatureAlgorithm algorithm() {
        return provider.algorithm();
    }

    @Override
    public byte[] publicKey() {
        return publicKey.clone();
    }

    @Override
    public byte[] sign(byte[] message) {
        try {
            return signer.sign(message);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot sign with a loaded key", e);
        }
    }

    private static FileSigningKey create(KeyAlgorithmProvider provider, String role, String name)
            throws GeneralSecurityException, IOException, OperatorCreationException {
        KeyPair pair = provider.generateKeyPair();
        byte[] secret = new byte[24];
        RANDOM.nextBytes(secret);
        char[] password = Base64.getUrlEncoder().encodeToString(secret).toCharArray();
        KeyStore store = provider.newKeyStore();
        store.load(null, null);
        store.setKeyEntry(role, pair.getPrivate(), password, new Certificate[] {certificate(provider, name, pair)});
        return new FileSigningKey(provider, store, role, password, name);
    }

    /**
     * Creates the certificate that PKCS#12 requires. It holds only the key's name and never expires (RFC 5280
     * §4.1.2.5).
     */
    private static X509Certificate certificate(KeyAlgorithmProvider provider, String name, KeyPair pair)
            throws GeneralSecurityException, OperatorCreationException {
        X500Principal subject = subject(name);
        JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                subject,
                BigInteger.ONE,
                Date.from(Instant.EPOCH),
                Date.from(Instant.parse("9999-12-31T23:59:59Z")),
                subject,
                pair.getPublic());
        return provider.selfSign(builder, pair);
    }

    private static X500Principal subject(String name) {
        try {
            return new X500Principal(
                    new X500NameBuilder().addRDN(BCStyle.CN, name).build().getEncoded());
        } catch (IOException e) {
            throw new IllegalArgumentException("invalid key name: " + name, e);
        }
    }

    /** Writes the password first, because a key without its password would be lost. */
    private void writeTo(Path file) throws IOException, GeneralSecurityException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store.store(bytes, password);
        OwnerOnlyFile.write(passwordFile(file), KeystoreSecret.wrapPassword(file, new String(password)));
        OwnerOnlyFile.write(file, bytes.toByteArray());
    }

    /** Returns the file that holds a key file's password. */
    public static Path passwordFile(Path file) {
        return file.resolveSibling(file.getFileName() + ".password");
    }
}

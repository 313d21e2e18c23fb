package org.chancery.ledger.raft.membership;

import static org.chancery.ledger.log.FileSigningKey.passwordFile;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Base64;
import java.util.Date;
import java.util.UUID;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.hpke.HPKE;
import org.bouncycastle.crypto.hpke.HPKEContextWithEncapsulation;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.PublicKeyFactory;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.chancery.ledger.FileErrorMessages;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.MemberSignature;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.log.KeystoreSecret;
import org.chancery.ledger.proof.Es256;
import org.chancery.ledger.raft.storage.DataFiles;

/**
 * A member's P-256 key pair. It authenticates the member to its peers ({@code MemberTls}) and wraps group keys for it:
 * HPKE (RFC 9180) in base mode, DHKEM(P-256, HKDF-SHA256), HKDF-SHA256, AES-256-GCM.
 *
 * <p>The key is stored in a PKCS#12 file and its password in {@code <file>.password}, both owner-only. A
 * {@link KeystoreSecret} protects the password.
 */
public final class MemberKey {

    private static final String ALIAS = "member";
    private static final int CERTIFICATE_DAYS = 36_500;

    private final AsymmetricCipherKeyPair pair;
    private final PrivateKey secret;
    private final KeyStore store;
    private final char[] password;
    private final String rosterKey;

    private MemberKey(AsymmetricCipherKeyPair pair, PrivateKey secret, KeyStore store, char[] password) {
        this.pair = pair;
        this.secret = secret;
        this.store = store;
        this.password = password;
        rosterKey = rosterKey(certificate());
    }

    /** Reads the key, or creates it. */
    public static MemberKey loadOrCreate(Path file, String member) {
        Path passwordFile = passwordFile(file);
        try {
            if (DataFiles.read(file).isEmpty()) {
                String password = UUID.randomUUID() + "-" + UUID.randomUUID();
                // The password first: a key whose password is missing would be lost.
                DataFiles.writeDurably(passwordFile, KeystoreSecret.wrapPassword(file, password));
                DataFiles.writeDurably(file, create(member, password.toCharArray()));
            }
            byte[] password = DataFiles.read(passwordFile)
                    .orElseThrow(() -> new IOException("its password " + passwordFile + " is missing"));
            return read(DataFiles.read(file).orElseThrow(), KeystoreSecret.unwrapPassword(file, password));
        } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
            throw new LedgerException.Unavailable(
                    "Member key " + file + " cannot be used: " + FileErrorMessages.describe(e), e);
        }
    }

    /** Replaces a lost or compromised key. The member can no longer unwrap anything wrapped for the old one. */
    public static MemberKey replace(Path file, String member) {
        try {
            Files.deleteIfExists(file); // first: after a crash the member has no key and gets a new one
        } catch (IOException e) {
            throw new LedgerException.Unavailable("Member key " + file + " cannot be replaced: " + e, e);
        }
        return loadOrCreate(file, member);
    }

    /** Copies a key over another. Can be repeated if interrupted. */
    public static void copy(Path from, Path to) throws IOException {
        // Password first: it invalidates the old key, and the new one is still at its source.
        DataFiles.writeDurably(passwordFile(to), Files.readAllBytes(passwordFile(from)));
        DataFiles.writeDurably(to, Files.readAllBytes(from));
    }

    /** Deletes a key file and its password file. */
    public static void delete(Path file) throws IOException {
        Files.deleteIfExists(file);
        Files.deleteIfExists(passwordFile(file));
    }

    /** Encrypts for this member: the encapsulated key followed by the ciphertext. */
    public static byte[] wrap(byte[] publicKey, byte[] info, byte[] secret) {
        return seal(hpke().setupBaseS(hpke().deserializePublicKey(publicKey), info), secret);
    }

    /**
     * The same for a random secret, with an ephemeral key that is derived from it (RFC 9180 §7.1.3). Whoever knows the secret
     * can therefore check what another member has received.
     */
    public static byte[] wrapRepeatably(byte[] publicKey, byte[] info, byte[] secret) {
        byte[] seed = ByteBuffer.allocate(secret.length + publicKey.length + info.length)
                .put(secret)
                .put(publicKey)
                .put(info)
                .array();
        return seal(
                hpke().setupBaseS(hpke().deserializePublicKey(publicKey), info, hpke().deriveKeyPair(seed)), secret);
    }

    private static byte[] seal(HPKEContextWithEncapsulation context, byte[] secret) {
        try {
            byte[] ciphertext = context.seal(new byte[0], secret);
            byte[] encapsulation = context.getEncapsulation();
            byte[] wrapped = Arrays.copyOf(encapsulation, encapsulation.length + ciphertext.length);
            System.arraycopy(ciphertext, 0, wrapped, encapsulation.length, ciphertext.length);
            return wrapped;
        } catch (InvalidCipherTextException e) {
            throw new IllegalStateException("HPKE encryption failed", e);
        }
    }

    /** @throws LedgerException.Unreadable if it was not wrapped for this member and this purpose */
    public byte[] unwrap(byte[] wrapped, byte[] info) {
        int split = hpke().getEncSize();
        try {
            if (wrapped.length <= split) {
                throw new LedgerException.Unreadable("A wrapped key is too short", null);
            }
            return hpke().setupBaseR(Arrays.copyOf(wrapped, split), pair, info)
                    .open(new byte[0], Arrays.copyOfRange(wrapped, split, wrapped.length));
        } catch (InvalidCipherTextException | IllegalArgumentException e) {
            throw new LedgerException.Unreadable("A group key is not wrapped for this member", e);
        }
    }

    /** Uncompressed point, RFC 9180 §7.1.1. */
    public byte[] publicKey() {
        return hpke().serializePublicKey(pair.getPublic());
    }

    /** Returns another member's public key from its certificate, as an uncompressed point. */
    public static byte[] publicKey(X509Certificate member) {
        try {
            return hpke().serializePublicKey(PublicKeyFactory.createKey(
                    SubjectPublicKeyInfo.getInstance(member.getPublicKey().getEncoded())));
        } catch (IOException | RuntimeException e) {
            throw new LedgerException.Unreadable("A member's certificate has no P-256 key", e);
        }
    }

    /** Signs the text (ECDSA with SHA-256, DER in Base64); verifiable with the certificate. */
    String sign(byte[] text) {
        return Base64.getEncoder().encodeToString(sign("SHA256withECDSA", text));
    }

    /** Signs as the node of an organisation. */
    public MemberSignature sign(String node, MemberSignature.Claims claims) {
        return MemberSignature.create(node, claims, text -> Es256.sign(pair.getPrivate(), rosterKey, text));
    }

    /** Returns a member's public key as a {@link MemberRoster} lists it. */
    public static String rosterKey(X509Certificate member) {
        return Base64.getEncoder().encodeToString(member.getPublicKey().getEncoded());
    }

    private byte[] sign(String algorithm, byte[] text) {
        try {
            Signature signer = Signature.getInstance(algorithm);
            signer.initSign(secret);
            signer.update(text);
            return signer.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a loaded key store cannot be used", e);
        }
    }

    /** Returns the key's name in the ledger: the first 16 hex digits of its SHA-256. */
    public String name() {
        return Sha256.hex(publicKey()).substring(0, 16);
    }

    /** Returns a certificate's SHA-256, in hex. */
    public static String fingerprint(X509Certificate certificate) {
        return Sha256.hex(encode(certificate));
    }

    static byte[] encode(X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot encode a parsed certificate", e);
        }
    }

    /** Returns the certificate that identifies this member to its peers. */
    public X509Certificate certificate() {
        try {
            return (X509Certificate) store.getCertificate(ALIAS);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a loaded key store cannot be read", e);
        }
    }

    /** Returns a TLS key manager that presents this key. */
    public KeyManager keyManager() {
        try {
            KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(store, password);
            return factory.getKeyManagers()[0];
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a loaded key store cannot be read", e);
        }
    }

    private static HPKE hpke() {
        return new HPKE(HPKE.mode_base, HPKE.kem_P256_SHA256, HPKE.kdf_HKDF_SHA256, HPKE.aead_AES_GCM256);
    }

    private static byte[] create(String member, char[] password)
            throws GeneralSecurityException, OperatorCreationException, IOException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        KeyPair generated = generator.generateKeyPair();
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, password);
        keys.setKeyEntry(
                ALIAS, generated.getPrivate(), password, new X509Certificate[] {selfSigned(generated, member)});
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        keys.store(out, password);
        return out.toByteArray();
    }

    private static X509Certificate selfSigned(KeyPair keys, String member)
            throws OperatorCreationException, GeneralSecurityException {
        X500Principal name = new X500Principal("CN=" + member);
        Instant now = Instant.now();
        JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                name,
                new BigInteger(64, new SecureRandom()),
                Date.from(now),
                Date.from(now.plus(CERTIFICATE_DAYS, ChronoUnit.DAYS)),
                name,
                keys.getPublic());
        return new JcaX509CertificateConverter()
                .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())));
    }

    private static MemberKey read(byte[] file, char[] password) throws GeneralSecurityException, IOException {
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(new ByteArrayInputStream(file), password);
        PrivateKey secret = (ECPrivateKey) keys.getKey(ALIAS, password);
        AsymmetricKeyParameter publicKey = PublicKeyFactory.createKey(SubjectPublicKeyInfo.getInstance(
                keys.getCertificate(ALIAS).getPublicKey().getEncoded()));
        return new MemberKey(
                new AsymmetricCipherKeyPair(publicKey, PrivateKeyFactory.createKey(secret.getEncoded())),
                secret,
                keys,
                password);
    }
}

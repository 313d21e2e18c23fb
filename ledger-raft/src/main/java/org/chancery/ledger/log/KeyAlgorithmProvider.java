package org.chancery.ledger.log;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Security;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.util.Arrays;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.Properties;
import org.chancery.ledger.verify.DerSignature;
import org.chancery.ledger.verify.SignatureAlgorithm;

/**
 * Generates, stores and uses the keys of one algorithm, through the JDK or, for SM2, Bouncy Castle. Their key stores
 * cannot hold each other's keys.
 */
enum KeyAlgorithmProvider {
    ED25519(SignatureAlgorithm.ED25519, "Ed25519", "Ed25519", "SunEC"),
    P256(SignatureAlgorithm.P256, "EC", "SHA256withECDSA", "SunEC"),
    SM2(SignatureAlgorithm.SM2, "EC", "SM3withSM2", "");

    private static final int ED25519_BYTES = 32;
    private static final int POINT_BYTES = 65;

    private final SignatureAlgorithm algorithm;
    private final String keyAlgorithm;
    private final String signature;
    private final String provider;

    KeyAlgorithmProvider(SignatureAlgorithm algorithm, String keyAlgorithm, String signature, String provider) {
        this.algorithm = algorithm;
        this.keyAlgorithm = keyAlgorithm;
        this.signature = signature;
        this.provider = provider;
    }

    private static final class BouncyCastle {
        private static final Provider INSTANCE = new BouncyCastleProvider();

        static {
            // Match the JDK. The default 600,000 rounds take seconds and add nothing to a random password.
            System.getProperties().putIfAbsent(Properties.PKCS12_STORE_IT_COUNT, "10000");
        }
    }

    static KeyAlgorithmProvider of(SignatureAlgorithm algorithm) {
        return switch (algorithm) {
            case ED25519 -> ED25519;
            case P256 -> P256;
            case SM2 -> SM2;
        };
    }

    SignatureAlgorithm algorithm() {
        return algorithm;
    }

    /** The provider's name for the signature algorithm. */
    String signatureName() {
        return signature;
    }

    private Provider provider() {
        return provider.isEmpty() ? BouncyCastle.INSTANCE : Security.getProvider(provider);
    }

    /** Builds a self-signed certificate for the key pair. */
    X509Certificate selfSign(JcaX509v3CertificateBuilder builder, KeyPair pair)
            throws GeneralSecurityException, OperatorCreationException {
        X509CertificateHolder signed = builder.build(
                new JcaContentSignerBuilder(signature).setProvider(provider()).build(pair.getPrivate()));
        JcaX509CertificateConverter converter = new JcaX509CertificateConverter();
        // the JDK's own reader does not know the curve of SM2
        return (this == SM2 ? converter.setProvider(BouncyCastle.INSTANCE) : converter).getCertificate(signed);
    }

    /** An empty key store, not loaded yet. */
    KeyStore newKeyStore() throws GeneralSecurityException {
        return this == SM2
                ? KeyStore.getInstance("PKCS12-AES256-AES128", BouncyCastle.INSTANCE)
                : KeyStore.getInstance("PKCS12");
    }

    KeyPair generateKeyPair() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(keyAlgorithm, provider());
        if (this != ED25519) {
            generator.initialize(new ECGenParameterSpec(this == SM2 ? "sm2p256v1" : "secp256r1"));
        }
        return generator.generateKeyPair();
    }

    /** Encodes the public key in the algorithm's format. */
    byte[] encodePublicKey(PublicKey key) {
        byte[] spki = key.getEncoded();
        return switch (this) {
            // RFC 8410 §4, and RFC 5480 §2.2: the key is the end of the SubjectPublicKeyInfo
            case ED25519 -> Arrays.copyOfRange(spki, Math.max(0, spki.length - ED25519_BYTES), spki.length);
            case P256 -> spki;
            case SM2 -> Arrays.copyOfRange(spki, Math.max(0, spki.length - POINT_BYTES), spki.length);
        };
    }

    /** Signs messages with one key. Thread-safe. */
    @FunctionalInterface
    interface Signer {

        byte[] sign(byte[] message) throws GeneralSecurityException;
    }

    Signer signer(PrivateKey key) {
        if (key instanceof EdECPrivateKey edwards && this == ED25519) {
            // the same bytes as the JDK's (RFC 8032 §5.1.6) in a fraction of the time
            var expanded = new Ed25519PrivateKeyParameters(edwards.getBytes().orElseThrow());
            return message -> {
                byte[] signed = new byte[Ed25519.SIGNATURE_SIZE];
                expanded.sign(Ed25519.Algorithm.Ed25519, null, message, 0, message.length, signed, 0);
                return signed;
            };
        }
        return message -> sign(Signature.getInstance(signature, provider()), key, message);
    }

    /** Signs with any provider's signer and returns the algorithm's canonical form. */
    byte[] sign(Signature signer, PrivateKey key, byte[] message) throws GeneralSecurityException {
        signer.initSign(key);
        signer.update(message);
        byte[] signed = signer.sign();
        return this == P256
                ? DerSignature.parse(signed)
                        .orElseThrow(() -> new GeneralSecurityException("not an ECDSA signature"))
                        .lowS()
                        .der()
                : signed;
    }
}

package org.chancery.ledger.verify;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.HexFormat;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.ledger.Sha256;

/** Verifies RFC 8032 Ed25519 signatures by the rules of the JDK. Thread-safe. */
final class Ed25519Verifier {

    static final int KEY_LENGTH = 32;
    static final int SIGNATURE_LENGTH = 64;

    /** SubjectPublicKeyInfo before the 32 bytes of the key, RFC 8410 §4. */
    private static final byte[] SPKI_PREFIX = HexFormat.of().parseHex("302a300506032b6570032100");

    private static final int MAX_REMEMBERED = 1_024;

    /**
     * Hashes of the signatures that were found valid, each with its key and message. The receipts of a case share their
     * checkpoints, and hashing is a hundred times faster than verifying.
     */
    private static final Set<String> VALID = ConcurrentHashMap.newKeySet();

    private static final Ed25519Accelerator ACCELERATOR = findAccelerator();

    private Ed25519Verifier() {}

    private static Ed25519Accelerator findAccelerator() {
        Ed25519Accelerator none = (publicKey, message, signature) -> false;
        try {
            return ServiceLoader.load(Ed25519Accelerator.class, Ed25519Verifier.class.getClassLoader())
                    .findFirst()
                    .orElse(none);
        } catch (ServiceConfigurationError libraryMissing) {
            return none;
        }
    }

    static boolean verify(byte[] publicKey, byte[] message, byte[] signature) {
        if (publicKey.length != KEY_LENGTH || signature.length != SIGNATURE_LENGTH) {
            return false; // older JDKs accept a trailing zero byte
        }
        // The fixed lengths make the concatenation unambiguous.
        String hash = Sha256.hex(ByteBuffer.allocate(KEY_LENGTH + SIGNATURE_LENGTH + message.length)
                .put(publicKey)
                .put(signature)
                .put(message)
                .array());
        if (VALID.contains(hash)) {
            return true;
        }
        if (!ACCELERATOR.confirms(publicKey, message, signature) && !verifyWithJdk(publicKey, message, signature)) {
            return false;
        }
        if (VALID.size() >= MAX_REMEMBERED) {
            VALID.clear();
        }
        VALID.add(hash);
        return true;
    }

    private static boolean verifyWithJdk(byte[] publicKey, byte[] message, byte[] signature) {
        try {
            byte[] encoded = HexFormat.of()
                    .parseHex(HexFormat.of().formatHex(SPKI_PREFIX)
                            + HexFormat.of().formatHex(publicKey));
            PublicKey key = KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(encoded));
            Signature verifier = Signature.getInstance("Ed25519");
            verifier.initVerify(key);
            verifier.update(message);
            return verifier.verify(signature);
        } catch (GeneralSecurityException e) {
            return false; // not a point of the curve, or not a signature at all
        }
    }
}

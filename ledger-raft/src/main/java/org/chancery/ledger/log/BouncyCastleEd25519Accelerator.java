package org.chancery.ledger.log;

import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.chancery.ledger.verify.Ed25519Accelerator;

/**
 * Confirms signatures with Bouncy Castle. It checks the cofactored equation of RFC 8032 §5.1.7, and so accepts more than
 * the JDK. The two agree if the key and R have prime order; every other case is left to the JDK.
 */
public final class BouncyCastleEd25519Accelerator implements Ed25519Accelerator {

    private static final int MAX_CACHED_KEYS = 64;

    /** Validating a key costs about as much as verifying a signature, and a few witnesses make most signatures. */
    private final Map<String, Ed25519.PublicPoint> validKeys = new ConcurrentHashMap<>();

    /** Fails if Bouncy Castle is not on the class path, so that the JDK is used instead. */
    public BouncyCastleEd25519Accelerator() {
        Ed25519.precompute();
    }

    @Override
    public boolean confirms(byte[] publicKey, byte[] message, byte[] signature) {
        if (validKeys.size() >= MAX_CACHED_KEYS) {
            validKeys.clear();
        }
        Ed25519.PublicPoint point = validKeys.computeIfAbsent(
                HexFormat.of().formatHex(publicKey), hex -> Ed25519.validatePublicKeyFullExport(publicKey, 0));
        return point != null
                && Ed25519.validatePublicKeyFull(signature, 0) // R is encoded like a key
                && Ed25519.verify(signature, 0, point, message, 0, message.length);
    }
}

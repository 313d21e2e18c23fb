package org.chancery.ledger.verify;

/**
 * Recognises valid Ed25519 signatures faster than the JDK. It is found with {@link java.util.ServiceLoader}; the
 * standalone verifier has none. Implementations must be thread-safe.
 */
public interface Ed25519Accelerator {

    /**
     * Returns true only if the JDK would accept the signature too. Otherwise the JDK decides.
     *
     * @param publicKey 32 bytes
     * @param signature 64 bytes
     */
    boolean confirms(byte[] publicKey, byte[] message, byte[] signature);
}

package org.chancery.ledger.log;

import org.chancery.ledger.LedgerException;
import org.chancery.ledger.verify.SignatureAlgorithm;

/** A private key, in a file or a token, that signs notes. Thread-safe. */
public sealed interface NoteSigner permits FileSigningKey, Pkcs11SigningKey {

    /** The key's name. */
    String name();

    SignatureAlgorithm algorithm();

    /** Returns the public key in the algorithm's format; 32 bytes for Ed25519 (RFC 8032). */
    byte[] publicKey();

    /**
     * Returns the signature in the algorithm's format; 64 bytes for Ed25519.
     *
     * @throws LedgerException.Unavailable if the key is currently unreachable
     */
    byte[] sign(byte[] message);
}

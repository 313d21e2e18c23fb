package org.chancery.ledger.log;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;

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

    default VerifierKey verifierKey() {
        return new VerifierKey(name(), algorithm(), publicKey());
    }

    /** Returns a note with this key's signature. The text must end in a newline. */
    default SignedNote signNote(String text) {
        int keyId = verifierKey().keyId();
        byte[] signature = sign(text.getBytes(StandardCharsets.UTF_8));
        return new SignedNote(text, List.of(new SignedNote.Signature(name(), keyId, signature)));
    }
}

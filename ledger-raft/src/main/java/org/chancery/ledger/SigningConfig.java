package org.chancery.ledger;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * The keys that sign a log's checkpoints, and thus its receipts, in addition to the mandatory Ed25519 key.
 *
 * @param additional algorithms of additional keys, stored in files next to the primary key; each adds a signature line
 * @param token location of a non-exportable P-256 key, used instead of a P-256 key file
 */
public record SigningConfig(Set<Algorithm> additional, Optional<Token> token) {

    /** Signs with Ed25519 only. */
    public static final SigningConfig ED25519_ONLY = new SigningConfig(Set.of(), Optional.empty());

    /** Algorithms available in addition to Ed25519. */
    public enum Algorithm {
        /** ECDSA on P-256 with SHA-256. */
        P256,
        /** SM2 with SM3. */
        SM2
    }

    /**
     * A key in a hardware token.
     *
     * @param library the vendor's PKCS#11 library
     * @param slot the token's slot number
     * @param key label of the key and its certificate
     * @param pinFile owner-only file whose first line is the user PIN
     */
    public record Token(Path library, long slot, String key, Path pinFile) {

        /** Returns the key with the given label in the same token. */
        public Token withLabel(String label) {
            return new Token(library, slot, label, pinFile);
        }
    }

    public SigningConfig {
        additional = Set.copyOf(additional);
    }
}

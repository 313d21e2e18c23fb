package org.chancery.ledger;

import java.util.List;
import java.util.Locale;
import java.util.UUID;

/**
 * Encrypts private parts for the members of the group (AES-256-GCM, record id as associated data). The data key is
 * wrapped once per member, so re-keying only re-wraps it and re-encrypts no data.
 */
public interface GroupCipher {

    /**
     * Returns the names of all group key generations, oldest first; the last is used for encryption.
     * {@code LedgerNode.rotateGroupKey} adds one.
     */
    List<String> generations();

    /** Returns the rotations of the group key and of member keys, oldest first. Initial keys are not listed. */
    List<Rotation> rotations();

    /**
     * A key rotation.
     *
     * @param key name of the new generation; for {@link Reason#MISSING}, of the voter's new member key
     * @param voters the voters whose member key was replaced
     */
    record Rotation(String key, Reason reason, List<String> voters) {

        /** The reason for a rotation. */
        public enum Reason {
            /** The operator rotated the group key only. */
            ROUTINE,
            /** The operator reported that these voters' member keys may be compromised. */
            LOST,
            /** A voter's member key was missing at startup; the group key is unchanged. */
            MISSING;

            public String label() {
                return name().toLowerCase(Locale.ROOT);
            }
        }

        public Rotation {
            voters = List.copyOf(voters);
        }
    }

    byte[] encrypt(UUID recordId, byte[] plaintext);

    /** Returns whether the ciphertext uses the latest generation. Revoked members can still encrypt with older ones. */
    boolean usesLatestKey(byte[] ciphertext);

    /**
     * @throws LedgerException.Unreadable if the bytes were altered or encrypted with a key this member does not hold
     */
    byte[] decrypt(UUID recordId, byte[] ciphertext);
}

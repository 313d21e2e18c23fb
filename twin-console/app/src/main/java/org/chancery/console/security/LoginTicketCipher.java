package org.chancery.console.security;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;

/**
 * Encrypts tickets with the group key, so that every node accepts them. On a shared ledger it uses this organisation's
 * secret instead, so that no other can read or make one. Thread-safe.
 */
record LoginTicketCipher(Ledger ledger) implements GroupCipher {
    @Override
    public byte[] encrypt(UUID purpose, byte[] plaintext) {
        return ledger.memberSecret()
                .map(secret -> AesGcm.encrypt(secret, toBytes(purpose), plaintext))
                .orElseGet(() -> ledger.cipher().encrypt(purpose, plaintext));
    }

    @Override
    public byte[] decrypt(UUID purpose, byte[] ciphertext) {
        Optional<byte[]> secret = ledger.memberSecret();
        try {
            return secret.isPresent()
                    ? AesGcm.decrypt(secret.get(), toBytes(purpose), ciphertext)
                    : ledger.cipher().decrypt(purpose, ciphertext);
        } catch (GeneralSecurityException | IndexOutOfBoundsException forged) {
            throw new LedgerException.Unreadable("This organisation has not issued the ticket", forged);
        }
    }

    private static byte[] toBytes(UUID purpose) {
        return purpose.toString().getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public boolean usesLatestKey(byte[] ciphertext) {
        return ledger.memberSecret().isPresent() || ledger.cipher().usesLatestKey(ciphertext);
    }

    @Override
    public List<String> generations() {
        return ledger.cipher().generations();
    }

    @Override
    public List<Rotation> rotations() {
        return ledger.cipher().rotations();
    }
}

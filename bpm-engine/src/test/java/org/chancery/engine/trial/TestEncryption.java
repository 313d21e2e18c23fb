package org.chancery.engine.trial;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.UUID;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.chancery.ledger.LedgerException;

/** AES-256-GCM under a fixed key for {@link InMemoryLedger}, with the record id as associated data. */
final class TestEncryption {

    private static final SecretKeySpec KEY = new SecretKeySpec(new byte[32], "AES");
    private static final SecureRandom RANDOM = new SecureRandom();

    /** As long as the Raft ledger's header (version, key id, nonce), so record sizes match. Here it is all nonce. */
    private static final int HEADER_BYTES = 21;

    private static final int TAG_BYTES = 16;

    private TestEncryption() {}

    static byte[] seal(UUID recordId, byte[] plain) {
        byte[] nonce = new byte[HEADER_BYTES];
        RANDOM.nextBytes(nonce);
        try {
            byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, nonce, recordId).doFinal(plain);
            return ByteBuffer.allocate(HEADER_BYTES + encrypted.length)
                    .put(nonce)
                    .put(encrypted)
                    .array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    static byte[] open(UUID recordId, byte[] sealed) {
        if (sealed.length < HEADER_BYTES + TAG_BYTES) {
            throw new LedgerException.Unreadable("The private part of record " + recordId + " is not sealed", null);
        }
        try {
            return cipher(Cipher.DECRYPT_MODE, Arrays.copyOf(sealed, HEADER_BYTES), recordId)
                    .doFinal(sealed, HEADER_BYTES, sealed.length - HEADER_BYTES);
        } catch (AEADBadTagException e) {
            throw new LedgerException.Unreadable("The private part of record " + recordId + " was altered", e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Cipher cipher(int mode, byte[] nonce, UUID recordId) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, KEY, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
        cipher.updateAAD(recordId.toString().getBytes(StandardCharsets.US_ASCII));
        return cipher;
    }
}

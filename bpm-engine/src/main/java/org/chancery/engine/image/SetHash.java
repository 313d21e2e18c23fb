package org.chancery.engine.image;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Hash of a set of rows that follows each row added or removed, in any order: LtHash with 1,024 sums of 16 bits (Bellare,
 * Micciancio 1997; Lewi, Kim, Maykov, Weis 2019). A sum of plain digests would not do: whoever may choose rows finds other
 * rows with the same sum (Wagner 2002).
 *
 * <p>A row's SHA-256 is the key of AES-256 in counter mode, from counter 0; its first 2,048 bytes are the row's 1,024
 * big-endian numbers. Not for several threads at once.
 */
public final class SetHash {

    /** Bytes of all sums. */
    public static final int LENGTH = 2_048;

    private static final byte[] ZEROS = new byte[LENGTH];
    private static final IvParameterSpec START = new IvParameterSpec(new byte[16]);

    private final short[] sums = new short[LENGTH / Short.BYTES];
    private final short[] numbers = new short[sums.length];
    private final byte[] drawn = new byte[LENGTH];
    private final MessageDigest digest;
    private final Cipher stream;

    /** Of no row. */
    public SetHash() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
            stream = Cipher.getInstance("AES/CTR/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("SHA-256 or AES is not available", e);
        }
    }

    /** Goes on from what {@link #bytes} gave. */
    public static SetHash of(byte[] bytes) {
        SetHash hash = new SetHash();
        ByteBuffer.wrap(bytes).asShortBuffer().get(hash.sums);
        return hash;
    }

    public void add(byte[] row) {
        draw(row);
        for (int i = 0; i < sums.length; i++) {
            sums[i] += numbers[i];
        }
    }

    /** Takes away a row that was added before. */
    public void remove(byte[] row) {
        draw(row);
        for (int i = 0; i < sums.length; i++) {
            sums[i] -= numbers[i];
        }
    }

    /** Into arrays that are used again: all rows of a database come by, twice a minute. */
    private void draw(byte[] row) {
        try {
            stream.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(digest.digest(row), "AES"), START);
            stream.update(ZEROS, 0, LENGTH, drawn, 0);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-256 in counter mode is not available", e);
        }
        ByteBuffer.wrap(drawn).asShortBuffer().get(numbers);
    }

    /** All sums, big-endian. */
    public byte[] bytes() {
        ByteBuffer bytes = ByteBuffer.allocate(LENGTH);
        bytes.asShortBuffer().put(sums);
        return bytes.array();
    }

    /** SHA-256 of {@link #bytes}: equal sets have equal ones. */
    public byte[] digest() {
        return digest.digest(bytes());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SetHash hash && Arrays.equals(sums, hash.sums);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(sums);
    }
}

package org.chancery.engine.rowimage;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * An incremental, order-independent hash of a set of rows: LtHash with 1,024 sums of 16 bits (Bellare, Micciancio 1997;
 * Lewi, Kim, Maykov, Weis 2019). A sum of plain digests would be insecure, because an attacker who chooses rows can
 * find collisions (Wagner 2002).
 *
 * <p>A row's SHA-256 is the key for AES-256 in counter mode, starting at 0. The first 2,048 keystream bytes are the
 * row's 1,024 big-endian numbers. Not thread-safe.
 */
public final class RowSetHash {

    /** Size of the state in bytes. */
    public static final int LENGTH = 2_048;

    private static final byte[] ZEROS = new byte[LENGTH];
    private static final IvParameterSpec ZERO_IV = new IvParameterSpec(new byte[16]);

    private final short[] sums = new short[LENGTH / Short.BYTES];
    private final short[] numbers = new short[sums.length];
    private final byte[] keystream = new byte[LENGTH];
    private final MessageDigest digest;
    private final Cipher cipher;

    /** Creates the hash of the empty set. */
    public RowSetHash() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
            cipher = Cipher.getInstance("AES/CTR/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("SHA-256 or AES is not available", e);
        }
    }

    /** Restores a hash from the output of {@link #bytes}. */
    public static RowSetHash of(byte[] bytes) {
        RowSetHash hash = new RowSetHash();
        ByteBuffer.wrap(bytes).asShortBuffer().get(hash.sums);
        return hash;
    }

    public void add(byte[] row) {
        expand(row);
        for (int i = 0; i < sums.length; i++) {
            sums[i] += numbers[i];
        }
    }

    /** Removes a previously added row. */
    public void remove(byte[] row) {
        expand(row);
        for (int i = 0; i < sums.length; i++) {
            sums[i] -= numbers[i];
        }
    }

    /** Expands a row into reused buffers, because every row of the database is hashed twice a minute. */
    private void expand(byte[] row) {
        try {
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(digest.digest(row), "AES"), ZERO_IV);
            cipher.update(ZEROS, 0, LENGTH, keystream, 0);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-256 in counter mode is not available", e);
        }
        ByteBuffer.wrap(keystream).asShortBuffer().get(numbers);
    }

    /** Returns all sums, big-endian. */
    public byte[] bytes() {
        ByteBuffer bytes = ByteBuffer.allocate(LENGTH);
        bytes.asShortBuffer().put(sums);
        return bytes.array();
    }

    /** Returns the SHA-256 of {@link #bytes}. Equal sets have equal digests. */
    public byte[] digest() {
        return digest.digest(bytes());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RowSetHash hash && Arrays.equals(sums, hash.sums);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(sums);
    }
}

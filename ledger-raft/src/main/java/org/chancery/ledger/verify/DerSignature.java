package org.chancery.ledger.verify;

import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * An (r, s) signature as in RFC 3279 §2.2.3 and GM/T 0009: a DER SEQUENCE of two INTEGERs. Each pair has exactly one
 * encoding.
 */
public record DerSignature(BigInteger r, BigInteger s) {

    private static final int SEQUENCE = 0x30;
    private static final int INTEGER = 0x02;
    /** Largest single-byte DER length, which suffices for a 256-bit curve. */
    private static final int MAX_SHORT_LENGTH = 0x7f;

    /** Parses a signature, without range-checking r and s. */
    public static Optional<DerSignature> parse(byte[] der) {
        try {
            ByteBuffer in = ByteBuffer.wrap(der);
            if (in.get() != SEQUENCE || in.get() != in.remaining()) {
                return Optional.empty();
            }
            DerSignature read = new DerSignature(readInteger(in), readInteger(in));
            return Arrays.equals(read.der(), der) ? Optional.of(read) : Optional.empty();
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** @throws IllegalArgumentException if the numbers are longer than those of a curve of 256 bits */
    public byte[] der() {
        byte[] first = r.toByteArray();
        byte[] second = s.toByteArray();
        int length = 4 + first.length + second.length;
        if (length > MAX_SHORT_LENGTH) {
            throw new IllegalArgumentException("too long for a curve of 256 bits");
        }
        return ByteBuffer.allocate(2 + length)
                .put((byte) SEQUENCE)
                .put((byte) length)
                .put((byte) INTEGER)
                .put((byte) first.length)
                .put(first)
                .put((byte) INTEGER)
                .put((byte) second.length)
                .put(second)
                .array();
    }

    /** Returns the equivalent ECDSA signature with the lower s. */
    public DerSignature lowS() {
        BigInteger n = PrimeCurve.P256.n();
        return s.compareTo(n.shiftRight(1)) > 0 ? new DerSignature(r, n.subtract(s)) : this;
    }

    /** Returns whether r and s are between 1 and n - 1. */
    boolean isWithin(BigInteger n) {
        return r.signum() > 0 && s.signum() > 0 && r.compareTo(n) < 0 && s.compareTo(n) < 0;
    }

    private static BigInteger readInteger(ByteBuffer in) {
        if (in.get() != INTEGER) {
            throw new IllegalArgumentException("not an INTEGER");
        }
        int length = in.get();
        if (length <= 0 || length > in.remaining()) {
            throw new IllegalArgumentException("not the length of an INTEGER");
        }
        byte[] value = new byte[length];
        in.get(value);
        return new BigInteger(value);
    }
}

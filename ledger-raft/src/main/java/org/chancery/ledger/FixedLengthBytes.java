package org.chancery.ledger;

import java.util.Arrays;
import java.util.Base64;

/** An immutable byte string of fixed length, compared by value with instances of the same class. */
abstract sealed class FixedLengthBytes permits Hash, Salt {

    private final byte[] bytes;

    /** @throws IllegalArgumentException if the length is wrong */
    FixedLengthBytes(byte[] bytes, int length, String typeName) {
        if (bytes.length != length) {
            throw new IllegalArgumentException("a " + typeName + " has " + length + " bytes, this has " + bytes.length);
        }
        this.bytes = bytes.clone();
    }

    /** Returns a copy of the bytes. */
    public final byte[] bytes() {
        return bytes.clone();
    }

    /** Returns padded base64 (RFC 4648 §4), as used in signed notes, proofs and receipts. */
    public final String base64() {
        return Base64.getEncoder().encodeToString(bytes);
    }

    @Override
    public final boolean equals(Object other) {
        return other instanceof FixedLengthBytes that
                && getClass() == that.getClass()
                && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public final int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public final String toString() {
        return base64();
    }
}

package org.chancery.engine.signing;

/** Thrown if a record does not do what its command asks for. The message has no personal data. */
final class MismatchException extends RuntimeException {

    private MismatchException(String mismatch) {
        super(mismatch, null, false, false);
    }

    static void require(boolean condition, String mismatch) {
        if (!condition) {
            throw new MismatchException(mismatch);
        }
    }
}

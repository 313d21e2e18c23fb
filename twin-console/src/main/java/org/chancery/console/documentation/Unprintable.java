package org.chancery.console.documentation;

/** Thrown if a document cannot be generated. The message is the key of a text with the cause and the remedy. */
final class Unprintable extends RuntimeException {

    private static final long serialVersionUID = 1;

    enum Reason {
        TOO_LARGE,
        NO_FONT,
        BUSY
    }

    final Reason reason;

    Unprintable(Reason reason) {
        super("documentation.refused." + reason);
        this.reason = reason;
    }

    /** Throws if the count exceeds the limit. Bounds the time and memory that a draft's files can consume. */
    static void ifMoreThan(long most, long count) {
        if (count > most) {
            throw new Unprintable(Reason.TOO_LARGE);
        }
    }
}

package org.chancery.console.documentation;

/** Why there is no document. The message is the key of a text that says so, and what to do. */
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

    /** What a draft's files may make of a node's time and memory ends where this is called. */
    static void ifMoreThan(long most, long count) {
        if (count > most) {
            throw new Unprintable(Reason.TOO_LARGE);
        }
    }
}

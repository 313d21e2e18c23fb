package org.chancery.console.documentation;

/** Thrown if a document cannot be generated. The message is the key of a text with the cause and the remedy. */
final class DocumentationException extends RuntimeException {

    enum Reason {
        TOO_LARGE,
        BUSY
    }

    final Reason reason;

    DocumentationException(Reason reason) {
        super("documentation.refused." + reason);
        this.reason = reason;
    }

    /** Throws if the count exceeds the limit. Bounds the time and memory that a draft's files can consume. */
    static void checkLimit(long limit, long count) {
        if (count > limit) {
            throw new DocumentationException(Reason.TOO_LARGE);
        }
    }
}

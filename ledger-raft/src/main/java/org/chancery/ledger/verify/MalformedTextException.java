package org.chancery.ledger.verify;

/** A text does not match its expected format. */
public final class MalformedTextException extends Exception {

    private final int line;
    private final FormatError error;

    /** @param line one-based line number */
    public MalformedTextException(int line, FormatError error) {
        super("line " + line + ": " + error);
        this.line = line;
        this.error = error;
    }

    /** The one-based line number. */
    public int line() {
        return line;
    }

    public FormatError error() {
        return error;
    }

    /** Returns a copy with the line number shifted by this many preceding lines. */
    public MalformedTextException withLineOffset(int lines) {
        return new MalformedTextException(line + lines, error);
    }
}

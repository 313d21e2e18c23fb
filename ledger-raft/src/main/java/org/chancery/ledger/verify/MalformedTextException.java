package org.chancery.ledger.verify;

/** A text does not match its expected format. */
public final class MalformedTextException extends Exception {

    private final int line;
    private final Flaw flaw;

    /** @param line one-based line number */
    public MalformedTextException(int line, Flaw flaw) {
        super("line " + line + ": " + flaw);
        this.line = line;
        this.flaw = flaw;
    }

    /** The one-based line number. */
    public int line() {
        return line;
    }

    public Flaw flaw() {
        return flaw;
    }

    /** Returns a copy with the line number shifted by this many preceding lines. */
    MalformedTextException after(int lines) {
        return new MalformedTextException(line + lines, flaw);
    }
}

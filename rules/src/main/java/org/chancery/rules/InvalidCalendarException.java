package org.chancery.rules;

/** A holiday calendar file is invalid. The message gives the file, line and problem. */
public final class InvalidCalendarException extends RuntimeException {

    private final String file;
    private final int line;

    InvalidCalendarException(String file, int line, String problem) {
        super(file + " line " + line + ": " + problem);
        this.file = file;
        this.line = line;
    }

    public String file() {
        return file;
    }

    /** The one-based line number. */
    public int line() {
        return line;
    }
}

package org.chancery.printing;

/** A page cannot be printed. Each reason has the message {@code print.REASON}, whose {@code {detail}} is {@link #detail}. */
public final class PrintException extends RuntimeException {

    public enum Reason {
        /** The template is no valid Mustache. */
        SYNTAX,
        /** It uses something that could run code, fetch a file or let a value become markup. */
        FORBIDDEN,
        /** It needs too much text, time or memory, or too many pages. */
        TOO_LARGE,
        /** No font has the characters in the detail. */
        MISSING_CHARACTERS,
        /** Other pages are being printed. */
        BUSY,
        FAILED
    }

    private final Reason reason;
    private final String detail;

    public PrintException(Reason reason, String detail) {
        super(reason.name()); // without the detail, which may be part of a name
        this.reason = reason;
        this.detail = detail;
    }

    public Reason reason() {
        return reason;
    }

    public String code() {
        return "print." + reason;
    }

    public String detail() {
        return detail;
    }
}

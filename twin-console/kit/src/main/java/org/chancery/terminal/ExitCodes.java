package org.chancery.terminal;

/** The exit codes that all commands share. Codes from 3 up are specific to a command, whose help lists them. */
public final class ExitCodes {

    public static final int OK = 0;

    /** The command ran and its verdict is negative. Never used for an error. */
    public static final int NEGATIVE = 1;

    /** The command could not run. */
    public static final int FAILED = 2;

    private ExitCodes() {}
}

package org.chancery.terminal;

/** An expected failure. Its message is printed and the command exits with {@link ExitCodes#FAILED}. */
public final class CommandFailedException extends RuntimeException {

    public CommandFailedException(String message) {
        super(message);
    }
}

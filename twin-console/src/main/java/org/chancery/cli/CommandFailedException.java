package org.chancery.cli;

/** An expected failure. Its message is printed and the command exits with {@link ExitCodes#FAILED}. */
final class CommandFailedException extends RuntimeException {

    CommandFailedException(String message) {
        super(message);
    }
}

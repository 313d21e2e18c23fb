package org.chancery.engine.api;

/** A start-up failure that an operator can fix. The message is shown as it is, without a stack trace. */
public class StartupException extends RuntimeException {

    public StartupException(String message) {
        super(message);
    }

    public StartupException(String message, Throwable cause) {
        super(message, cause);
    }
}

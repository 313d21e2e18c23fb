package org.chancery.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.chancery.StartupDiagnostics;
import org.chancery.ledger.FileErrorMessages;
import org.chancery.terminal.CommandFailedException;
import org.springframework.core.NestedExceptionUtils;

/** Describes why a command failed, without a stack trace. */
final class FailureFormatter {

    private FailureFormatter() {}

    static String describe(Throwable failure) {
        if (failure instanceof CommandFailedException) {
            return failure.getMessage();
        }
        Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
        String text = cause == failure ? failure.toString() : failure.getMessage() + " (" + cause + ")";
        if (failure instanceof UncheckedIOException && cause.toString().equals(failure.getMessage())) {
            text = cause.toString();
        }
        text = StartupDiagnostics.describe(failure).orElse(text.replaceAll("\\s*\\R\\s*", " "));
        // Many messages quote their cause, including its class name.
        return cause instanceof IOException ? text.replace(cause.toString(), FileErrorMessages.describe(cause)) : text;
    }
}

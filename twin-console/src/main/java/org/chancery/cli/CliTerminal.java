package org.chancery.cli;

import java.io.Console;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.chancery.StartupDiagnostics;
import org.chancery.console.shell.MessageBundles;
import org.chancery.ledger.FileErrorMessages;
import org.springframework.core.NestedExceptionUtils;

/**
 * The input, output and environment of a command.
 *
 * @param locale the language of messages: Chinese or, for any other locale, English
 * @param password supplies the password, or empty if the user cannot be prompted
 */
public record CliTerminal(
        Locale locale,
        PrintStream out,
        PrintStream err,
        Map<String, String> environment,
        Supplier<Optional<String>> password) {

    public CliTerminal {
        locale = locale.getLanguage().equals("zh") ? Locale.SIMPLIFIED_CHINESE : Locale.ENGLISH;
    }

    /** Returns this process's terminal. */
    public static CliTerminal system() {
        return new CliTerminal(
                Locale.getDefault(),
                new PrintStream(System.out, true, StandardCharsets.UTF_8),
                new PrintStream(System.err, true, StandardCharsets.UTF_8),
                System.getenv(),
                CliTerminal::readPassword);
    }

    private static Optional<String> readPassword() {
        return Optional.ofNullable(System.console()).map(Console::readPassword).map(String::new);
    }

    String message(String key, Object... values) {
        return new MessageBundles(List.of("org.chancery.cli.messages", "org.chancery.console.messages"))
                .getTranslation(key, locale, values);
    }

    /** Returns a message of the engine or a module, which has named placeholders; the code itself if there is none. */
    String engineMessage(String code, Map<String, Object> details) {
        String text = new MessageBundles(MessageBundles.installed())
                .find(code, locale)
                .orElse(code);
        for (Map.Entry<String, Object> detail : details.entrySet()) {
            text = text.replace("{" + detail.getKey() + "}", String.valueOf(detail.getValue()));
        }
        return text;
    }

    void print(String key, Object... values) {
        out.println(message(key, values));
    }

    CommandFailedException failure(String key, Object... values) {
        return new CommandFailedException(message(key, values));
    }

    /** Prints the error and returns {@link ExitCodes#FAILED}. */
    int fail(String message) {
        err.println("chancery: " + message);
        return ExitCodes.FAILED;
    }

    /** Prints the failure without a stack trace and returns {@link ExitCodes#FAILED}. */
    int fail(Throwable failure) {
        return fail(describe(failure));
    }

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

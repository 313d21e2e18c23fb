package org.chancery;

import java.io.Console;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The input and output of a command that uses a {@link NodeApiClient}.
 *
 * @param password supplies the password, or empty if the user cannot be prompted
 */
record CliTerminal(Locale locale, PrintStream out, PrintStream err, Supplier<Optional<String>> password) {

    /** Returns this process's terminal. It reads the password from {@code CHANCERY_PASSWORD} or prompts for it. */
    static CliTerminal system() {
        return new CliTerminal(
                Locale.getDefault(),
                new PrintStream(System.out, true, StandardCharsets.UTF_8),
                new PrintStream(System.err, true, StandardCharsets.UTF_8),
                () -> Optional.ofNullable(System.getenv("CHANCERY_PASSWORD")).or(CliTerminal::readPassword));
    }

    private static Optional<String> readPassword() {
        return Optional.ofNullable(System.console()).map(Console::readPassword).map(String::new);
    }
}

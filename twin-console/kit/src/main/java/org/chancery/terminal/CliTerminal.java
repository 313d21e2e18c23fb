package org.chancery.terminal;

import java.io.Console;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.chancery.console.shell.MessageBundles;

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

    public String message(String key, Object... values) {
        return new MessageBundles(List.of("org.chancery.terminal.messages", "org.chancery.console.messages"))
                .getTranslation(key, locale, values);
    }

    /** Returns a message of the engine or a module, which has named placeholders; the code itself if there is none. */
    public String engineMessage(String code, Map<String, Object> details) {
        String text = new MessageBundles(MessageBundles.installed())
                .find(code, locale)
                .orElse(code);
        for (Map.Entry<String, Object> detail : details.entrySet()) {
            text = text.replace("{" + detail.getKey() + "}", String.valueOf(detail.getValue()));
        }
        return text;
    }

    public void print(String key, Object... values) {
        out.println(message(key, values));
    }

    public CommandFailedException failure(String key, Object... values) {
        return new CommandFailedException(message(key, values));
    }

    /** Prints the error and returns {@link ExitCodes#FAILED}. */
    public int fail(String message) {
        err.println("chancery: " + message);
        return ExitCodes.FAILED;
    }
}

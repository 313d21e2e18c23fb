package org.chancery.cli;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.chancery.terminal.CliTerminal;
import picocli.CommandLine;

/** The exit code and full output of a command that ran in this process. */
public record CommandRun(int exit, String text) {

    public static CommandRun of(String... arguments) {
        return capture(out -> cli(Locale.ENGLISH, out, out).execute(arguments));
    }

    public static CommandRun shards(String url, String password, String... subcommand) {
        return withPassword(password, prepend(subcommand, "shards", "--url", url, "--user", "admin"));
    }

    public static CommandRun nodes(String url, String user, String password, String... subcommand) {
        return withPassword(password, prepend(subcommand, "nodes", "--url", url, "--user", user));
    }

    public static CommandRun user(String url, String user, String password, String... subcommand) {
        return withPassword(password, prepend(subcommand, "user", "--url", url, "--user", user));
    }

    public static CommandRun withPassword(String password, String... arguments) {
        return capture(out -> ChanceryCommand.create(
                        new CliTerminal(Locale.ENGLISH, out, out, Map.of(), () -> Optional.of(password)))
                .execute(arguments));
    }

    static CommandRun capture(ToIntFunction<PrintStream> command) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        int exit = command.applyAsInt(new PrintStream(printed, true, StandardCharsets.UTF_8));
        return new CommandRun(exit, printed.toString(StandardCharsets.UTF_8));
    }

    static CommandLine cli(Locale locale, PrintStream out, PrintStream err) {
        return ChanceryCommand.create(new CliTerminal(locale, out, err, Map.of(), Optional::empty));
    }

    static String[] prepend(String[] rest, String... first) {
        return Stream.concat(Stream.of(first), Stream.of(rest)).toArray(String[]::new);
    }
}

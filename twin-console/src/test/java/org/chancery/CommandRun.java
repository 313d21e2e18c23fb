package org.chancery;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** The exit code and full output of a command. */
public record CommandRun(int exit, String text) {

    static CommandRun of(ToIntFunction<PrintStream> command) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        int exit = command.applyAsInt(new PrintStream(printed, true, StandardCharsets.UTF_8));
        return new CommandRun(exit, printed.toString(StandardCharsets.UTF_8));
    }

    public static CommandRun shards(String address, String password, String... subcommand) {
        return of(out -> new ShardsCommand(terminal(out, password)).run(arguments(address, "admin", subcommand)));
    }

    public static CommandRun nodes(String address, String user, String password, String... subcommand) {
        return of(out -> new NodesCommand(terminal(out, password)).run(arguments(address, user, subcommand)));
    }

    private static CliTerminal terminal(PrintStream out, String password) {
        return new CliTerminal(Locale.ENGLISH, out, out, () -> Optional.of(password));
    }

    private static List<String> arguments(String address, String user, String... subcommand) {
        return Stream.concat(Stream.of(address, user), Stream.of(subcommand)).toList();
    }
}

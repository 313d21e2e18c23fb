package org.chancery.features.city.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.ConsoleFixture;
import org.chancery.features.city.cli.CityCommand;
import org.chancery.terminal.CliTerminal;

/** Runs {@code chancery city import} against a console, as its administrator. */
record ImportCommandFixture(int exitCode, String output) {

    static ImportCommandFixture run(ConsoleFixture console, Path file, String... options) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        CliTerminal terminal = new CliTerminal(
                Locale.ENGLISH, out, out, Map.of("CHANCERY_PASSWORD", ConsoleFixture.PASSWORD), Optional::empty);
        Stream<String> arguments = Stream.of("import", file.toString(), "--url", console.address(), "--user", "admin");
        int exitCode = new CityCommand()
                .createCommand(terminal)
                .execute(Stream.concat(arguments, Stream.of(options)).toArray(String[]::new));
        return new ImportCommandFixture(exitCode, bytes.toString(UTF_8));
    }
}

package org.chancery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.terminal.CliTerminal;
import org.chancery.testkit.GeneratedPage;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the command line reference from the picocli model. */
class CliReferenceTest {

    private final StringBuilder page = new StringBuilder("""
            # Command line

            <!-- Generated. Update with: ./chancery test CliReferenceTest -Dchancery.regenerate -->

            Use `chancery` from an [installation](../how-to/install.md), or `./chancery` in the sources, which adds \
            `test`, `bench` and `dist`. A command's options and exit codes also apply to its subcommands. \
            `...` marks an argument that can be repeated.
            """);

    @Test
    void referenceIsCurrent() {
        describe(ChanceryCommand.create(
                        new CliTerminal(Locale.ENGLISH, System.out, System.err, Map.of(), Optional::empty))
                .getCommandSpec());
        GeneratedPage.assertCurrent("docs/reference/cli.md", page.toString());
    }

    private void describe(CommandSpec command) {
        boolean root = command.parent() == null;
        String heading = root || command.parent() == command.root() ? "##" : "###";
        page.append("\n" + heading + " " + command.qualifiedName() + "\n\n");
        page.append(String.join(" ", command.usageMessage().description()) + "\n");

        Map<String, String> arguments = new LinkedHashMap<>();
        Stream.<ArgSpec>concat(command.positionalParameters().stream(), command.options().stream())
                .filter(argument -> root || !argument.inherited() && !isHelp(argument))
                .forEach(argument -> {
                    assertThat(argument.description()).as(argument.toString()).isNotEmpty();
                    arguments.put(syntax(argument), String.join(" ", argument.description()));
                });
        table("Argument", arguments);
        Map<String, String> exitCodes = command.usageMessage().exitCodeList();
        if (root || !exitCodes.equals(command.root().usageMessage().exitCodeList())) {
            table("Exit code", exitCodes);
        }
        command.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(subcommand -> !subcommand.helpCommand())
                .sorted(Comparator.comparing(CommandSpec::name))
                .forEach(this::describe);
    }

    private static boolean isHelp(ArgSpec argument) {
        return argument instanceof OptionSpec option && (option.usageHelp() || option.versionHelp());
    }

    private static String syntax(ArgSpec argument) {
        String name = argument instanceof OptionSpec option ? option.longestName() + " " : "";
        String value = argument.arity().max() == 0 ? "" : argument.paramLabel();
        return "`" + (name + value).strip() + (argument.isMultiValue() ? "...`" : "`")
                + (argument.required() ? " (required)" : "");
    }

    private void table(String title, Map<String, String> rows) {
        if (!rows.isEmpty()) {
            page.append("\n| " + title + " | Meaning |\n|---|---|\n");
            rows.forEach((name, meaning) -> page.append("| " + name + " | " + meaning.replace("|", "\\|") + " |\n"));
        }
    }
}

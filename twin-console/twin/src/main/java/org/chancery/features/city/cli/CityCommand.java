package org.chancery.features.city.cli;

import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.CommandExtension;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code chancery city}. */
@Command(name = "city", description = "Work with the city twin.")
public final class CityCommand implements CommandExtension {

    @Override
    public CommandLine createCommand(CliTerminal terminal) {
        return new CommandLine(this)
                .addSubcommand(new CityImportCommand(terminal))
                .addSubcommand(new CityPlanCommand(terminal));
    }
}

package org.chancery.features.exchange.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.CommandExtension;
import org.chancery.terminal.CommandFailedException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code chancery exchange import}. */
@Command(name = "exchange", description = "Work with connectors to other systems.")
public final class ExchangeCommand implements CommandExtension {

    private static final int MAX_BYTES = 3_000_000;

    @Spec
    private CommandSpec spec;

    @Override
    public CommandLine createCommand(CliTerminal terminal) {
        return new CommandLine(this);
    }

    @Command(name = "import", description = "Print a connector for one operation of an OpenAPI 3 description.")
    void importOperation(
            @Parameters(paramLabel = "FILE", description = "The description, in JSON or YAML.") Path file,
            @Parameters(paramLabel = "OPERATION", description = "Its `operationId`.") String operation,
            @Option(names = "--endpoint", paramLabel = "NAME", required = true, description = "The registered system.")
                    String endpoint,
            @Option(names = "--id", paramLabel = "NAME", description = "The connector's name. Default: OPERATION.")
                    String id)
            throws IOException {
        if (Files.size(file) > MAX_BYTES) {
            throw new CommandFailedException(file + " is larger than 3 MB. Keep only the operation and its schemas.");
        }
        OpenApiImporter importer = new OpenApiImporter(Files.readString(file));
        spec.commandLine()
                .getOut()
                .println(importer.toConnector(operation, Objects.requireNonNullElse(id, operation), endpoint));
        importer.notes().forEach(spec.commandLine().getErr()::println);
    }
}

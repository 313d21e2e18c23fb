package org.chancery.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import org.chancery.OfflineNode;
import org.chancery.terminal.CliTerminal;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options that select a local node: its data directory and settings. */
final class NodeOptions extends SettingOptions {

    static final String DEFAULT_DATA = "${env:CHANCERY_DATA:-data}";
    static final String DATA_HELP = "The node's data directory. Default: `CHANCERY_DATA`, or `data`.";

    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = DEFAULT_DATA,
            scope = ScopeType.INHERIT,
            description = DATA_HELP)
    Path data;

    /** @throws CommandFailedException if the data directory does not exist */
    OfflineNode loadExisting(CliTerminal terminal) {
        if (!Files.isDirectory(data)) {
            throw terminal.failure("no-data-directory", data);
        }
        return load(data);
    }
}

package org.chancery.terminal;

import java.util.Optional;
import picocli.CommandLine;

/**
 * Adds a feature's command to the command line. It is installed if a jar names it in
 * {@code META-INF/services/org.chancery.terminal.CommandExtension}, and is documented on the feature's own pages.
 */
public interface CommandExtension {

    /** Creates the command. It writes to its command line's streams, and throws {@link CommandFailedException}. */
    CommandLine createCommand(CliTerminal terminal);

    /** Returns the name of the built-in command below which it goes; by default none. */
    default Optional<String> parent() {
        return Optional.empty();
    }
}

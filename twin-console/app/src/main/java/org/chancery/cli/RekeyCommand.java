package org.chancery.cli;

import java.io.IOException;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.chancery.OfflineNode;
import org.chancery.StartupDiagnostics;
import org.chancery.ledger.IncompleteKeyRotationException;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.startup.DataDirectory;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.ExitCodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code ./chancery rekey}: rotates the group key of a stopped node, after replacing any voter keys declared lost. No
 * encrypted data is read or written. The rotation is recorded in the ledger as soon as the node writes again.
 */
@Command(
        name = "rekey",
        description = "Rotate a stopped node's group key.",
        exitCodeList = {
            "0:The key was rotated.",
            "2:The command could not run. Nothing was changed.",
            "3:The rotation was interrupted. Run the same command again."
        })
final class RekeyCommand implements Callable<Integer> {

    static final int INCOMPLETE = 3;

    @Mixin
    private NodeOptions options;

    @Option(names = "--lost", paramLabel = "VOTER", description = "Also replace this voter's own key.")
    private Set<String> lost = new TreeSet<>();

    private final CliTerminal terminal;

    RekeyCommand(CliTerminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        OfflineNode offline = options.loadExisting(terminal);
        try (offline;
                DataDirectory directory = DataDirectory.acquire(options.data)) {
            terminal.print("rekey.renewed", LedgerNode.rotateGroupKey(offline.ledgerConfig(), lost));
            lost.forEach(voter -> terminal.print("rekey.replaced", voter));
            if (!lost.isEmpty()) { // each voter's directory also holds the log key and the subject keys
                terminal.print("rekey.other-keys", String.join(", ", lost), directory.path());
            }
            return ExitCodes.OK;
        } catch (DataDirectory.InUseException running) {
            throw terminal.failure("node-running", options.data);
        } catch (IncompleteKeyRotationException incomplete) {
            incomplete.replaced().stream()
                    .sorted()
                    .forEach(voter -> terminal.err().println(terminal.message("rekey.interrupted.replaced", voter)));
            return reportIncomplete(incomplete.getMessage());
        } catch (IOException | RuntimeException failure) {
            return StartupDiagnostics.describe(failure).isPresent()
                    ? terminal.fail(FailureFormatter.describe(failure))
                    : reportIncomplete(FailureFormatter.describe(failure));
        }
    }

    private int reportIncomplete(String reason) {
        terminal.fail(terminal.message("rekey.interrupted", reason));
        terminal.err().println(terminal.message("rekey.interrupted.repeat"));
        return INCOMPLETE;
    }
}

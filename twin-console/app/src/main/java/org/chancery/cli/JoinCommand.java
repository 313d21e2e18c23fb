package org.chancery.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.chancery.OfflineNode;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.ledger.raft.cluster.PendingJoin;
import org.chancery.startup.DataDirectory;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.ExitCodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Requests a membership change and, once it is approved, fetches what the node needs to start. */
@Command(
        name = "join",
        description = {
            "Prepare a new node for a running cluster, or renew a node's certificate.",
            "Prints the change for two administrators to approve, then waits. If interrupted, run it again."
        })
final class JoinCommand implements Callable<Integer> {

    private static final Duration APPROVAL_TIMEOUT = Duration.ofDays(7);

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = NodeOptions.DEFAULT_DATA,
            description = NodeOptions.DATA_HELP)
    private Path data;

    @Option(names = "--cluster", paramLabel = "FILE", description = "A copy of any node's `cluster` file.")
    private Path clusterFile;

    @Option(names = "--address", paramLabel = "HOST:PORT", description = "Where other nodes reach the new node.")
    private String address;

    @Option(names = "--renew", description = "Give a stopped node a new key and certificate instead.")
    private boolean renew;

    @Mixin
    private SettingOptions settings;

    private final CliTerminal terminal;

    JoinCommand(CliTerminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        if (renew ? clusterFile != null || address != null : clusterFile == null || address == null) {
            throw new ParameterException(spec.commandLine(), "Specify either --cluster and --address, or --renew");
        }
        data = data.toAbsolutePath();
        try (DataDirectory directory = DataDirectory.acquire(data);
                OfflineNode offline = settings.load(data)) {
            offline.unlockKeystores(data);
            PendingJoin join = renew ? ClusterSetup.renew(directory.path()) : startJoin();
            terminal.print("join.request", join.change(), join.fingerprint());
            if (!join.await(APPROVAL_TIMEOUT)) {
                throw terminal.failure("join.timeout");
            }
            terminal.print("join.ready", data);
            return ExitCodes.OK;
        } catch (DataDirectory.InUseException running) {
            throw terminal.failure("node-running", data);
        }
    }

    private PendingJoin startJoin() {
        int colon = address.lastIndexOf(':');
        String port = address.substring(colon + 1);
        if (colon < 1 || !port.matches("\\d{1,5}")) {
            throw terminal.failure("join.address", address);
        }
        return ClusterSetup.join(data, clusterFile, address.substring(0, colon), Integer.parseInt(port));
    }
}

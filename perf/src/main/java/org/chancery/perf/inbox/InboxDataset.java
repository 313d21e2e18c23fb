package org.chancery.perf.inbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.integrity.IntegrityService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.perf.Timing;
import org.chancery.perf.gate.EngineVariant;

/**
 * A data directory with the given numbers of open and closed tasks, which the application opens with {@link #ORIGIN}.
 */
record InboxDataset(Path data, int open, int closed) {

    static final String ORIGIN = "bench.chancery/inbox";

    private static final Duration INTEGRITY_CHECK_TIMEOUT = Duration.ofHours(1);

    /**
     * Writes the data that earlier runs have not.
     *
     * @throws IOException if the directory holds different data, or its database does not match its ledger
     */
    void populate() throws IOException {
        Path sizesFile = data.resolve("sizes");
        Path completeMarker = data.resolve("filled");
        String sizes = open + " open, " + closed + " closed";
        if (!Files.exists(data)) {
            Files.setPosixFilePermissions(Files.createDirectories(data), PosixFilePermissions.fromString("rwx------"));
            Files.writeString(sizesFile, sizes);
        }
        if (!Files.exists(sizesFile) || !Files.readString(sizesFile).equals(sizes)) {
            throw new IOException(data + " was not created with " + sizes + "; delete it, or choose another directory");
        }
        if (Files.exists(completeMarker)) {
            return;
        }
        long start = System.nanoTime();
        try (LedgerNode ledgerNode = LedgerNode.start(LedgerNodeConfig.singleMachine(ORIGIN, data));
                Engine engine = EngineNode.start(config(), ledgerNode.ledger(), ledgerNode.subjectKeys())) {
            BulkCaseLoader loader = new BulkCaseLoader(engine, ledgerNode.subjectKeys(), Clock.systemUTC());
            // Avoids the common pool, which Ratis needs and which has only one thread on two cores.
            CompletableFuture<Void> closedTasks = CompletableFuture.runAsync(
                    () -> loader.loadClosedTasks(closed), Thread.ofPlatform().daemon()::start);
            loader.loadOpenTasks(open);
            closedTasks.join();
            ((EngineNode) engine).runBackgroundTasks(); // archives the rest
            engine.cases().list(PermitServiceFixture.FOUNDER, "", 0, 1); // waits for the projection
            ClerkAccounts.provision(engine.accounts());
            System.out.printf("%,d open and %,d closed tasks: %.0f s%n", open, closed, Timing.secondsSince(start));
            IntegrityService.Status status = engine.integrity().check(INTEGRITY_CHECK_TIMEOUT);
            if (status.checked().isEmpty() || !status.isConsistent()) {
                throw new IOException("the database in " + data + " does not match its ledger: " + status);
            }
            System.out.printf("%,d rows match the ledger: %.0f s%n", status.rows(), Timing.secondsSince(start));
        }

        Files.createFile(completeMarker);
    }

    private EngineConfig config() {
        EngineConfig base = EngineVariant.config(new EngineConfig.Database.H2(data.resolve("engine/h2")));
        List<ServiceBundle> services = new ArrayList<>(base.services());
        services.add(PermitServiceFixture.bundle());
        return new EngineConfig(base.nodeId(), base.database(), base.clock(), services, base.checks(), false)
                .withDataDirectory(data.resolve("engine"))
                .withArchiveDelay(Duration.ZERO);
    }
}

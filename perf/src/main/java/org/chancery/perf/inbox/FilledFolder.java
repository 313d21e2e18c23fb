package org.chancery.perf.inbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineNode;
import org.chancery.engine.Integrity;
import org.chancery.engine.ServiceBundle;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.chancery.perf.gate.Variant;

/**
 * A data directory with the given numbers of open and closed tasks, which the application opens with {@link #ORIGIN}.
 */
record FilledFolder(Path data, int open, int closed) {

    static final String ORIGIN = "bench.chancery/inbox";

    private static final Duration COMPARING = Duration.ofHours(1);

    /**
     * Writes the data that earlier runs have not.
     *
     * @throws IOException if the directory holds different data, or its database does not match its ledger
     */
    void fill() throws IOException {
        Path begunWith = data.resolve("sizes");
        Path filled = data.resolve("filled");
        String sizes = open + " open, " + closed + " closed";
        if (!Files.exists(data)) {
            Files.setPosixFilePermissions(Files.createDirectories(data), PosixFilePermissions.fromString("rwx------"));
            Files.writeString(begunWith, sizes);
        }
        if (!Files.exists(begunWith) || !Files.readString(begunWith).equals(sizes)) {
            throw new IOException(data + " was not begun with " + sizes + "; delete it, or name another folder");
        }
        if (Files.exists(filled)) {
            return;
        }
        long begun = System.nanoTime();
        try (Quorum quorum = Quorum.start(QuorumConfig.singleMachine(ORIGIN, data));
                Engine engine = EngineNode.start(config(), quorum.ledger(), quorum.personKeys())) {
            Filling filling = new Filling(engine, quorum.personKeys(), Clock.systemUTC());
            // Avoids the common pool, which Ratis needs and which has only one thread on two cores.
            CompletableFuture<Void> beside = CompletableFuture.runAsync(
                    () -> filling.closed(closed), Thread.ofPlatform().daemon()::start);
            filling.open(open);
            beside.join();
            System.out.printf(Locale.ROOT, "%,d open and %,d closed tasks: %.0f s%n", open, closed, since(begun));
            Integrity.Status status = engine.integrity().check(COMPARING);
            if (status.checked().isEmpty() || !status.agrees()) {
                throw new IOException("the database in " + data + " is not what its ledger says: " + status);
            }
            System.out.printf(Locale.ROOT, "%,d rows are what the ledger says: %.0f s%n", status.rows(), since(begun));
        }
        ClerkAccounts.write(data);
        Files.createFile(filled);
    }

    private EngineConfig config() {
        EngineConfig p01 = Variant.config(new EngineConfig.Database.H2(data.resolve("engine/h2")));
        List<ServiceBundle> services = new ArrayList<>(p01.services());
        services.add(Permits.bundle());
        return new EngineConfig(p01.nodeId(), p01.database(), p01.clock(), services, p01.checks(), false)
                .keepingIn(data.resolve("engine"));
    }

    private static double since(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}

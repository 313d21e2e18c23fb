package org.chancery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.chancery.ledger.Cluster;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.Signing;
import org.chancery.ledger.TrialPorts;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Audits one stopped node of a cluster while the others keep running. */
@Tag(Suite.CLUSTER)
class ClusterAuditIT {

    private static final String ORIGIN = "chancery.test/audited";

    @TempDir
    private Path temp;

    private Quorum start(Cluster.Seat seat) {
        return Quorum.start(new QuorumConfig(ORIGIN, seat.data(), List.of(), Duration.ofSeconds(4), 0));
    }

    @Test
    void aStandingNodeIsAuditedBesideTheRunningOnes() throws IOException {
        List<Cluster.Seat> seats = new ArrayList<>();
        for (int node = 1; node <= 3; node++) {
            Path folder = temp.resolve("node-" + node);
            DataFolder.take(folder).close(); // creates it with owner-only permissions
            seats.add(new Cluster.Seat(folder, "127.0.0.1", TrialPorts.next()));
        }
        Cluster.found(ORIGIN, seats, Signing.PLAIN);
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        CompletableFuture<Quorum> other = CompletableFuture.supplyAsync(() -> start(seats.get(1)));
        try (Quorum first = start(seats.get(0));
                Quorum second = other.join();
                PrintStream out = new PrintStream(told, true, StandardCharsets.UTF_8)) {
            first.ledger().members().orElseThrow().mayLead(true);
            second.ledger().members().orElseThrow().mayLead(true);
            start(seats.get(2)).close(); // has run once and is now stopped
            int code = new AuditCommand(Locale.ENGLISH, out, out)
                    .run(List.of(seats.get(2).data().toString(), "--conformance", "--chancery.origin=" + ORIGIN));
            assertThat(code).as(told.toString(StandardCharsets.UTF_8)).isEqualTo(AuditCommand.AGREES);
        }
    }
}

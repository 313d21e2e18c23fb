package org.chancery.engine.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.node.TimerSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the scanner keeps running after its state file fails. */
@EachDatabase
class IntegrityScannerTest extends SingleNodeFixture {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    /** The storage engine closes its file permanently after a write failure. */
    @Test
    void fileThatWasClosedIsOpenedAgain() throws Exception {
        Optional<Path> file = Optional.of(directory.resolve("state.mv.db"));
        try (IntegrityScanner scanner = new IntegrityScanner(
                ledger, node.database, node.gate, Clock.systemUTC(), file, TimerSettings.DEFAULT.integrityScan())) {
            scanner.start(List::of, state -> {});
            scanner.awaitScan(TIMEOUT);
            Instant before = scanner.lastScan().orElseThrow().ended();
            scanner.requireState().close();
            startProcess();
            scanner.awaitScan(TIMEOUT);
            assertThat(scanner.lastScan().orElseThrow().ended()).isAfter(before);
            assertThat(scanner.findings().count()).isZero();
            assertThat(scanner.isFailing()).isFalse();
        }
    }
}

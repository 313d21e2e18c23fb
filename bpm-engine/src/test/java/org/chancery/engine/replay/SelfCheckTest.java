package org.chancery.engine.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.TimerSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the scanner keeps running after its state file fails. */
@EachDatabase
class SelfCheckTest extends OneNode {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    /** The storage engine closes its file permanently after a write failure. */
    @Test
    void aFileThatWasClosedIsOpenedAgain() throws Exception {
        Optional<Path> file = Optional.of(folder.resolve("state.mv.db"));
        try (SelfCheck check = new SelfCheck(
                ledger, node.database, node.gate, Clock.systemUTC(), file, TimerSettings.DEFAULT.selfCheck())) {
            check.start(List::of, state -> {});
            check.await(PATIENCE);
            Instant before = check.last().orElseThrow().ended();
            check.current().close();
            begin();
            check.await(PATIENCE);
            assertThat(check.last().orElseThrow().ended()).isAfter(before);
            assertThat(check.found().count()).isZero();
            assertThat(check.isFailing()).isFalse();
        }
    }
}

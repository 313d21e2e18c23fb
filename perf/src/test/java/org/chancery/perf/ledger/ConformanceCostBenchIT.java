package org.chancery.perf.ledger;

import static org.assertj.core.api.Assertions.assertThatNoException;

import java.nio.file.Path;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the benchmark at its smallest size. It throws if the checker has a finding. */
@Tag(Suite.INTEROP)
class ConformanceCostBenchIT {

    @Test
    void copiesOfTheRecordedCaseConform(@TempDir Path directory) {
        assertThatNoException().isThrownBy(() -> ConformanceCostBench.run(directory, 100));
    }
}

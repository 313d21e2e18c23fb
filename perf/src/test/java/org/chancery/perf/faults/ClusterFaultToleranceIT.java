package org.chancery.perf.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.chancery.perf.hosts.VirtualHosts;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects one fault of each kind into one node of three while clients work in two shards. Nothing may be lost,
 * duplicated or misreported. This seed slows a disk, then partitions a leader, suspends one, sets one's clock an hour
 * ahead and kills one.
 */
@Requires({Tool.TEST_HOSTS, Tool.POSTGRESQL})
@Tag(Suite.FAULTS)
class ClusterFaultToleranceIT {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS) // keeps the nodes' output for diagnosis
    private Path directory;

    @Test
    void othersContinueAndAllAgreeAfterwards() throws Exception {
        assertThat(VirtualHosts.findMissingPrerequisite()).isEmpty();
        long seed = Long.getLong("survive.seed", 20264988);
        assertThat(new ClusterFaultRunner(directory, seed, System.out).run(Duration.ZERO))
                .isEmpty();
    }

    /** The run above leaves out faults that this machine cannot cause. This test makes that visible, as a skip. */
    @Test
    @Requires(Tool.DISK_THROTTLING)
    void noFaultIsLeftOut() {
        assertThat(NodeFault.unsupported(true)).isEmpty();
    }
}

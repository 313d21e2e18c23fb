package org.chancery.features.city.twin.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.chancery.features.city.twin.IngestFault;
import org.junit.jupiter.api.Test;

class DeviceFaultThrottleTest {

    private long nanos;
    private final DeviceFaultThrottle faults = new DeviceFaultThrottle(InstantSource.fixed(Instant.EPOCH), () -> nanos);

    @Test
    void floodIsReportedInFewEventsThatAddUpToAllOfIt() {
        List<IngestFault> emitted = new ArrayList<>();
        for (int message = 0; message < 50_000; message++) {
            faults.record("device-" + message % 5_000, IngestFault.Kind.FORGED, 1, Map.of());
            if (message % 50 == 0) {
                emitted.addAll(faults.drainDue());
            }
        }
        assertThat(emitted).hasSize(DeviceFaultThrottle.MAX_ATTRIBUTED + 1);

        nanos += DeviceFaultThrottle.WINDOW.toNanos();
        emitted.addAll(faults.drainDue());

        assertThat(emitted).hasSize(2 * (DeviceFaultThrottle.MAX_ATTRIBUTED + 1));
        assertThat(emitted.stream().mapToLong(IngestFault::count).sum()).isEqualTo(50_000);
        assertThat(emitted)
                .as("a sum is shown to all, and so names nobody's household")
                .filteredOn(fault -> fault.device().isEmpty())
                .extracting(IngestFault::details)
                .containsOnly(Map.of("why", "many"));
    }

    @Test
    void aLossNeverWaits() {
        for (int gap = 0; gap < 3; gap++) {
            faults.record("meter", IngestFault.Kind.GAP, 2, Map.of());
            assertThat(faults.drainDue()).extracting(IngestFault::count).containsExactly(2L);
        }
    }
}

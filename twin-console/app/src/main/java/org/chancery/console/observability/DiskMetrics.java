package org.chancery.console.observability;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.chancery.ledger.DiskSpace;
import org.springframework.stereotype.Component;

/** Metrics on the node's free disk space, which all shards share. */
@Component
public class DiskMetrics implements MeterBinder {

    private final DiskSpace disk;

    public DiskMetrics(DiskSpace disk) {
        this.disk = disk;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("chancery.disk.free", disk, DiskSpace::free)
                .description("Free space on the fullest disk")
                .baseUnit("bytes")
                .register(registry);
        Gauge.builder("chancery.disk.min.free", disk, DiskSpace::minFree)
                .description("Free space below which writes stop")
                .baseUnit("bytes")
                .register(registry);
    }
}

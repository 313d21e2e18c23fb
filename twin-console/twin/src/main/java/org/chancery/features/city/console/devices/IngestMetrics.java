package org.chancery.features.city.console.devices;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.function.ToDoubleFunction;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.twin.DigitalTwin;
import org.chancery.features.city.twin.IngestService.Status;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Metrics on this node's device message throughput and backlog. All are 0 if the twin is disabled. */
@Component
public class IngestMetrics implements MeterBinder {

    private final ObjectProvider<DigitalTwin> twin;

    public IngestMetrics(ObjectProvider<DigitalTwin> twin) {
        this.twin = twin;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        gauge(registry, "accepting", "1 while this node accepts messages", status -> status.accepting() ? 1 : 0);
        gauge(registry, "pending", "Messages that are not committed yet", Status::pending);
        gauge(registry, "capacity", "Queue size at which backpressure is applied to devices", Status::capacity);
        counter(registry, "readings", "Readings committed", Status::readings);
        counter(registry, "faults", "Messages that were lost, rejected or affected by clock skew", Status::faults);
    }

    private void gauge(MeterRegistry registry, String name, String description, ToDoubleFunction<Status> value) {
        Gauge.builder("chancery.ingest." + name, twin, orZero(value))
                .description(description)
                .register(registry);
    }

    private void counter(MeterRegistry registry, String name, String description, ToDoubleFunction<Status> value) {
        FunctionCounter.builder("chancery.ingest." + name, twin, orZero(value))
                .description(description)
                .register(registry);
    }

    private static ToDoubleFunction<ObjectProvider<DigitalTwin>> orZero(ToDoubleFunction<Status> value) {
        return provider -> {
            DigitalTwin city = provider.getIfAvailable();
            return city == null ? 0 : value.applyAsDouble(city.ingestStatus(Actor.TWIN));
        };
    }
}

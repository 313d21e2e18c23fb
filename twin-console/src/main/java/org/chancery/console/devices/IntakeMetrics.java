package org.chancery.console.devices;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.function.ToDoubleFunction;
import org.chancery.engine.ControlRoom;
import org.chancery.twin.Intake.Standing;
import org.chancery.twin.Twin;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Metrics on this node's device message throughput and backlog. All are 0 if the twin is disabled. */
@Component
public class IntakeMetrics implements MeterBinder {

    private final ObjectProvider<Twin> twin;

    public IntakeMetrics(ObjectProvider<Twin> twin) {
        this.twin = twin;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        gauge(registry, "taking", "1 while this node accepts messages", standing -> standing.taking() ? 1 : 0);
        gauge(registry, "waiting", "Messages that are not committed yet", Standing::waiting);
        gauge(registry, "room", "Queue size at which backpressure is applied to devices", Standing::room);
        counter(registry, "readings", "Readings committed", Standing::readings);
        counter(registry, "faults", "Messages that were lost, rejected or affected by clock skew", Standing::faults);
    }

    private void gauge(MeterRegistry registry, String name, String meaning, ToDoubleFunction<Standing> value) {
        Gauge.builder("chancery.intake." + name, twin, of(value))
                .description(meaning)
                .register(registry);
    }

    private void counter(MeterRegistry registry, String name, String meaning, ToDoubleFunction<Standing> value) {
        FunctionCounter.builder("chancery.intake." + name, twin, of(value))
                .description(meaning)
                .register(registry);
    }

    private static ToDoubleFunction<ObjectProvider<Twin>> of(ToDoubleFunction<Standing> value) {
        return provided -> {
            Twin city = provided.getIfAvailable();
            return city == null ? 0 : value.applyAsDouble(city.intake(ControlRoom.TWIN));
        };
    }
}

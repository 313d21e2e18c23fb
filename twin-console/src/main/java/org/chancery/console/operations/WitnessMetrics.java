package org.chancery.console.operations;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.chancery.engine.Engine;
import org.chancery.ledger.Judgement;
import org.chancery.ledger.Lawfulness;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.WitnessStatus;
import tools.jackson.databind.json.JsonMapper;

/**
 * Metrics on each witness's findings and on its cosigning and conformance lag, in entries and in seconds. As in the
 * node itself, the list of witnesses is read when the shard starts.
 */
class WitnessMetrics implements MeterBinder {

    private static final JsonMapper JSON = new JsonMapper();

    private final Ledger ledger;
    private final Tags shard;
    private final Clock clock;

    WitnessMetrics(Engine engine, Tags shard, Clock clock) {
        this.shard = shard;
        this.ledger = engine.ledger();
        this.clock = clock;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        for (WitnessStatus witness : ledger.witnesses().status()) {
            String name = witness.name();
            lag("chancery.cosign.lag", "not yet cosigned by this witness", name, this::cosigned, registry);
            lag("chancery.conformance.lag", "not yet checked by this witness", name, this::judged, registry);
            figure("chancery.deviations", "", "Deviations that this witness lists", name, registry, this::deviations);
            figure("chancery.split.views", "", "Split views of the log detected by this witness", name, registry, this::splitViews);
        }
    }

    private void lag(String name, String what, String witness, ToLongFunction<String> reached, MeterRegistry registry) {
        figure(name, "entries", "Entries " + what, witness, registry, one -> size() - reached.applyAsLong(one));
        figure(
                name,
                "seconds",
                "Age of the oldest entry " + what,
                witness,
                registry,
                one -> age(reached.applyAsLong(one)));
    }

    private void figure(
            String name,
            String unit,
            String what,
            String witness,
            MeterRegistry registry,
            ToDoubleFunction<String> value) {
        Gauge.builder(unit.isEmpty() ? name : name + "." + unit, witness, value)
                .description(what)
                .tag("witness", witness)
                .tags(shard)
                .strongReference(true)
                .register(registry);
    }

    private long size() {
        return ledger.head().size();
    }

    private long cosigned(String witness) {
        return status(witness).head().size();
    }

    private double splitViews(String witness) {
        return status(witness).splitViews();
    }

    private WitnessStatus status(String witness) {
        return ledger.witnesses().status().stream()
                .filter(one -> one.name().equals(witness))
                .findFirst()
                .orElseThrow();
    }

    /** A witness signs its statements with a separate key named {@code WITNESS/lawfulness}. */
    private Stream<Lawfulness> statements(String witness) {
        return ledger.witnesses().lawfulness().stream()
                .filter(said -> said.witness().startsWith(witness + "/"));
    }

    /** Returns the number of entries covered by the witness's conformance statement, or 0 if there is none. */
    private long judged(String witness) {
        return statements(witness)
                .map(Lawfulness::head)
                .mapToLong(head -> head.size())
                .max()
                .orElse(0);
    }

    private double deviations(String witness) {
        return statements(witness)
                .mapToLong(said -> said.findings().stream()
                        .filter(Judgement.Deviation.class::isInstance)
                        .count())
                .max()
                .orElse(0);
    }

    /** Returns the seconds since the entry's timestamp, or 0 if the entry does not exist yet. */
    private double age(long entry) {
        if (entry >= size()) {
            return 0;
        }
        String made =
                JSON.readTree(ledger.leaf(entry).publicPart()).path("time").asString();
        return Math.max(
                0, Duration.between(Instant.parse(made), clock.instant()).toMillis() / 1000.0);
    }
}

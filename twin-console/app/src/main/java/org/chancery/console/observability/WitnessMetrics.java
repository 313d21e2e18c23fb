package org.chancery.console.observability;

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
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.engine.api.node.Engine;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.WitnessStatus;
import tools.jackson.databind.json.JsonMapper;

/**
 * Metrics on rejected records, on each witness's findings and on its cosigning and conformance lag, in entries and in seconds. As in the
 * node itself, the list of witnesses is read when the shard starts.
 */
class WitnessMetrics implements MeterBinder {

    private static final JsonMapper JSON = JsonMapper.shared();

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
        Gauge.builder("chancery.rejected.records", this, WitnessMetrics::rejectedRecords)
                .description("Invalid records of which this node holds the evidence")
                .tags(shard)
                .strongReference(true)
                .register(registry);
        for (WitnessStatus witness : ledger.witnesses().status()) {
            String name = witness.name();
            lagGauges("chancery.cosign.lag", "not yet cosigned by this witness", name, this::cosignedSize, registry);
            lagGauges("chancery.conformance.lag", "not yet checked by this witness", name, this::checkedSize, registry);
            gauge("chancery.deviations", "", "Deviations that this witness lists", name, registry, this::deviations);
            gauge(
                    "chancery.split.views",
                    "",
                    "Split views of the log detected by this witness",
                    name,
                    registry,
                    this::splitViews);
        }
    }

    private void lagGauges(
            String name, String description, String witness, ToLongFunction<String> reached, MeterRegistry registry) {
        gauge(name, "entries", "Entries " + description, witness, registry, one -> size() - reached.applyAsLong(one));
        gauge(
                name,
                "seconds",
                "Age of the oldest entry " + description,
                witness,
                registry,
                one -> ageSeconds(reached.applyAsLong(one)));
    }

    private void gauge(
            String name,
            String unit,
            String description,
            String witness,
            MeterRegistry registry,
            ToDoubleFunction<String> value) {
        Gauge.builder(unit.isEmpty() ? name : name + "." + unit, witness, value)
                .description(description)
                .tag("witness", witness)
                .tags(shard)
                .strongReference(true)
                .register(registry);
    }

    private int rejectedRecords() {
        return ledger.consortium()
                .map(consortium -> consortium.rejectedEntries().size())
                .orElse(0);
    }

    private long size() {
        return ledger.head().size();
    }

    private long cosignedSize(String witness) {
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
    private Stream<ConformanceStatement> statements(String witness) {
        return ConformanceService.of(ledger.witnesses()).conformanceStatements().stream()
                .filter(statement -> statement.witness().startsWith(witness + "/"));
    }

    /** Returns the number of entries covered by the witness's conformance statement, or 0 if there is none. */
    private long checkedSize(String witness) {
        return statements(witness)
                .map(ConformanceStatement::head)
                .mapToLong(head -> head.size())
                .max()
                .orElse(0);
    }

    private double deviations(String witness) {
        return statements(witness)
                .mapToLong(statement -> statement.findings().stream()
                        .filter(ConformanceFinding.Deviation.class::isInstance)
                        .count())
                .max()
                .orElse(0);
    }

    /** Returns the seconds since the entry's timestamp, or 0 if the entry does not exist yet. */
    private double ageSeconds(long entry) {
        if (entry >= size()) {
            return 0;
        }
        String timestamp =
                JSON.readTree(ledger.leaf(entry).publicPart()).path("time").asString();
        return Math.max(
                0, Duration.between(Instant.parse(timestamp), clock.instant()).toMillis() / 1000.0);
    }
}

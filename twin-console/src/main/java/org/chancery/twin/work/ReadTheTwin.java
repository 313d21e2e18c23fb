package org.chancery.twin.work;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.chancery.engine.Dispatch;
import org.chancery.engine.Dispatch.Job;
import org.chancery.twin.Entity;
import org.chancery.twin.Mirror;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.State;

/**
 * Reads twin data for a case step whose model states a purpose. This is the only way that personal readings leave the
 * twin, and the engine records the access with the values. A missing attribute or an untrusted reading yields null.
 *
 * <p>A model that does not need the value requests {@code energyQuality} instead of {@code energy}, and gets the name
 * of the latest reading's {@link Quality}. Variables are stored in plaintext, so for a household device either result
 * becomes a {@linkplain Dispatch.Personal personal field}.
 *
 * @param current throws while this node is behind, in which case the job is retried later
 */
public record ReadTheTwin(Supplier<Mirror> current) implements Topic {

    private static final String QUALITY = "Quality";
    private static final int MOST_REJECTED = 1_000;

    @Override
    public String name() {
        return Dispatch.READ;
    }

    @Override
    public Map<String, Object> work(Job job) {
        Mirror mirror = current.get();
        State city = mirror.now();
        Optional<Entity> entity = city.entity(job.entity());
        Map<String, Reading> reported = city.reported(job.entity());
        Map<String, Object> read = new HashMap<>();
        for (String name : job.properties().getOrDefault("workerResults", "").split("[,\\s]+")) {
            if (name.isEmpty()) {
                continue;
            }
            Reading reading = reported.getOrDefault(name, reported.get(name.replaceFirst(QUALITY + "$", "")));
            Optional<Object> told = Optional.ofNullable(reading)
                    .flatMap(it -> name.equals(it.attribute()) ? trusted(it) : quality(it, mirror));
            read.put(
                    name,
                    reading != null && mirror.isPersonal(job.entity())
                            ? new Dispatch.Personal(told.map(ReadTheTwin::text).orElse(""))
                            : told.or(() -> entity.flatMap(it -> described(it, name)))
                                    .orElse(null));
        }
        return read;
    }

    private static Optional<Object> trusted(Reading reading) {
        return Optional.of(reading.value()).filter(any -> reading.quality() == Quality.TRUSTED);
    }

    /** Returns the latest quality from the history, which also has rejected readings. Empty for an erased reading. */
    private static Optional<Object> quality(Reading shown, Mirror mirror) {
        return mirror.readings(shown.device(), shown.attribute(), shown.at(), Instant.MAX, MOST_REJECTED).stream()
                .max(Comparator.comparingLong(Reading::sequence))
                .filter(latest -> latest.value() instanceof Double || latest.value() instanceof String)
                .map(latest -> latest.quality().name());
    }

    private static String text(Object value) {
        return value instanceof Double number
                ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
                : value.toString();
    }

    /** Returns a value that fits in a variable: a scalar, or the first target of a relationship. */
    private static Optional<Object> described(Entity entity, String attribute) {
        return entity.value(attribute)
                .filter(value -> value instanceof String || value instanceof Number || value instanceof Boolean)
                .or(() -> entity.links(attribute).stream().findFirst());
    }
}

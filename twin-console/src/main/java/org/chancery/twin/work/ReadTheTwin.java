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
 * The one way by which what a personal device reports leaves the twin: a step whose model names its purpose. The engine
 * records the access with the values. An attribute that the entity lacks, or whose reading is not trusted, is null. A model
 * that can do without the value asks for {@code energyQuality} instead of {@code energy}: the name of the latest reading's
 * {@link Quality}. Variables stand in clear, so of a household's device either becomes a {@linkplain Dispatch.Personal
 * personal field} instead.
 *
 * @param current refuses while this node is behind: the step is done later then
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

    /** Those that were rejected since are in the history only. Nothing is told of one that was erased. */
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

    /** What fits into a variable: a plain value, or the first entity that it points to. */
    private static Optional<Object> described(Entity entity, String attribute) {
        return entity.value(attribute)
                .filter(value -> value instanceof String || value instanceof Number || value instanceof Boolean)
                .or(() -> entity.links(attribute).stream().findFirst());
    }
}

package org.chancery.twin.ingest;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.chancery.twin.Uplink.Actuator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles commands on the device side. Applies an authentic command if its number is the highest so far, and repeats
 * the response whenever the latest command is resent. Not thread-safe.
 */
final class Obedience {

    private static final Logger LOG = LoggerFactory.getLogger(Obedience.class);

    private record Done(long number, Optional<String> refusal) {}

    private final Map<String, DeviceKey> keys;
    private final InstantSource clock;
    private final Consumer<String> up;
    private final Map<String, Done> last = new HashMap<>();

    /** Null until an actuator is set. Until then, commands are ignored and the twin resends them. */
    private volatile Actuator actuator;

    Obedience(Map<String, DeviceKey> keys, InstantSource clock, Consumer<String> up) {
        this.keys = keys;
        this.clock = clock;
        this.up = up;
    }

    void through(Actuator actuator) {
        this.actuator = actuator;
    }

    void obey(String text) {
        Line.parse(text)
                .filter(signed -> actuator != null && signed.line().kind() == Line.Kind.ORDER)
                .filter(signed -> keys.containsKey(signed.line().device()))
                .filter(signed -> signed.isBy(keys.get(signed.line().device())))
                .ifPresent(signed -> obey(signed.line()));
    }

    private void obey(Line order) {
        Done done = last.get(order.device());
        if (done == null || order.number() > done.number()) {
            answer(order, Map.of("stage", "acknowledged"));
            done = new Done(
                    order.number(), clock.instant().isAfter(order.time()) ? Optional.of("lapsed") : apply(order));
            last.put(order.device(), done);
        }
        if (order.number() == done.number()) {
            answer(
                    order,
                    done.refusal()
                            .map(reason -> Map.of("stage", "refused", "reason", reason))
                            .orElse(Map.of("stage", "applied")));
        }
    }

    private Optional<String> apply(Line order) {
        try {
            Map<String, Object> content = order.content().orElseThrow();
            return actuator.apply(order.device(), (String) content.get("attribute"), (String) content.get("value"));
        } catch (RuntimeException e) {
            LOG.warn("Failed to apply a command to {}", order.device(), e);
            return Optional.of("failed");
        }
    }

    private void answer(Line order, Map<String, String> content) {
        up.accept(Line.of(Line.Kind.ANSWER, order.device(), order.number(), clock.instant(), content)
                .signed(keys.get(order.device())));
    }
}

package org.chancery.features.city.twin.ingest;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.chancery.features.city.twin.DeviceUplink.Actuator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles commands on the device side. Applies an authentic command if its number is the highest so far, and repeats
 * the response whenever the latest command is resent. Not thread-safe.
 */
final class DeviceCommandReceiver {

    private static final Logger LOG = LoggerFactory.getLogger(DeviceCommandReceiver.class);

    private record Result(long number, Optional<String> rejection) {}

    private final Map<String, DeviceKey> keys;
    private final InstantSource clock;
    private final Consumer<String> uplink;
    private final Map<String, Result> lastResults = new HashMap<>();

    /** Null until an actuator is set. Until then, commands are ignored and the twin resends them. */
    private volatile Actuator actuator;

    DeviceCommandReceiver(Map<String, DeviceKey> keys, InstantSource clock, Consumer<String> uplink) {
        this.keys = keys;
        this.clock = clock;
        this.uplink = uplink;
    }

    void setActuator(Actuator actuator) {
        this.actuator = actuator;
    }

    void handle(String text) {
        DeviceMessage.parse(text)
                .filter(signed -> actuator != null && signed.message().kind() == DeviceMessage.Kind.ORDER)
                .filter(signed -> keys.containsKey(signed.message().device()))
                .filter(signed -> signed.isSignedBy(keys.get(signed.message().device())))
                .ifPresent(signed -> handle(signed.message()));
    }

    private void handle(DeviceMessage command) {
        Result result = lastResults.get(command.device());
        if (result == null || command.number() > result.number()) {
            respond(command, Map.of("stage", "acknowledged"));
            result = new Result(
                    command.number(), clock.instant().isAfter(command.time()) ? Optional.of("lapsed") : apply(command));
            lastResults.put(command.device(), result);
        }
        if (command.number() == result.number()) {
            respond(
                    command,
                    result.rejection()
                            .map(reason -> Map.of("stage", "refused", "reason", reason))
                            .orElse(Map.of("stage", "applied")));
        }
    }

    private Optional<String> apply(DeviceMessage command) {
        try {
            Map<String, Object> content = command.content().orElseThrow();
            return actuator.apply(command.device(), (String) content.get("attribute"), (String) content.get("value"));
        } catch (RuntimeException e) {
            LOG.warn("Failed to apply a command to {}", command.device(), e);
            return Optional.of("failed");
        }
    }

    private void respond(DeviceMessage command, Map<String, String> content) {
        uplink.accept(DeviceMessage.of(
                        DeviceMessage.Kind.ANSWER, command.device(), command.number(), clock.instant(), content)
                .sign(keys.get(command.device())));
    }
}

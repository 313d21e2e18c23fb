package org.chancery.features.city.twin.ingest;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.DeviceCommand.Stage;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;

/** The state machine of one device command. Stages only move forward. Not thread-safe. */
final class PendingDeviceCommand {

    /** Measured in system time, because it compensates for network loss. */
    private static final Duration RESEND_INTERVAL = Duration.ofSeconds(2);

    /** One or two readings may have been taken before the command was applied. */
    private static final int MAX_MISMATCHES = 3;

    private static final Pattern REASON_CODE = Pattern.compile("[a-z0-9][a-z0-9-]{0,39}");

    private final long number;
    private final Instant expiresAt;
    private final InstantSource clock;
    private final List<DeviceCommand> pendingUpdates = new ArrayList<>();
    private DeviceCommand command;

    /** In device time; empty until the device has responded to this node. */
    private Optional<Instant> acknowledgedAt = Optional.empty();

    private boolean answered;
    private boolean readBackMatches;
    private int mismatches;
    private long nextSendNanos = System.nanoTime();

    /**
     * @param sent when the command was first sent; in epoch milliseconds, this is its number
     * @param command the command in the stage recorded in the journal
     */
    PendingDeviceCommand(Instant sent, DeviceCommand command, Duration timeout, InstantSource clock) {
        this.number = sent.toEpochMilli();
        this.command = command;
        this.clock = clock;
        this.expiresAt = clock.instant().plus(timeout);
    }

    DeviceCommand command() {
        return command;
    }

    boolean isAwaitingResponse() {
        return !answered && !command.stage().isFinal();
    }

    /** Returns the message for the device if a send or resend is due. */
    Optional<DeviceMessage> pollMessage() {
        if (System.nanoTime() - nextSendNanos < 0) {
            return Optional.empty();
        }
        nextSendNanos = System.nanoTime() + RESEND_INTERVAL.toNanos();
        Map<String, String> content = Map.of("attribute", command.attribute(), "value", command.value());
        return Optional.of(DeviceMessage.of(DeviceMessage.Kind.ORDER, command.device(), number, expiresAt, content));
    }

    void onResponse(DeviceMessage response, Map<String, Object> content) {
        if (response.number() != number) {
            return;
        }
        acknowledgedAt = acknowledgedAt.or(() -> Optional.of(response.time()));
        advanceTo(Stage.ACKNOWLEDGED, "");
        if ("applied".equals(content.get("stage"))) {
            answered = true;
            advanceTo(Stage.APPLIED, "");
            checkReadBack();
        } else if ("refused".equals(content.get("stage"))) {
            answered = true;
            advanceTo(
                    Stage.NOT_APPLIED,
                    content.get("reason") instanceof String code
                                    && REASON_CODE.matcher(code).matches()
                            ? code
                            : "refused");
        }
    }

    /**
     * Checks a reading against the command. A reading may overtake the 'applied' response, but not the acknowledgement.
     */
    void onReading(SensorReading reading) {
        if (reading.attribute().equals(command.attribute())
                && reading.quality().isTimely()
                && acknowledgedAt.filter(since -> !reading.at().isBefore(since)).isPresent()) {
            readBackMatches = reading.quality() == ReadingQuality.TRUSTED && isDesired(reading);
            mismatches += answered && !readBackMatches ? 1 : 0;
            checkReadBack();
        }
    }

    void expireIfDue(Instant now) {
        if (!now.isBefore(expiresAt)) {
            boolean applied = command.stage() == Stage.APPLIED;
            advanceTo(
                    Stage.NOT_APPLIED, !applied ? "no-answer" : mismatches > 0 ? "read-back-differs" : "no-read-back");
        }
    }

    /** Returns the stages reached since the last call. */
    List<DeviceCommand> drainUpdates() {
        List<DeviceCommand> updates = List.copyOf(pendingUpdates);
        pendingUpdates.clear();
        return updates;
    }

    private void checkReadBack() {
        if (answered && readBackMatches) {
            advanceTo(Stage.CONFIRMED, "");
        } else if (mismatches >= MAX_MISMATCHES) {
            advanceTo(Stage.NOT_APPLIED, "read-back-differs");
        }
    }

    private boolean isDesired(SensorReading reading) {
        try {
            return reading.value() instanceof Double value
                    ? value == Double.parseDouble(command.value())
                    : reading.value().equals(command.value());
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private void advanceTo(Stage next, String reason) {
        if (!command.stage().isFinal() && next.compareTo(command.stage()) > 0) {
            Instant now = Instant.ofEpochMilli(clock.millis());
            command = command.withStage(next, now.isAfter(command.at()) ? now : command.at(), reason);
            pendingUpdates.add(command);
        }
    }
}

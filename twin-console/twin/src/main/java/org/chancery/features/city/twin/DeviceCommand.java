package org.chancery.features.city.twin;

import java.time.Instant;

/**
 * A command from a case to a device, with its current stage. Each stage is an event with the same id.
 *
 * @param id stable for a given step of a given case, which makes the command idempotent
 * @param attribute the attribute to set to {@code value}
 * @param at when this stage was reached
 * @param reason for {@link Stage#NOT_APPLIED}, a code such as {@code no-answer}; otherwise empty
 */
public record DeviceCommand(
        String id,
        String caseNumber,
        String device,
        String attribute,
        String value,
        Stage stage,
        Instant at,
        String reason)
        implements TwinEvent {

    public enum Stage {
        SENT,
        ACKNOWLEDGED,
        /** The device reports that it applied the command. */
        APPLIED,
        /** A later reading shows the new value. */
        CONFIRMED,
        NOT_APPLIED;

        public boolean isFinal() {
            return this == CONFIRMED || this == NOT_APPLIED;
        }
    }

    public DeviceCommand withStage(Stage next, Instant when, String newReason) {
        return new DeviceCommand(id, caseNumber, device, attribute, value, next, when, newReason);
    }
}

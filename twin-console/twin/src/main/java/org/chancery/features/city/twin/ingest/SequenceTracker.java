package org.chancery.features.city.twin.ingest;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinReadModel;
import org.chancery.features.city.twin.ingest.DeviceKeyCache.EnrolledDevice;
import org.chancery.features.city.twin.ingest.IngestQueue.Delivery;

/**
 * Tracks each device's last sequence number. It is normally recovered from the current readings, and stored as a
 * document only if a message leaves no visible reading. Not thread-safe; valid only while this node leads.
 */
final class SequenceTracker {

    /**
     * A device numbers its messages from 1 under each key and stays below this. The twin's sequence continues across
     * keys.
     */
    static final long NUMBERS_PER_KEY = 10_000_000_000L;

    private static final String COLLECTION = "sequences";
    private static final long UNKNOWN_EPOCH = -1;

    private static final class DeviceState {
        private long last;
        private Instant newest = Instant.EPOCH;

        /** The sender's connection epoch when it last delivered a new message. */
        private long acceptedEpoch = UNKNOWN_EPOCH;

        private long redeliveryEpoch = UNKNOWN_EPOCH;
        private long lastRedelivered;
    }

    private final TwinReadModel readModel;
    private final DeviceFaultThrottle faults;
    private final IngestFault.Kind duplicateKind;
    private final Map<String, DeviceState> states = new HashMap<>();

    /** @param duplicateKind the fault kind for a duplicate that a lost acknowledgement cannot explain */
    SequenceTracker(TwinReadModel readModel, DeviceFaultThrottle faults, IngestFault.Kind duplicateKind) {
        this.readModel = readModel;
        this.faults = faults;
        this.duplicateKind = duplicateKind;
    }

    static long sequence(EnrolledDevice device, long number) {
        return (device.keyVersion() - 1) * NUMBERS_PER_KEY + number;
    }

    /** Returns whether a message is new, and records a fault for a preceding gap or a replay. */
    boolean accept(EnrolledDevice device, long number, Delivery delivery) {
        DeviceState state = states.computeIfAbsent(device.id(), this::restore);
        long last = Math.max(0, state.last - sequence(device, 0));
        if (number <= last) {
            if (!isRedelivery(state, sequence(device, number), delivery)) {
                faults.record(device.id(), duplicateKind, 1, Map.of("number", "" + number, "last", "" + last));
            }
            return false;
        }
        if (number > last + 1) {
            Map<String, String> missing = Map.of("from", "" + (last + 1), "to", "" + (number - 1));
            faults.record(device.id(), IngestFault.Kind.GAP, number - last - 1, missing);
        }
        state.last = sequence(device, number);
        state.acceptedEpoch = delivery.connectionEpoch();
        return true;
    }

    /** Returns whether a just-accepted message is no older than the device's last non-rejected one. */
    boolean isInOrder(EnrolledDevice device, Instant time) {
        Instant newest = states.get(device.id()).newest;
        return newest.isAfter(Instant.EPOCH) && !time.isBefore(newest);
    }

    /**
     * Detects redelivery: a sender that may have missed acknowledgements resends each message once, in order, before
     * any new one.
     */
    private static boolean isRedelivery(DeviceState state, long sequence, Delivery delivery) {
        if (delivery.duplicate()) {
            return true;
        }
        if (state.acceptedEpoch == delivery.connectionEpoch()
                || state.redeliveryEpoch == delivery.connectionEpoch() && sequence <= state.lastRedelivered) {
            return false;
        }
        state.redeliveryEpoch = delivery.connectionEpoch();
        state.lastRedelivered = sequence;
        return true;
    }

    /** Returns the events to commit after these readings so that the next leader can restore the sequence numbers. */
    List<TwinEvent> sequenceMarkers(List<SensorReading> readings) {
        Map<String, Long> visible = new HashMap<>();
        Map<String, DeviceState> advanced = new LinkedHashMap<>();
        for (SensorReading reading : readings) {
            DeviceState state =
                    advanced.computeIfAbsent(reading.device(), id -> states.computeIfAbsent(id, this::restore));
            if (reading.quality().verdict() != ReadingQuality.Verdict.REJECT
                    && reading.at().isAfter(state.newest)) {
                state.newest = reading.at();
                visible.put(reading.device(), reading.sequence());
            } else if (reading.isVouchedByGateway()) {
                visible.remove(reading.device()); // it may replace the signed reading that holds the last number
            }
        }
        List<TwinEvent> markers = new ArrayList<>();
        advanced.forEach((device, state) -> {
            if (visible.getOrDefault(device, 0L) != state.last) {
                markers.add(new TwinEvent.DocumentStored(COLLECTION, device, Optional.of(Long.toString(state.last))));
            }
        });
        return markers;
    }

    private DeviceState restore(String device) {
        DeviceState state = new DeviceState();
        state.last = readModel.document(COLLECTION, device).map(Long::parseLong).orElse(0L);
        for (SensorReading reading : readModel.now().reported(device).values()) {
            state.last = Math.max(state.last, reading.sequence());
            state.newest = reading.at().isAfter(state.newest) ? reading.at() : state.newest;
        }
        return state;
    }
}

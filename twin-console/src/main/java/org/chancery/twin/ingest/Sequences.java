package org.chancery.twin.ingest;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.twin.Event;
import org.chancery.twin.Fault;
import org.chancery.twin.Mirror;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.ingest.Inbox.Parcel;
import org.chancery.twin.ingest.Keyring.Holder;

/**
 * Tracks each device's last sequence number. It is normally recovered from the current readings, and stored as a
 * document only if a message leaves no visible reading. Not thread-safe; valid only while this node leads.
 */
final class Sequences {

    /**
     * A device numbers its messages from 1 under each key and stays below this. The twin's sequence continues across
     * keys.
     */
    static final long UNDER_ONE_KEY = 10_000_000_000L;

    private static final String SHELF = "sequences";
    private static final long INHERITED = -1;

    private static final class Track {
        private long last;
        private Instant newest = Instant.EPOCH;

        /** The sender's connection epoch when it last delivered a new message. */
        private long settledAt = INHERITED;

        private long forgivenAt = INHERITED;
        private long forgiven;
    }

    private final Mirror mirror;
    private final Faults faults;
    private final Fault.Kind again;
    private final Map<String, Track> tracks = new HashMap<>();

    /** @param again the fault kind for a duplicate that a lost acknowledgement cannot explain */
    Sequences(Mirror mirror, Faults faults, Fault.Kind again) {
        this.mirror = mirror;
        this.faults = faults;
        this.again = again;
    }

    static long sequence(Holder device, long number) {
        return (device.keys() - 1) * UNDER_ONE_KEY + number;
    }

    /** Returns whether a message is new, and records a fault for a preceding gap or a replay. */
    boolean admits(Holder device, long number, Parcel parcel) {
        Track track = tracks.computeIfAbsent(device.id(), this::inherit);
        long last = Math.max(0, track.last - sequence(device, 0));
        if (number <= last) {
            if (!isRedelivery(track, sequence(device, number), parcel)) {
                faults.note(device.id(), again, 1, Map.of("number", "" + number, "last", "" + last));
            }
            return false;
        }
        if (number > last + 1) {
            Map<String, String> missing = Map.of("from", "" + (last + 1), "to", "" + (number - 1));
            faults.note(device.id(), Fault.Kind.GAP, number - last - 1, missing);
        }
        track.last = sequence(device, number);
        track.settledAt = parcel.breaks();
        return true;
    }

    /** Returns whether a just-accepted message is no older than the device's last non-rejected one. */
    boolean follows(Holder device, Instant time) {
        Instant newest = tracks.get(device.id()).newest;
        return newest.isAfter(Instant.EPOCH) && !time.isBefore(newest);
    }

    /**
     * Detects redelivery: a sender that may have missed acknowledgements resends each message once, in order, before
     * any new one.
     */
    private static boolean isRedelivery(Track track, long sequence, Parcel parcel) {
        if (parcel.again()) {
            return true;
        }
        if (track.settledAt == parcel.breaks() || track.forgivenAt == parcel.breaks() && sequence <= track.forgiven) {
            return false;
        }
        track.forgivenAt = parcel.breaks();
        track.forgiven = sequence;
        return true;
    }

    /** Returns the events to commit after these readings so that the next leader can restore the sequence numbers. */
    List<Event> marks(List<Reading> readings) {
        Map<String, Long> shown = new HashMap<>();
        Map<String, Track> moved = new LinkedHashMap<>();
        for (Reading reading : readings) {
            Track track = moved.computeIfAbsent(reading.device(), tracks::get);
            if (reading.quality().verdict() != Quality.Verdict.REJECT
                    && reading.at().isAfter(track.newest)) {
                track.newest = reading.at();
                shown.put(reading.device(), reading.sequence());
            }
        }
        List<Event> marks = new ArrayList<>();
        moved.forEach((device, track) -> {
            if (shown.getOrDefault(device, 0L) != track.last) {
                marks.add(new Event.Kept(SHELF, device, Optional.of(Long.toString(track.last))));
            }
        });
        return marks;
    }

    private Track inherit(String device) {
        Track track = new Track();
        track.last = mirror.kept(SHELF, device).map(Long::parseLong).orElse(0L);
        for (Reading reading : mirror.now().reported(device).values()) {
            track.last = Math.max(track.last, reading.sequence());
            track.newest = reading.at().isAfter(track.newest) ? reading.at() : track.newest;
        }
        return track;
    }
}

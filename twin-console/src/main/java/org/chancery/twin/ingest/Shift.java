package org.chancery.twin.ingest;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Devices;
import org.chancery.twin.Event;
import org.chancery.twin.Fault;
import org.chancery.twin.Reading;
import org.chancery.twin.ingest.Inbox.Parcel;
import org.chancery.twin.ingest.Keyring.Holder;

/**
 * The ingest state held while this node leads. It is one commit ahead of the journal. If that commit fails, the state
 * is discarded and rebuilt from the read model, as on any other node. Not thread-safe.
 */
record Shift(Keyring keys, Faults faults, Reports reports, OrderBook orders) {

    /** Converts publishes to readings and the events derived from them. */
    List<Event> read(List<Parcel> parcels) {
        List<Reading> readings = new ArrayList<>();
        for (Parcel parcel : parcels) {
            for (String text : Line.split(parcel.payload())) {
                Optional<Line.Signed> signed = Line.parse(text);
                if (signed.isEmpty()) {
                    malformed(parcel, "line");
                } else {
                    author(signed.get(), parcel)
                            .ifPresent(device -> read(device, signed.get().line(), parcel, readings));
                }
            }
        }
        List<Reading> assessed = reports.assess(readings);
        assessed.forEach(orders::see);
        List<Event> events = new ArrayList<>(assessed);
        events.addAll(reports.marks(assessed));
        return events;
    }

    private void read(Holder device, Line line, Parcel parcel, List<Reading> readings) {
        if (line.kind() == Line.Kind.REPORT) {
            readings.addAll(reports.read(device, line, parcel));
        } else if (line.kind() == Line.Kind.CLOCK) {
            reports.hearClock(device, line, parcel);
        } else if (line.kind() != Line.Kind.ANSWER || !orders.hear(line)) {
            malformed(parcel, "answer");
        }
    }

    private Optional<Holder> author(Line.Signed signed, Parcel parcel) {
        String claimed = signed.line().device();
        Holder device = keys.find(claimed).orElse(null);
        if (device == null) {
            String id = Devices.ID.matcher(claimed).matches() ? claimed : "";
            faults.note(
                    "",
                    Fault.Kind.UNKNOWN_DEVICE,
                    1,
                    Map.of("why", "not-enrolled", "id", id, "sender", sender(parcel)));
            return Optional.empty();
        }
        boolean entitled = !sender(parcel).isEmpty()
                && (parcel.sender().equals(device.id()) || parcel.sender().equals(device.gateway()));
        if (!entitled) { // attributed to the sender, or any device could discredit another
            faults.note(sender(parcel), Fault.Kind.FORGED, 1, Map.of("why", "other-sender", "id", claimed));
            return Optional.empty();
        }
        if (!signed.isBy(device.key())) {
            faults.note(device.id(), Fault.Kind.FORGED, 1, Map.of("why", "mac", "sender", sender(parcel)));
            return Optional.empty();
        }
        return Optional.of(device);
    }

    private void malformed(Parcel parcel, String why) {
        faults.note(sender(parcel), Fault.Kind.MALFORMED, 1, Map.of("why", why));
    }

    /**
     * Returns the sender if enrolled, else an empty string. An external broker may admit any client and is unaware of
     * revocations.
     */
    private String sender(Parcel parcel) {
        return keys.find(parcel.sender()).map(Holder::id).orElse("");
    }
}

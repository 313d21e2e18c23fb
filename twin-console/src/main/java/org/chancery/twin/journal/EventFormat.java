package org.chancery.twin.journal;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.chancery.twin.Event;
import org.chancery.twin.Fault;
import org.chancery.twin.Order;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;

/**
 * The binary encoding of events. It stays in the ledger permanently: event kinds and enum constants may be added with a
 * new {@link Batch} version, but never changed. Enums are written by name, so they can be reordered. Repetition is left
 * to compression.
 */
public final class EventFormat {

    private static final int READING = 0;
    private static final int FAULT = 1;
    private static final int ORDER = 2;
    private static final int DESCRIBED = 3;
    private static final int REMOVED = 4;
    private static final int KEPT = 5;

    private EventFormat() {}

    /** @throws IllegalArgumentException if the event holds an unsupported value */
    public static byte[] write(Event event) {
        Packer out = new Packer();
        switch (event) {
            case Reading it ->
                out.number(READING)
                        .text(it.device())
                        .value(it.value())
                        .text(it.quality().name())
                        .text(it.attribute())
                        .number(it.sequence())
                        .number(it.at().toEpochMilli());
            case Fault it ->
                out.number(FAULT)
                        .text(it.device())
                        .text(it.kind().name())
                        .instant(it.at())
                        .number(it.count())
                        .map(it.facts(), out::text);
            case Order it ->
                out.number(ORDER)
                        .text(it.id())
                        .text(it.caseNumber())
                        .text(it.device())
                        .text(it.attribute())
                        .text(it.value())
                        .text(it.stage().name())
                        .instant(it.at())
                        .text(it.reason());
            case Event.Described it -> EntityFormat.write(out.number(DESCRIBED), it.entity());
            case Event.Removed it -> out.number(REMOVED).text(it.id());
            case Event.Kept it ->
                out.number(KEPT)
                        .text(it.shelf())
                        .text(it.key())
                        .list(it.text().stream().toList(), out::text);
        }
        return out.packed();
    }

    public static Event read(byte[] bytes) {
        Unpacker in = new Unpacker(bytes);
        int kind = in.small();
        return switch (kind) {
            case READING -> reading(in);
            case FAULT ->
                new Fault(in.text(), Fault.Kind.valueOf(in.text()), in.instant(), in.number(), in.map(in::text));
            case ORDER ->
                new Order(
                        in.text(),
                        in.text(),
                        in.text(),
                        in.text(),
                        in.text(),
                        Order.Stage.valueOf(in.text()),
                        in.instant(),
                        in.text());
            case DESCRIBED -> new Event.Described(EntityFormat.read(in));
            case REMOVED -> new Event.Removed(in.text());
            case KEPT ->
                new Event.Kept(in.text(), in.text(), in.small() == 0 ? Optional.empty() : Optional.of(in.text()));
            default -> throw new IllegalArgumentException("unknown event kind " + kind);
        };
    }

    private static Reading reading(Unpacker in) {
        String device = in.text();
        Object value = in.value();
        Quality quality = Quality.valueOf(in.text());
        String attribute = in.text();
        long sequence = in.number();
        return new Reading(device, attribute, Instant.ofEpochMilli(in.number()), value, sequence, quality);
    }

    /** Encodes several events, compressed and with a checksum. */
    public static byte[] writeAll(Collection<? extends Event> events) {
        Packer out = new Packer();
        events.forEach(event -> out.bytes(write(event)));
        return out.deflated();
    }

    public static List<Event> readAll(byte[] bytes) {
        List<Event> events = new ArrayList<>();
        for (Unpacker in = Unpacker.inflating(bytes, Integer.MAX_VALUE); in.hasMore(); ) {
            events.add(read(in.bytes()));
        }
        return events;
    }
}

package org.chancery.features.city.twin.journal;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;

/**
 * The binary encoding of events. It stays in the ledger permanently: event kinds and enum constants may be added with a
 * new {@link EventBatch} version, but never changed. Enums are written by name, so they can be reordered. Repetition is
 * left to compression.
 */
public final class TwinEventCodec {

    private static final int READING = 0;
    private static final int FAULT = 1;
    private static final int COMMAND = 2;
    private static final int ENTITY_UPSERTED = 3;
    private static final int ENTITY_REMOVED = 4;
    private static final int DOCUMENT_STORED = 5;

    private TwinEventCodec() {}

    /** @throws IllegalArgumentException if the event holds an unsupported value */
    public static byte[] encode(TwinEvent event) {
        BinaryEncoder out = new BinaryEncoder();
        switch (event) {
            case SensorReading it ->
                out.writeLong(READING)
                        .writeString(it.device())
                        .writeValue(it.value())
                        .writeString(it.quality().name())
                        .writeString(it.attribute())
                        .writeLong(it.sequence())
                        .writeLong(it.at().toEpochMilli());
            case IngestFault it ->
                out.writeLong(FAULT)
                        .writeString(it.device())
                        .writeString(it.kind().name())
                        .writeInstant(it.at())
                        .writeLong(it.count())
                        .writeMap(it.details(), out::writeString);
            case DeviceCommand it ->
                out.writeLong(COMMAND)
                        .writeString(it.id())
                        .writeString(it.caseNumber())
                        .writeString(it.device())
                        .writeString(it.attribute())
                        .writeString(it.value())
                        .writeString(it.stage().name())
                        .writeInstant(it.at())
                        .writeString(it.reason());
            case TwinEvent.EntityUpserted it -> EntityCodec.write(out.writeLong(ENTITY_UPSERTED), it.entity());
            case TwinEvent.EntityRemoved it -> out.writeLong(ENTITY_REMOVED).writeString(it.id());
            case TwinEvent.DocumentStored it ->
                out.writeLong(DOCUMENT_STORED)
                        .writeString(it.collection())
                        .writeString(it.key())
                        .writeList(it.text().stream().toList(), out::writeString);
        }
        return out.toBytes();
    }

    public static TwinEvent decode(byte[] bytes) {
        BinaryDecoder in = new BinaryDecoder(bytes);
        int kind = in.readInt();
        return switch (kind) {
            case READING -> decodeReading(in);
            case FAULT ->
                new IngestFault(
                        in.readString(),
                        IngestFault.Kind.valueOf(in.readString()),
                        in.readInstant(),
                        in.readLong(),
                        in.readMap(in::readString));
            case COMMAND ->
                new DeviceCommand(
                        in.readString(),
                        in.readString(),
                        in.readString(),
                        in.readString(),
                        in.readString(),
                        DeviceCommand.Stage.valueOf(in.readString()),
                        in.readInstant(),
                        in.readString());
            case ENTITY_UPSERTED -> new TwinEvent.EntityUpserted(EntityCodec.read(in));
            case ENTITY_REMOVED -> new TwinEvent.EntityRemoved(in.readString());
            case DOCUMENT_STORED ->
                new TwinEvent.DocumentStored(
                        in.readString(),
                        in.readString(),
                        in.readInt() == 0 ? Optional.empty() : Optional.of(in.readString()));
            default -> throw new IllegalArgumentException("unknown event kind " + kind);
        };
    }

    private static SensorReading decodeReading(BinaryDecoder in) {
        String device = in.readString();
        Object value = in.readValue();
        ReadingQuality quality = ReadingQuality.valueOf(in.readString());
        String attribute = in.readString();
        long sequence = in.readLong();
        return new SensorReading(device, attribute, Instant.ofEpochMilli(in.readLong()), value, sequence, quality);
    }

    /** Encodes several events, compressed and with a checksum. */
    public static byte[] encodeAll(Collection<? extends TwinEvent> events) {
        BinaryEncoder out = new BinaryEncoder();
        events.forEach(event -> out.writeBytes(encode(event)));
        return out.deflate();
    }

    public static List<TwinEvent> decodeAll(byte[] bytes) {
        List<TwinEvent> events = new ArrayList<>();
        for (BinaryDecoder in = BinaryDecoder.inflate(bytes, Integer.MAX_VALUE); in.hasMore(); ) {
            events.add(decode(in.readBytes()));
        }
        return events;
    }
}

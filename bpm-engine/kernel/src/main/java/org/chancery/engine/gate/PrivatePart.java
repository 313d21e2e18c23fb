package org.chancery.engine.gate;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.RowImageReader;
import org.chancery.engine.rowimage.RowImageWriter;
import org.chancery.engine.rowimage.SchemaModules;
import org.chancery.engine.rowimage.SchemaVersions;
import org.chancery.ledger.RecordOpening;

/**
 * The plaintext of the part of a record that only cluster members can read.
 *
 * <p>Format: format version (1 byte), schema fingerprint (4 bytes), time in microseconds since the epoch (8 bytes),
 * then the components, compressed with Zstandard (RFC 8878). In a confidential record, its {@link RecordOpening} comes first.
 *
 * @param cases the numbers of the affected cases
 * @param actor the actor's person id; empty if the engine itself acted
 * @param seed 16 bytes from which the salts of the public part's commitments are derived; empty for a single-case
 *     record, which uses the case's salt (see {@code ValueCommitments})
 * @param withheld canonical JSON of the facts that the public part only commits to, by transition index and path
 *     ({@code facts.NAME}, {@code inputs.NAME}, {@code outputs.NAME}, {@code rules}); empty if none
 * @param images the transaction's row changes, in statement order
 * @param restored the rows of archived cases that the transaction returned to the database, before its changes
 * @param archived the rows that the transaction moved out of the database, by their case's root process instance
 * @param history the changes of Operaton's history, which no database applies, by root process instance. The key is an
 *     empty string for those that belong to no process instance.
 */
public record PrivatePart(
        List<String> cases,
        Optional<String> actor,
        byte[] seed,
        byte[] withheld,
        List<RowImage> images,
        List<RowImage> restored,
        Map<String, List<RowImage>> archived,
        Map<String, List<RowImage>> history) {

    static final int HEADER = 1 + GatedSchema.FINGERPRINT_LENGTH + Long.BYTES;

    /** Limits both the decompressed bytes and the objects that are made of them. */
    private static final long MAX_UNTRUSTED_BYTES = 32L << 20;

    public PrivatePart {
        cases = List.copyOf(cases);
    }

    /** Creates a private part that has only row changes. */
    public PrivatePart(
            List<String> cases, Optional<String> actor, byte[] seed, byte[] withheld, List<RowImage> images) {
        this(cases, actor, seed, withheld, images, List.of(), Map.of(), Map.of());
    }

    /** Returns all changes that a database applies, in order. */
    public List<RowImage> changes() {
        List<RowImage> changes = new ArrayList<>(restored);
        changes.addAll(images);
        flatten(archived).forEach(row -> changes.add(RowImage.delete(row.table(), row.key())));
        return changes;
    }

    /** Returns the {@link #images}, followed by the {@link #history} of all cases. */
    public Stream<RowImage> imagesWithHistory() {
        return Stream.concat(images.stream(), flatten(history));
    }

    private static Stream<RowImage> flatten(Map<String, List<RowImage>> byRoot) {
        return byRoot.values().stream().flatMap(List::stream);
    }

    /** Returns the oldest schema version that can hold the rows, for each module that has any. */
    public Map<String, Integer> versions() {
        return Stream.concat(imagesWithHistory(), Stream.concat(restored.stream(), flatten(archived)))
                .collect(Collectors.toMap(image -> image.table().id().module(), RowImage::version, Math::max));
    }

    byte[] encode(GatedSchema schema, long micros) {
        RowImageWriter writer = new RowImageWriter(micros);
        writer.writeVarint(cases.size());
        cases.forEach(writer::writeString);
        writer.writeString(actor.orElse(null));
        writer.writeVarint(seed.length).writeBytes(seed);
        writer.writeVarint(withheld.length).writeBytes(withheld);

        writer.writeImages(images, schema).writeImages(restored, schema);
        for (Map<String, List<RowImage>> byRoot : List.of(archived, history)) {
            writer.writeVarint(byRoot.size());
            byRoot.forEach((root, rows) -> writer.writeString(root).writeImages(rows, schema));
        }
        byte[] packed = PrivatePartCompression.compress(writer.toBytes());
        return ByteBuffer.allocate(HEADER + packed.length)
                .put(PrivatePartCompression.FORMAT)
                .put(schema.moduleFingerprint(
                        SchemaModules.CORE, versions().getOrDefault(SchemaModules.CORE, SchemaVersions.FIRST)))
                .putLong(micros)
                .put(packed)
                .array();
    }

    /**
     * @throws IllegalArgumentException if the bytes are not a private part, or were written under another schema
     */
    public static PrivatePart decode(byte[] plain, GatedSchema schema) {
        return decode(plain, schema, true, Long.MAX_VALUE);
    }

    /** Like {@link #decode}, but also refuses a part that would take more than about 100 MB of memory. */
    public static PrivatePart decodeUntrusted(byte[] plain, GatedSchema schema) {
        return decode(plain, schema, true, MAX_UNTRUSTED_BYTES);
    }

    /** Like {@link #decode}, but faster, because it leaves the {@link #history} empty. */
    public static PrivatePart decodeWithoutHistory(byte[] plain, GatedSchema schema) {
        return decode(plain, schema, false, Long.MAX_VALUE);
    }

    private static PrivatePart decode(byte[] plain, GatedSchema schema, boolean withHistory, long maxBytes) {
        int start = RecordOpening.lengthIn(plain);
        if (plain.length - start < HEADER) {
            throw new IllegalArgumentException("a private part must have at least " + HEADER + " bytes");
        }
        ByteBuffer in = ByteBuffer.wrap(plain).position(start);
        byte format = in.get();
        byte[] fingerprint = new byte[GatedSchema.FINGERPRINT_LENGTH];
        in.get(fingerprint);
        schema.requireModule(SchemaModules.CORE, fingerprint);
        RowImageReader reader = new RowImageReader(
                ByteBuffer.wrap(PrivatePartCompression.decompress(
                        format, Arrays.copyOfRange(plain, start + HEADER, plain.length), maxBytes)),
                in.getLong(),
                maxBytes);
        try {
            return read(reader, schema, withHistory);
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("the private part is truncated or corrupt", e);
        }
    }

    private static PrivatePart read(RowImageReader reader, GatedSchema schema, boolean withHistory) {
        List<String> cases = new ArrayList<>();
        for (long i = reader.readVarint(); i > 0; i--) {
            cases.add(Optional.ofNullable(reader.readString())
                    .orElseThrow(() -> new IllegalArgumentException("missing case number")));
        }
        Optional<String> actor = Optional.ofNullable(reader.readString());
        byte[] seed = reader.readBytes(reader.readVarint());
        byte[] withheld = reader.readBytes(reader.readVarint());

        return new PrivatePart(
                cases,
                actor,
                seed,
                withheld,
                reader.readImages(schema),
                reader.readImages(schema),
                readByRoot(reader, schema),
                withHistory ? readByRoot(reader, schema) : Map.of());
    }

    private static Map<String, List<RowImage>> readByRoot(RowImageReader reader, GatedSchema schema) {
        Map<String, List<RowImage>> byRoot = new LinkedHashMap<>();
        for (long i = reader.readVarint(); i > 0; i--) {
            byRoot.put(reader.readString(), reader.readImages(schema));
        }
        return byRoot;
    }
}

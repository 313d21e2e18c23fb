package org.chancery.engine.gate;

import org.chancery.engine.image.SchemaModules;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.image.ImageReader;
import org.chancery.engine.image.ImageWriter;
import org.chancery.engine.image.RowImage;
import org.chancery.engine.image.Schema;
import org.chancery.engine.image.SchemaVersions;

/**
 * The plaintext of the part of a record that only cluster members can read.
 *
 * <p>Format: format version (1 byte), schema fingerprint (4 bytes), time in microseconds since the epoch (8 bytes),
 * then the components, compressed with Zstandard (RFC 8878).
 *
 * @param cases the numbers of the affected cases
 * @param actor the actor's person id; empty if the engine itself acted
 * @param seed 16 bytes from which the salts of the public part's commitments are derived; empty for a single-case
 *     record, which uses the case's salt (see {@code Commitments})
 * @param withheld canonical JSON of the facts that the public part only commits to, by transition index and path
 *     ({@code facts.NAME}, {@code inputs.NAME}, {@code outputs.NAME}, {@code rules}); empty if none
 * @param details canonical JSON of the transitions if they did not fit in the public part; otherwise empty
 * @param images the transaction's row changes, in statement order
 */
public record PrivatePart(
        List<String> cases,
        Optional<String> actor,
        byte[] seed,
        byte[] withheld,
        byte[] details,
        List<RowImage> images) {

    private static final int HEADER = 1 + Schema.FINGERPRINT_LENGTH + Long.BYTES;

    public PrivatePart {
        cases = List.copyOf(cases);
    }

    /** Returns a copy that includes the transitions that did not fit in the public part. */
    PrivatePart with(byte[] longTransitions) {
        return new PrivatePart(cases, actor, seed, withheld, longTransitions, images);
    }

    /** Returns the oldest schema version that can hold the rows. Its fingerprint is written to the header. */
    int version() {
        return images.stream().mapToInt(RowImage::version).max().orElse(SchemaVersions.FIRST);
    }

    byte[] encode(Schema schema, long micros) {
        ImageWriter writer = new ImageWriter(micros);
        writer.number(cases.size());
        cases.forEach(writer::text);
        writer.text(actor.orElse(null));
        writer.number(seed.length).bytes(seed);
        writer.number(withheld.length).bytes(withheld);
        writer.number(details.length).bytes(details);
        byte[] packed = Compression.pack(writer.images(images, schema).toBytes());
        return ByteBuffer.allocate(HEADER + packed.length)
                .put(Compression.FORMAT)
                .put(schema.moduleFingerprint(SchemaModules.CORE, version()))
                .putLong(micros)
                .put(packed)
                .array();
    }

    /**
     * @throws IllegalArgumentException if the bytes are not a private part, or were written under another schema
     */
    public static PrivatePart decode(byte[] plain, Schema schema) {
        if (plain.length < HEADER) {
            throw new IllegalArgumentException("a private part must have at least " + HEADER + " bytes");
        }
        ByteBuffer in = ByteBuffer.wrap(plain);
        byte format = in.get();
        byte[] fingerprint = new byte[Schema.FINGERPRINT_LENGTH];
        in.get(fingerprint);
        schema.requireModule(SchemaModules.CORE, fingerprint);
        ImageReader reader = new ImageReader(
                ByteBuffer.wrap(Compression.unpack(format, Arrays.copyOfRange(plain, HEADER, plain.length))),
                in.getLong());
        try {
            return read(reader, schema);
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("the private part is truncated or corrupt", e);
        }
    }

    private static PrivatePart read(ImageReader reader, Schema schema) {
        List<String> cases = new ArrayList<>();
        for (long i = reader.number(); i > 0; i--) {
            cases.add(Optional.ofNullable(reader.text())
                    .orElseThrow(() -> new IllegalArgumentException("missing case number")));
        }
        Optional<String> actor = Optional.ofNullable(reader.text());
        byte[] seed = reader.bytes(reader.number());
        byte[] withheld = reader.bytes(reader.number());
        byte[] details = reader.bytes(reader.number());
        return new PrivatePart(cases, actor, seed, withheld, details, reader.images(schema));
    }
}

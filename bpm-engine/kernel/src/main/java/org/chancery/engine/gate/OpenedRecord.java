package org.chancery.engine.gate;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.spi.record.ParsedRecord;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.ledger.CommittedValue;
import org.chancery.ledger.MemberSignature;
import org.chancery.ledger.RecordOpening;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;

/**
 * A record from an untrusted node, with its opening verified and its rows decoded. Malformed content makes a factory or
 * method throw a {@link RuntimeException}. Not thread-safe.
 */
public final class OpenedRecord extends ParsedRecord {

    private static final Set<String> PATH_EVENTS = Set.of("started", "passed", "completed", "cancelled");

    /** A signature does not cover a confidential leaf, so nothing else in it may change what the record means. */
    private static final Set<String> CONFIDENTIAL_LEAF =
            Set.of("commitment", "id", "kind", "node", "private", "published", "signature", "term", "time", "v");

    /** With a duplicate name, the signer and the validator could read different records. */
    private static final ObjectReader STRICT = JsonCodec.JSON
            .reader()
            .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final String leaf;
    private final RecordOpening opening;
    private final byte[] json;
    private final byte[] rows;
    private final PrivatePart part;
    private final List<ParsedTransition> events;

    private OpenedRecord(String leaf, RecordOpening opening, byte[] json, byte[] rows, PrivatePart part) {
        super(0, STRICT.readTree(json));
        this.leaf = leaf;
        this.opening = opening;
        this.json = json;
        this.rows = rows;
        this.part = part;
        this.events = super.transitions();
    }

    /**
     * @param plain the decrypted private part; empty if there is none
     * @param decoder decodes it, with {@link PrivatePart#decodeUntrusted} unless the record is already in the log
     */
    public static OpenedRecord of(byte[] publicPart, byte[] plain, Function<byte[], PrivatePart> decoder) {
        String leaf = new String(publicPart, StandardCharsets.UTF_8);
        RecordOpening opening = RecordOpening.read(new UUID(0, 0), plain);
        boolean confidential = RecordOpening.isConfidential(publicPart);
        if (confidential ? !opening.isComplete() : RecordOpening.lengthIn(plain) > 0) {
            throw new IllegalArgumentException("a record has a complete opening exactly if it is confidential");
        }
        if (!confidential && STRICT.readTree(publicPart).has("published")) {
            throw new IllegalArgumentException("only a confidential record has the member 'published'");
        }
        if (confidential
                && !CONFIDENTIAL_LEAF.containsAll(STRICT.readTree(publicPart).propertyNames())) {
            throw new IllegalArgumentException("the leaf has a member that belongs in its opening");
        }
        byte[] json = confidential
                ? opening.verify(leaf)
                        .orElseThrow(() -> new IllegalArgumentException("the leaf commits to another opening"))
                        .getBytes(StandardCharsets.UTF_8)
                : publicPart;
        PrivatePart part = plain.length == 0
                ? new PrivatePart(List.of(), Optional.empty(), new byte[0], new byte[0], List.of())
                : decoder.apply(plain);
        return new OpenedRecord(
                leaf, opening, json, Arrays.copyOfRange(plain, RecordOpening.lengthIn(plain), plain.length), part);
    }

    /** Reads the result of {@link UnsignedRecord#encode}. */
    public static OpenedRecord decode(byte[] encoded, GatedSchema schema) {
        int end = Integer.BYTES + ByteBuffer.wrap(encoded).getInt();
        Objects.checkFromToIndex(Integer.BYTES, end, encoded.length);
        return of(
                Arrays.copyOfRange(encoded, Integer.BYTES, end),
                Arrays.copyOfRange(encoded, end, encoded.length),
                plain -> PrivatePart.decodeUntrusted(plain, schema));
    }

    public UUID id() {
        return RecordId.parse(header().path("id").asString(""));
    }

    /** Returns the opened record in UTF-8. */
    public byte[] json() {
        return json;
    }

    public PrivatePart part() {
        return part;
    }

    @Override
    public List<ParsedTransition> transitions() {
        return events;
    }

    @Override
    protected byte[] withheldJson() {
        return part.withheld();
    }

    /** Returns a member of {@code actor}; empty if it is missing. */
    public String actor(String member) {
        return header().path("actor").path(member).asString("");
    }

    /** Returns the signature that the record carries, without verifying it. */
    public Optional<MemberSignature> signature(MemberSignature.Role role) {
        return MemberSignature.find(leaf, opening, role);
    }

    /** Returns the organisation that claims to have executed it; empty unless the ledger is shared. */
    public String executor() {
        return header().path("executor").asString("");
    }

    /** Returns what a member must sign for this record. */
    public MemberSignature.Claims claims(String log, String member) {
        return new UnsignedRecord(id(), header().path("time").asString(""), leaf, opening, rows).claims(log, member);
    }

    /** Returns whether the record has an event of this type. */
    public boolean has(String type) {
        return events.stream().anyMatch(event -> event.type().equals(type));
    }

    /** Returns the transaction's changes to one table, in order. */
    public Stream<RowImage> images(String table) {
        return part.images().stream().filter(image -> image.table().name().equals(table));
    }

    /** Returns the numbers of the transitions that submit a form for an activity that an earlier record has started. */
    public Set<Integer> decisions() {
        Set<String> started = events.stream()
                .filter(event -> event.type().equals("started"))
                .map(event -> event.text("instance"))
                .collect(Collectors.toSet());
        return IntStream.range(0, events.size())
                .filter(number -> events.get(number).type().equals("completed")
                        && events.get(number).members().has("form"))
                .filter(number -> !started.contains(events.get(number).text("instance")))
                .boxed()
                .collect(Collectors.toSet());
    }

    /** Returns the number of transitions before the first in which an activity starts or ends. */
    public int firstStep() {
        return (int) events.stream()
                .takeWhile(event -> !PATH_EVENTS.contains(event.type())
                        || event.type().equals("started")
                                && event.text("element").equals(event.inherited("process")))
                .count();
    }

    /**
     * Returns the values to which the transitions commit, each opened if the rows hold it.
     *
     * @param caseSalt that of the record's first case; any if it has none
     */
    public List<CommittedValue> committedValues(byte[] caseSalt) {
        return events.stream().anyMatch(event -> event.members().has("set"))
                ? CommittedValueResolver.resolve(this, events, part, CommittedValueResolver.seed(id(), part, caseSalt))
                : List.of();
    }
}

package org.chancery.engine.gate;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.recovery.SchemaInstaller;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.TableDefinition;
import org.chancery.engine.spi.record.RecordDigests;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.MemberSignature;
import org.chancery.ledger.RecordOpening;

/**
 * A record in the hands of a lying member, which has the group key and so can rewrite all its parts. Each method changes
 * only what it names, and {@link #entry} makes the hashes fit. Immutable.
 */
public record ForgedRecord(GroupCipher cipher, UUID id, String leaf, RecordOpening opening, byte[] rows) {

    public static final GatedSchema SCHEMA = new SchemaInstaller().loadInstalledSchema();

    public static ForgedRecord of(GroupCipher cipher, LedgerEntry entry) {
        byte[] plain = entry.privatePart().length == 0 ? new byte[0] : cipher.decrypt(entry.id(), entry.privatePart());
        return of(cipher, entry.id(), entry.publicPart(), plain);
    }

    /** Reads an executor's request for a signature. */
    public static ForgedRecord ofRequest(GroupCipher cipher, byte[] request) {
        int end = Integer.BYTES + ByteBuffer.wrap(request).getInt();
        return of(
                cipher,
                OpenedRecord.decode(request, SCHEMA).id(),
                Arrays.copyOfRange(request, Integer.BYTES, end),
                Arrays.copyOfRange(request, end, request.length));
    }

    private static ForgedRecord of(GroupCipher cipher, UUID id, byte[] leaf, byte[] plain) {
        return new ForgedRecord(
                cipher,
                id,
                new String(leaf, StandardCharsets.UTF_8),
                RecordOpening.read(id, plain),
                Arrays.copyOfRange(plain, RecordOpening.lengthIn(plain), plain.length));
    }

    /** Replaces all matches in the opening's lines, or in the leaf of a public record. There must be one. */
    public ForgedRecord replace(String regex, String replacement) {
        return opening.lines().isEmpty()
                ? replaceInLeaf(regex, replacement)
                : new ForgedRecord(
                        cipher, id, leaf, RecordOpening.parse(replace(opening.text(), regex, replacement)), rows);
    }

    public ForgedRecord replaceInLeaf(String regex, String replacement) {
        return new ForgedRecord(cipher, id, replace(leaf, regex, replacement), opening, rows);
    }

    private static String replace(String text, String regex, String replacement) {
        String changed = text.replaceAll(regex, replacement);
        if (changed.equals(text)) {
            throw new IllegalArgumentException(regex + " changes nothing in " + text);
        }
        return changed;
    }

    /** Appends an event to a confidential record. */
    public ForgedRecord withEvent(String json) {
        return new ForgedRecord(
                cipher,
                id,
                leaf,
                RecordOpening.parse(
                        opening.text() + RecordOpening.create(List.of(json)).text()),
                rows);
    }

    public ForgedRecord withId(UUID other) {
        return new ForgedRecord(
                cipher,
                other,
                replace(leaf, Pattern.quote(RecordId.format(id)), RecordId.format(other)),
                opening,
                rows);
    }

    public PrivatePart part() {
        return PrivatePart.decode(rows, SCHEMA);
    }

    private ForgedRecord with(PrivatePart part) {
        return new ForgedRecord(cipher, id, leaf, opening, part.encode(SCHEMA, 0));
    }

    /** Names another person, or none, in the private part. */
    public ForgedRecord withPerson(Optional<String> person) {
        PrivatePart old = part();
        return with(new PrivatePart(
                old.cases(),
                person,
                old.seed(),
                old.withheld(),
                old.images(),
                old.restored(),
                old.archived(),
                old.history()));
    }

    public ForgedRecord withRow(RowImage row) {
        return withRows(List.of(row));
    }

    public ForgedRecord withRows(List<RowImage> added) {
        return withImages(images -> Stream.concat(images, added.stream()));
    }

    /** Leaves out all rows and all history. */
    public ForgedRecord withoutRows() {
        PrivatePart old = part();
        return with(new PrivatePart(old.cases(), old.actor(), old.seed(), old.withheld(), List.of()));
    }

    /** Leaves out all changes of a table. */
    public ForgedRecord withoutRows(String table) {
        return withImages(images -> images.filter(row -> !row.table().name().equals(table)));
    }

    public ForgedRecord withImages(UnaryOperator<Stream<RowImage>> change) {
        PrivatePart old = part();
        return with(new PrivatePart(
                old.cases(),
                old.actor(),
                old.seed(),
                old.withheld(),
                change.apply(old.images().stream()).toList(),
                old.restored(),
                old.archived(),
                old.history()));
    }

    /** Returns an insert, or an update of the columns besides the key. */
    public static RowImage row(RowImage.Change change, String tableName, Map<String, ?> values) {
        TableDefinition table = SCHEMA.require(tableName);
        Object[] all = table.columns().stream()
                .map(column -> column.kind().normalise(values.get(column.name())))
                .toArray();
        RowImage insert = RowImage.insert(table, all);
        int[] written = values.keySet().stream()
                .mapToInt(table::indexOf)
                .filter(column -> !table.key().contains(column))
                .toArray();
        return switch (change) {
            case INSERT -> insert;
            case DELETE -> RowImage.delete(table, insert.key());
            case UPDATE ->
                new RowImage(
                        table,
                        change,
                        insert.key(),
                        written,
                        Arrays.stream(written).mapToObj(i -> all[i]).toArray());
        };
    }

    /** Changes a column in every row and history row of a table that writes a value to it. */
    public ForgedRecord withColumn(String table, String column, UnaryOperator<Object> change) {
        PrivatePart part = part();
        part.imagesWithHistory()
                .filter(row -> row.table().name().equals(table) && row.value(column) != null)
                .forEach(row -> {
                    int position = Arrays.stream(row.columns())
                            .boxed()
                            .toList()
                            .indexOf(row.table().indexOf(column));
                    row.values()[position] = change.apply(row.values()[position]);
                });
        return with(part);
    }

    /** Adds what a node of a shared ledger says about a record that it has executed. */
    public ForgedRecord executedBy(String member, long base) {
        String members = "\"base\":" + base + ",\"executor\":\"" + member + "\"";
        String text = opening.lines().isEmpty() ? leaf : opening.lines().getFirst();
        if (text.contains("\"executor\":")) {
            return withHeader(text.replaceFirst("\"base\":\\d+", "\"base\":" + base)
                    .replaceFirst("\"executor\":\"[^\"]*\"", "\"executor\":\"" + member + "\""));
        }
        return withHeader(
                text.endsWith("{}")
                        ? text.replace("{}", "{" + members + "}")
                        : text.replaceFirst("}$", "," + members + "}"));
    }

    private ForgedRecord withHeader(String text) {
        if (opening.lines().isEmpty()) {
            return new ForgedRecord(cipher, id, text, opening, rows);
        }
        List<String> lines = new ArrayList<>(opening.lines());
        lines.set(0, text);
        return new ForgedRecord(cipher, id, leaf, new RecordOpening(lines), rows);
    }

    /** Puts a signature in place of any that has this role. */
    public ForgedRecord withSignature(MemberSignature.Role role, MemberSignature signature) {
        Map<MemberSignature.Role, MemberSignature> all = new HashMap<>();
        for (MemberSignature.Role other : MemberSignature.Role.values()) {
            MemberSignature.find(leaf, opening, other).ifPresent(found -> all.put(other, found));
        }
        all.put(role, signature);
        return withHeader(MemberSignature.replace(
                opening.lines().isEmpty() ? leaf : opening.lines().getFirst(), all));
    }

    public ForgedRecord signed(
            MemberSignature.Role role,
            String log,
            String member,
            Function<MemberSignature.Claims, MemberSignature> key) {
        return withSignature(role, key.apply(toUnsigned().claims(log, member)));
    }

    /** Returns what the leader would send to the user's organisation. */
    public UnsignedRecord toUnsigned() {
        return new UnsignedRecord(id, JsonCodec.parse(leaf).path("time").asString(""), committedLeaf(), opening, rows);
    }

    public OpenedRecord opened() {
        return OpenedRecord.decode(toUnsigned().encode(), SCHEMA);
    }

    private String committedLeaf() {
        return opening.lines().isEmpty()
                ? leaf
                : leaf.replaceFirst("\"commitment\":\"[^\"]*\"", "\"commitment\":\"" + opening.commitment() + "\"");
    }

    /** Encrypts the private part. That changes a public record's leaf, so sign such a record by {@link #signedEntry}. */
    public LedgerEntry entry() {
        byte[] encrypted = rows.length == 0
                ? rows
                : cipher.encrypt(id, opening.lines().isEmpty() ? rows : opening.prependTo(rows));
        String text = committedLeaf()
                .replaceFirst("\"private\":\"[^\"]*\"", "\"private\":\"" + RecordDigests.hash(encrypted) + "\"");
        return new LedgerEntry(id, text.getBytes(StandardCharsets.UTF_8), encrypted);
    }

    /** Returns the entry of the record after these signatures were added to it. */
    public LedgerEntry signedEntry(UnaryOperator<ForgedRecord> sign) {
        if (!opening.lines().isEmpty()) {
            return sign.apply(this).entry();
        }
        LedgerEntry encrypted = entry();
        return new LedgerEntry(
                id, sign.apply(of(cipher, encrypted)).leaf.getBytes(StandardCharsets.UTF_8), encrypted.privatePart());
    }
}

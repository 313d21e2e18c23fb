package org.chancery.engine.validation;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.rowimage.CanonicalRowCodec;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.TableDefinition;
import org.chancery.engine.spi.conformance.RowChange;

/**
 * One record's changes to the validator's copy of all rows. It applies them as a database would, and notes the first
 * that a database would refuse. Nothing is stored before {@link #store}. Not thread-safe.
 */
final class RowChangeSet {
    private final ValidatorStateFile state;
    private final Map<String, TableConstraints> constraints;
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    /** The values of unique indexes that are now taken or free. */
    private final Map<String, Boolean> uniqueValues = new HashMap<>();

    private Optional<String> problem = Optional.empty();

    /** A row that the record has read or written. */
    static final class Entry {
        final TableDefinition table;
        final Object[] key;
        final Optional<StoredRow> before;
        /** {@code null} if the row does not exist. */
        Object[] values;
        /** {@code null} until the owner of a new row is known. */
        RowOwner owner;

        long children;
        boolean archived;
        /** Whether the record writes or locks it. */
        boolean written;

        private Entry(TableDefinition table, Object[] key, Optional<StoredRow> before) {
            this.table = table;
            this.key = key;
            this.before = before;
            before.ifPresent(row -> {
                values = row.values();
                owner = row.owner();
                children = row.children();
                archived = row.archived();
            });
        }

        boolean isLive() {
            return values != null && !archived;
        }

        /** Locking, archiving and restoring do not count. */
        boolean isChanged() {
            return written && !Arrays.deepEquals(before.map(StoredRow::values).orElse(null), values);
        }

        /** Returns whether it has this type of owner both before and after the record. */
        boolean isGovernedBy(RowOwner.Type type) {
            return owner.type() == type
                    && before.stream().allMatch(row -> row.owner().type() == type);
        }

        Optional<StoredRow> after() {
            return Optional.ofNullable(values).map(row -> new StoredRow(table, row, owner, 0, children, archived));
        }

        RowChange toChange() {
            return new RowChange(before.map(RowChange.Row.class::cast), after().map(RowChange.Row.class::cast));
        }
    }

    RowChangeSet(ValidatorStateFile state, Map<String, TableConstraints> constraints) {
        this.state = state;
        this.constraints = constraints;
    }

    /** Returns a row as the changes so far leave it. */
    Entry find(TableDefinition table, Object... key) {
        return entries.computeIfAbsent(
                name(table.name(), key),
                name -> new Entry(table, key, state.get(name).map(stored -> StoredRow.decode(table, stored))));
    }

    /** NUL separates the values, because no valid text has it. */
    private static String name(String prefix, Object[] values) {
        StringBuilder name = new StringBuilder(prefix);
        for (Object value : values) {
            name.append('\0').append(value);
        }
        return name.toString();
    }

    /** Returns the rows that the record writes or locks, in order. */
    List<Entry> written() {
        return entries.values().stream().filter(entry -> entry.written).toList();
    }

    Optional<String> problem() {
        return problem;
    }

    void apply(PrivatePart part) {
        part.restored().forEach(row -> move(row, false));
        part.images().forEach(this::apply);
        part.archived().values().forEach(rows -> rows.forEach(row -> move(row, true)));
    }

    /** Archiving changes no value. An archived row keeps its keys, so that it can always be restored. */
    private void move(RowImage image, boolean toArchive) {
        Entry row = open(image);
        check(
                image.change() == RowImage.Change.INSERT
                        && row.archived != toArchive
                        && row.children == 0
                        && writesDistinctColumns(image)
                        && Arrays.deepEquals(
                                row.values,
                                overlay(new Object[image.table().columns().size()], image)),
                image,
                "is not the one that the log has");
        row.archived = toArchive;
    }

    void apply(RowImage image) {
        Entry row = open(image);
        TableDefinition table = image.table();
        boolean inserts = image.change() == RowImage.Change.INSERT;
        check(inserts ? row.values == null : row.isLive(), image, inserts ? "exists" : "does not exist");
        if (!inserts && row.values == null) {
            return;
        }
        Object[] old = row.values;
        row.archived = false;
        if (image.change() == RowImage.Change.DELETE) {
            check(row.children == 0, image, "is still referred to");
            row.values = null;
        } else {
            row.values = overlay(inserts ? new Object[table.columns().size()] : old.clone(), image);
            check(
                    writesDistinctColumns(image)
                            && Arrays.equals(CanonicalRowCodec.keyOf(table, row.values), image.key())
                            && constraints.get(table.name()).accepts(table, row.values),
                    image,
                    "does not fit its table");
        }
        updateReferences(row, old, image);
        updateUniqueValues(row, old, image);
    }

    private Entry open(RowImage image) {
        Entry row = find(image.table(), image.key());
        row.written = true;
        check(Stream.of(image.key()).allMatch(Objects::nonNull), image, "has no key");
        return row;
    }

    /** History rows are not in this copy, so only their form can be checked. */
    static boolean isWellFormed(RowImage image) {
        Object[] values = new Object[image.table().columns().size()];
        for (int part = 0; part < image.key().length && image.change() != RowImage.Change.INSERT; part++) {
            values[image.table().key().get(part)] = image.key()[part];
        }
        return Stream.of(image.key()).allMatch(Objects::nonNull)
                && Arrays.stream(image.columns()).distinct().count() == image.columns().length
                && Arrays.equals(CanonicalRowCodec.keyOf(image.table(), overlay(values, image)), image.key());
    }

    private static Object[] overlay(Object[] values, RowImage image) {
        for (int i = 0; i < image.columns().length; i++) {
            values[image.columns()[i]] = image.values()[i];
        }
        return values;
    }

    /** An insert must also write each column that has a default, which this copy would lack. */
    private static boolean writesDistinctColumns(RowImage image) {
        BitSet written = new BitSet();
        Arrays.stream(image.columns()).forEach(written::set);
        List<TableDefinition.Column> columns = image.table().columns();
        return written.cardinality() == image.columns().length
                && !written.isEmpty()
                && (image.change() == RowImage.Change.UPDATE
                        || IntStream.range(0, columns.size())
                                .allMatch(column -> written.get(column)
                                        || !columns.get(column).hasDefault()));
    }

    private void updateReferences(Entry row, Object[] old, RowImage image) {
        constraints.get(row.table.name()).references().forEach((column, parents) -> {
            Object from = old == null ? null : old[column];
            Object to = row.values == null ? null : row.values[column];
            if (Objects.equals(from, to)) {
                return;
            }
            if (from != null && find(parents, from) != row) {
                find(parents, from).children--;
            }
            if (to != null && find(parents, to) != row) {
                check(find(parents, to).isLive(), image, "refers to a missing row of " + parents.name());
                find(parents, to).children++;
            }
        });
    }

    private void updateUniqueValues(Entry row, Object[] old, RowImage image) {
        for (int[] index : constraints.get(row.table.name()).uniqueIndexes()) {
            uniqueValue(row.table, index, old).ifPresent(name -> uniqueValues.put(name, false));
            uniqueValue(row.table, index, row.values).ifPresent(name -> {
                check(!uniqueValues.computeIfAbsent(name, state::contains), image, "repeats a unique value");
                uniqueValues.put(name, true);
            });
        }
    }

    /** Returns empty if there is no row, or a value is NULL. */
    private static Optional<String> uniqueValue(TableDefinition table, int[] index, Object[] row) {
        return Optional.ofNullable(row)
                .map(values ->
                        Arrays.stream(index).mapToObj(column -> values[column]).toArray())
                .filter(values -> Stream.of(values).allMatch(Objects::nonNull))
                .map(values -> name(table.name() + Arrays.toString(index), values));
    }

    private void check(boolean condition, RowImage image, String otherwise) {
        if (!condition && problem.isEmpty()) {
            problem = Optional.of("a row of " + image.table().name() + " " + otherwise);
        }
    }

    /** Stores the changes as those of this leaf. Every row must have its owner. */
    void store(long leaf) {
        entries.forEach((name, row) -> {
            if (row.values == null) {
                row.before.ifPresent(_ -> state.remove(name));
            } else if (row.written || row.children != row.before.orElseThrow().children()) {
                long version = row.written ? leaf : row.before.orElseThrow().version();
                state.put(
                        name,
                        new StoredRow(row.table, row.values, row.owner, version, row.children, row.archived).encode());
            }
        });
        uniqueValues.forEach((name, taken) -> {
            if (taken) {
                state.add(name);
            } else {
                state.remove(name);
            }
        });
    }
}

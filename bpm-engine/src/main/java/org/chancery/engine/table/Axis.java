package org.chancery.engine.table;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.chancery.engine.table.Value.Kind;

/**
 * Partitions the values of one input into the classes that its cells can distinguish. Each partition has one
 * representative: every constant, and one value from each interval before, between and after them. If a cell mentions
 * {@code null}, it is the last partition.
 */
final class Axis {

    /** Represents all strings that no cell mentions. */
    private static final String ANOTHER = "…";

    private final List<Value> values;
    private final boolean withNull;

    /** @param cells cells whose constants are all of that kind */
    Axis(Kind kind, boolean whole, List<Cell.Tests> cells) {
        NavigableSet<Value> constants =
                cells.stream().flatMap(Cell::constants).collect(Collectors.toCollection(TreeSet::new));
        boolean ordered = cells.stream().flatMap(cell -> cell.spans().stream()).anyMatch(span -> !span.listed());
        this.withNull = cells.stream().anyMatch(Cell.Tests::withNull);
        this.values = List.copyOf(
                switch (kind) {
                    case BOOLEAN -> List.of(Value.of(false), Value.of(true));
                    case STRING -> ordered ? orderedStrings(constants) : strings(constants);
                    case DATE -> numbers(kind, true, constants);
                    case NUMBER, MOMENT -> numbers(kind, whole, constants);
                });
    }

    int size() {
        return values.size() + (withNull ? 1 : 0);
    }

    BitSet all() {
        BitSet all = new BitSet();
        all.set(0, size());
        return all;
    }

    /** Allowed values do not exclude {@code null}. */
    BitSet allowing(Cell.Tests allowed) {
        BitSet pieces = matching(allowed);
        pieces.set(values.size(), withNull);
        return pieces;
    }

    BitSet matching(Cell.Tests tests) {
        BitSet pieces = new BitSet();
        for (Cell.Span span : tests.spans()) {
            int from = place(span.low(), !span.withLow()).orElse(0);
            int to = place(span.high(), span.withHigh()).orElse(values.size());
            pieces.set(from, Math.max(from, to));
        }
        if (tests.negated()) {
            pieces.flip(0, values.size());
        }
        pieces.set(values.size(), withNull && tests.matchNull());
        return pieces;
    }

    /** Returns the representative of a partition, in FEEL. */
    String example(int piece) {
        return piece == values.size() ? "null" : values.get(piece).toString();
    }

    /** Returns the number of representatives below this bound, optionally including it. */
    private Optional<Integer> place(Optional<Value> end, boolean with) {
        return end.map(value -> Collections.binarySearch(values, value))
                .map(found -> found < 0 ? -found - 1 : with ? found + 1 : found);
    }

    private static NavigableSet<Value> strings(NavigableSet<Value> constants) {
        NavigableSet<Value> all = new TreeSet<>(constants);
        String another = ANOTHER;
        while (!all.add(Value.of(another))) {
            another += ANOTHER;
        }
        return all;
    }

    private static NavigableSet<Value> orderedStrings(NavigableSet<Value> constants) {
        NavigableSet<Value> all = new TreeSet<>(constants);
        all.add(Value.of(""));
        for (Value constant : constants) {
            Value legible = Value.of(constant.text() + " ");
            Value next = constants.higher(constant);
            all.add(next == null || legible.compareTo(next) < 0 ? legible : Value.of(constant.text() + '\0'));
        }
        return all;
    }

    /** Prefers integers as representatives, since they make clearer examples. */
    private static NavigableSet<Value> numbers(Kind kind, boolean whole, NavigableSet<Value> constants) {
        NavigableSet<Value> all = new TreeSet<>(constants);
        BigDecimal least =
                constants.isEmpty() ? BigDecimal.ONE : constants.first().number();
        all.add(Value.of(kind, least.setScale(0, RoundingMode.CEILING).subtract(BigDecimal.ONE)));
        for (Value constant : constants) {
            BigDecimal above = constant.number().setScale(0, RoundingMode.FLOOR).add(BigDecimal.ONE);
            Value next = constants.higher(constant);
            if (next != null && above.compareTo(next.number()) >= 0) {
                above = constant.number().add(next.number()).divide(BigDecimal.TWO);
            }
            all.add(Value.of(kind, above));
        }
        all.removeIf(value -> whole && !value.isWhole());
        return all;
    }
}

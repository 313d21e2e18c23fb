package org.chancery.engine.dmnanalysis;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.chancery.engine.dmnanalysis.FeelConstant.Kind;

/**
 * Partitions the values of one input into the classes that its cells can distinguish. Each partition has one
 * representative: every constant, and one value from each interval before, between and after them. If a cell mentions
 * {@code null}, it is the last partition.
 */
final class InputAxis {

    /** Represents all strings that no cell mentions. */
    private static final String OTHER_STRING = "…";

    private final List<FeelConstant> values;
    private final boolean withNull;

    /** @param cells cells whose constants are all of that kind */
    InputAxis(Kind kind, boolean integral, List<ParsedCell.UnaryTests> cells) {
        NavigableSet<FeelConstant> constants =
                cells.stream().flatMap(ParsedCell::constants).collect(Collectors.toCollection(TreeSet::new));
        boolean ordered =
                cells.stream().flatMap(cell -> cell.intervals().stream()).anyMatch(span -> !span.literal());
        this.withNull = cells.stream().anyMatch(ParsedCell.UnaryTests::includesNull);
        this.values = List.copyOf(
                switch (kind) {
                    case BOOLEAN -> List.of(FeelConstant.of(false), FeelConstant.of(true));
                    case STRING -> ordered ? orderedStrings(constants) : strings(constants);
                    case DATE -> numbers(kind, true, constants);
                    case NUMBER, MOMENT -> numbers(kind, integral, constants);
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
    BitSet allowing(ParsedCell.UnaryTests allowed) {
        BitSet partitions = matching(allowed);
        partitions.set(values.size(), withNull);
        return partitions;
    }

    BitSet matching(ParsedCell.UnaryTests tests) {
        BitSet partitions = new BitSet();
        for (ParsedCell.Interval span : tests.intervals()) {
            int from = rank(span.low(), !span.lowInclusive()).orElse(0);
            int to = rank(span.high(), span.highInclusive()).orElse(values.size());
            partitions.set(from, Math.max(from, to));
        }
        if (tests.negated()) {
            partitions.flip(0, values.size());
        }
        partitions.set(values.size(), withNull && tests.matchesNull());
        return partitions;
    }

    /** Returns the representative of a partition, in FEEL. */
    String example(int partition) {
        return partition == values.size() ? "null" : values.get(partition).toString();
    }

    /** Returns the number of representatives below this bound, optionally including it. */
    private Optional<Integer> rank(Optional<FeelConstant> end, boolean inclusive) {
        return end.map(value -> Collections.binarySearch(values, value))
                .map(found -> found < 0 ? -found - 1 : inclusive ? found + 1 : found);
    }

    private static NavigableSet<FeelConstant> strings(NavigableSet<FeelConstant> constants) {
        NavigableSet<FeelConstant> all = new TreeSet<>(constants);
        String another = OTHER_STRING;
        while (!all.add(FeelConstant.of(another))) {
            another += OTHER_STRING;
        }
        return all;
    }

    private static NavigableSet<FeelConstant> orderedStrings(NavigableSet<FeelConstant> constants) {
        NavigableSet<FeelConstant> all = new TreeSet<>(constants);
        all.add(FeelConstant.of(""));
        for (FeelConstant constant : constants) {
            FeelConstant legible = FeelConstant.of(constant.text() + " ");
            FeelConstant next = constants.higher(constant);
            all.add(next == null || legible.compareTo(next) < 0 ? legible : FeelConstant.of(constant.text() + '\0'));
        }
        return all;
    }

    /** Prefers integers as representatives, since they make clearer examples. */
    private static NavigableSet<FeelConstant> numbers(
            Kind kind, boolean integral, NavigableSet<FeelConstant> constants) {
        NavigableSet<FeelConstant> all = new TreeSet<>(constants);
        BigDecimal least =
                constants.isEmpty() ? BigDecimal.ONE : constants.first().number();
        all.add(FeelConstant.of(kind, least.setScale(0, RoundingMode.CEILING).subtract(BigDecimal.ONE)));
        for (FeelConstant constant : constants) {
            BigDecimal above = constant.number().setScale(0, RoundingMode.FLOOR).add(BigDecimal.ONE);
            FeelConstant next = constants.higher(constant);
            if (next != null && above.compareTo(next.number()) >= 0) {
                above = constant.number().add(next.number()).divide(BigDecimal.TWO);
            }
            all.add(FeelConstant.of(kind, above));
        }
        all.removeIf(value -> integral && !value.isInteger());
        return all;
    }
}

package org.chancery.engine.table;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds overlaps, gaps and redundant rules in a table, according to its hit policy (DMN 1.3 §8.2.4, §8.2.11). */
final class Analysis {

    private static final int MOST_GAPS = 5;

    private final Table table;
    private final List<Row> rows;
    private final Space space;
    private final Effort effort;
    private final Report report;
    private final List<Box> surely;
    private final List<Box> possibly;

    Analysis(Table table, Space space, Effort effort, Report report) {
        this.table = table;
        this.rows = table.rows();
        this.space = space;
        this.effort = effort;
        this.report = report;
        this.surely = rows.stream().map(space::surely).toList();
        this.possibly = rows.stream().map(space::possibly).toList();
    }

    /**
     * Reports, for each rule, the first earlier rule whose overlap would violate the hit policy.
     *
     * @param free whether every combination of input values can occur
     */
    void overlaps(boolean free) {
        boolean unique = table.policy().equals("UNIQUE");
        if (!unique && !table.policy().equals("ANY")) {
            return;
        }
        for (int row = 0; row < rows.size(); row++) {
            Optional<Map<String, Object>> doubt = Optional.empty();
            for (int earlier = 0; earlier < row; earlier++) {
                if (!surely.get(row).meets(surely.get(earlier), effort) || (!unique && agree(row, earlier))) {
                    continue;
                }
                if (free && (unique || differ(row, earlier))) {
                    report.error(id(row), unique ? "table.overlap" : "table.disagree", meeting(row, earlier));
                    doubt = Optional.empty();
                    break;
                }
                if (doubt.isEmpty()) {
                    doubt = Optional.of(meeting(row, earlier));
                }
            }
            if (doubt.isPresent()) {
                report.warning(id(row), "table.may-overlap", doubt.get());
            }
        }
    }

    void gaps() {
        for (int[] input : Cover.gaps(space.allowed(), possibly, MOST_GAPS, effort)) {
            report.warning("", "table.gap", Map.of("example", space.example(input)));
        }
    }

    /**
     * Works from the last rule up, so the later of two equal rules is reported and all reported rules can be removed
     * together.
     */
    void idleRows() {
        BitSet idle = new BitSet();
        List<Runnable> told = new ArrayList<>();
        for (int row = rows.size() - 1; row >= 0; row--) {
            String id = id(row);
            int number = rows.get(row).number();
            if (possibly.get(row).isEmpty()) {
                told.add(() -> report.warning(id, "table.never", Map.of("row", number)));
                continue;
            }
            List<Integer> others = covering(row, idle);
            if (!others.isEmpty()) {
                idle.set(row);
                String code = table.policy().equals("FIRST") ? "table.shadowed" : "table.subsumed";
                told.add(() -> report.warning(id, code, Map.of("row", number, "others", numbers(others))));
            }
        }
        told.reversed().forEach(Runnable::run);
    }

    /** Returns the rules that together make this one redundant; empty if it matters for some input. */
    private List<Integer> covering(int row, BitSet idle) {
        Box box = possibly.get(row);
        effort.spend(rows.size());
        List<Integer> others = IntStream.range(0, rows.size())
                .filter(other -> other != row && !idle.get(other) && prevails(other, row))
                .filter(other -> surely.get(other).meets(box, effort))
                .boxed()
                .toList();
        if (!Cover.gaps(box, others.stream().map(surely::get).toList(), 1, effort)
                .isEmpty()) {
            return List.of();
        }
        return others.stream()
                .filter(other -> surely.get(other).holds(box, 0, effort))
                .findFirst()
                .map(List::of)
                .orElse(others);
    }

    /**
     * Returns whether the other rule makes this one irrelevant where both match. Never true for lists, sums and counts.
     */
    private boolean prevails(int other, int row) {
        return switch (table.policy()) {
            case "FIRST" -> other < row;
            case "ANY" -> agree(other, row);
            case "COLLECT" ->
                (table.aggregation().equals("MIN") && isAtMost(other, row))
                        || (table.aggregation().equals("MAX") && isAtMost(row, other));
            default -> false;
        };
    }

    private boolean isAtMost(int row, int other) {
        effort.spend(32);
        return amount(row)
                .flatMap(own -> amount(other).map(theirs -> own.compareTo(theirs) <= 0))
                .orElse(false);
    }

    private Optional<Value> amount(int row) {
        List<Cell> outputs = rows.get(row).outputs();
        return outputs.size() == 1
                ? outputs.getFirst().constants().findFirst().filter(value -> value.kind() == Value.Kind.NUMBER)
                : Optional.empty();
    }

    /** Expressions are equal if their text is, in which case the parser returns the same object. */
    private boolean agree(int row, int other) {
        List<Cell> own = rows.get(row).outputs();
        List<Cell> theirs = rows.get(other).outputs();
        effort.spend(8L * own.size() + 8);
        return IntStream.range(0, own.size())
                .allMatch(i -> own.get(i) == theirs.get(i)
                        || (isConstant(own.get(i)) && own.get(i).equals(theirs.get(i))));
    }

    private boolean differ(int row, int other) {
        List<Cell> own = rows.get(row).outputs();
        List<Cell> theirs = rows.get(other).outputs();
        return IntStream.range(0, own.size())
                .anyMatch(i -> isConstant(own.get(i))
                        && isConstant(theirs.get(i))
                        && !own.get(i).equals(theirs.get(i)));
    }

    private static boolean isConstant(Cell output) {
        return output instanceof Cell.Tests || output instanceof Cell.Blank;
    }

    private Map<String, Object> meeting(int row, int earlier) {
        String example = space.example(surely.get(row).shared(surely.get(earlier)));
        effort.spend(example.length());
        return Map.of("row", rows.get(row).number(), "other", rows.get(earlier).number(), "example", example);
    }

    private String id(int row) {
        return rows.get(row).id();
    }

    private String numbers(List<Integer> some) {
        return some.stream().map(row -> String.valueOf(rows.get(row).number())).collect(Collectors.joining(", "));
    }
}

package org.chancery.engine.dmnanalysis;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds overlaps, gaps and redundant rules in a table, according to its hit policy (DMN 1.3 §8.2.4, §8.2.11). */
final class HitPolicyAnalyzer {

    private static final int MAX_GAPS = 5;

    private final ParsedDecisionTable table;
    private final List<ParsedRule> rows;
    private final DecisionInputSpace space;
    private final DmnAnalysisBudget budget;
    private final DecisionFindingCollector report;
    private final List<InputRegion> definiteMatches;
    private final List<InputRegion> possibleMatches;

    HitPolicyAnalyzer(
            ParsedDecisionTable table,
            DecisionInputSpace space,
            DmnAnalysisBudget budget,
            DecisionFindingCollector report) {
        this.table = table;
        this.rows = table.rules();
        this.space = space;
        this.budget = budget;
        this.report = report;
        this.definiteMatches = rows.stream().map(space::definiteMatches).toList();
        this.possibleMatches = rows.stream().map(space::possibleMatches).toList();
    }

    /**
     * Reports, for each rule, the first earlier rule whose overlap would violate the hit policy.
     *
     * @param independent whether every combination of input values can occur
     */
    void reportOverlaps(boolean independent) {
        boolean unique = table.hitPolicy().equals("UNIQUE");
        if (!unique && !table.hitPolicy().equals("ANY")) {
            return;
        }
        for (int row = 0; row < rows.size(); row++) {
            Optional<Map<String, Object>> possibleOverlap = Optional.empty();
            for (int earlier = 0; earlier < row; earlier++) {
                if (!definiteMatches.get(row).intersects(definiteMatches.get(earlier), budget)
                        || (!unique && outputsEqual(row, earlier))) {
                    continue;
                }
                if (independent && (unique || outputsDiffer(row, earlier))) {
                    report.error(id(row), unique ? "table.overlap" : "table.disagree", overlapDetails(row, earlier));
                    possibleOverlap = Optional.empty();
                    break;
                }
                if (possibleOverlap.isEmpty()) {
                    possibleOverlap = Optional.of(overlapDetails(row, earlier));
                }
            }
            if (possibleOverlap.isPresent()) {
                report.warning(id(row), "table.may-overlap", possibleOverlap.get());
            }
        }
    }

    void reportGaps() {
        for (int[] input : DecisionGapFinder.find(space.allowed(), possibleMatches, MAX_GAPS, budget)) {
            report.warning("", "table.gap", Map.of("example", space.example(input)));
        }
    }

    /**
     * Works from the last rule up, so the later of two equal rules is reported and all reported rules can be removed
     * together.
     */
    void reportRedundantRules() {
        BitSet redundant = new BitSet();
        List<Runnable> warnings = new ArrayList<>();
        for (int row = rows.size() - 1; row >= 0; row--) {
            String id = id(row);
            int number = rows.get(row).number();
            if (possibleMatches.get(row).isEmpty()) {
                warnings.add(() -> report.warning(id, "table.never", Map.of("row", number)));
                continue;
            }
            List<Integer> others = findCoveringRules(row, redundant);
            if (!others.isEmpty()) {
                redundant.set(row);
                String code = table.hitPolicy().equals("FIRST") ? "table.shadowed" : "table.subsumed";
                warnings.add(() -> report.warning(id, code, Map.of("row", number, "others", formatNumbers(others))));
            }
        }
        warnings.reversed().forEach(Runnable::run);
    }

    /** Returns the rules that together make this one redundant; empty if it matters for some input. */
    private List<Integer> findCoveringRules(int row, BitSet redundant) {
        InputRegion box = possibleMatches.get(row);
        budget.spend(rows.size());
        List<Integer> others = IntStream.range(0, rows.size())
                .filter(other -> other != row && !redundant.get(other) && dominates(other, row))
                .filter(other -> definiteMatches.get(other).intersects(box, budget))
                .boxed()
                .toList();
        if (!DecisionGapFinder.find(
                        box, others.stream().map(definiteMatches::get).toList(), 1, budget)
                .isEmpty()) {
            return List.of();
        }
        return others.stream()
                .filter(other -> definiteMatches.get(other).contains(box, 0, budget))
                .findFirst()
                .map(List::of)
                .orElse(others);
    }

    /**
     * Returns whether the other rule makes this one irrelevant where both match. Never true for lists, sums and counts.
     */
    private boolean dominates(int other, int row) {
        return switch (table.hitPolicy()) {
            case "FIRST" -> other < row;
            case "ANY" -> outputsEqual(other, row);
            case "COLLECT" ->
                (table.aggregation().equals("MIN") && isAtMost(other, row))
                        || (table.aggregation().equals("MAX") && isAtMost(row, other));
            default -> false;
        };
    }

    private boolean isAtMost(int row, int other) {
        budget.spend(32);
        return numericOutput(row)
                .flatMap(own -> numericOutput(other).map(theirs -> own.compareTo(theirs) <= 0))
                .orElse(false);
    }

    private Optional<FeelConstant> numericOutput(int row) {
        List<ParsedCell> outputs = rows.get(row).outputs();
        return outputs.size() == 1
                ? outputs.getFirst().constants().findFirst().filter(value -> value.kind() == FeelConstant.Kind.NUMBER)
                : Optional.empty();
    }

    /** Expressions are equal if their text is, in which case the parser returns the same object. */
    private boolean outputsEqual(int row, int other) {
        List<ParsedCell> own = rows.get(row).outputs();
        List<ParsedCell> theirs = rows.get(other).outputs();
        budget.spend(8L * own.size() + 8);
        return IntStream.range(0, own.size())
                .allMatch(i -> own.get(i) == theirs.get(i)
                        || (isConstant(own.get(i)) && own.get(i).equals(theirs.get(i))));
    }

    private boolean outputsDiffer(int row, int other) {
        List<ParsedCell> own = rows.get(row).outputs();
        List<ParsedCell> theirs = rows.get(other).outputs();
        return IntStream.range(0, own.size())
                .anyMatch(i -> isConstant(own.get(i))
                        && isConstant(theirs.get(i))
                        && !own.get(i).equals(theirs.get(i)));
    }

    private static boolean isConstant(ParsedCell output) {
        return output instanceof ParsedCell.UnaryTests || output instanceof ParsedCell.Blank;
    }

    private Map<String, Object> overlapDetails(int row, int earlier) {
        String example = space.example(definiteMatches.get(row).commonPoint(definiteMatches.get(earlier)));
        budget.spend(example.length());
        return Map.of("row", rows.get(row).number(), "other", rows.get(earlier).number(), "example", example);
    }

    private String id(int row) {
        return rows.get(row).id();
    }

    private String formatNumbers(List<Integer> indexes) {
        return indexes.stream()
                .map(row -> String.valueOf(rows.get(row).number()))
                .collect(Collectors.joining(", "));
    }
}

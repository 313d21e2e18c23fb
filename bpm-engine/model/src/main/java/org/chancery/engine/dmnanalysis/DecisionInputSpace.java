package org.chancery.engine.dmnanalysis;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** All possible inputs of a table. Columns with the same expression share an axis, since they test the same value. */
final class DecisionInputSpace {

    /** @param axis empty if the constants have mixed types, which makes the cells uncertain */
    private record Input(DmnColumn column, List<Integer> columns, Optional<InputAxis> axis) {

        BitSet all() {
            return axis.map(InputAxis::all).orElseGet(() -> BitSet.valueOf(new long[] {1}));
        }
    }

    private final ParsedDecisionTable table;
    private final DmnAnalysisBudget budget;
    private final List<Input> inputs = new ArrayList<>();
    private final InputRegion allowed;

    DecisionInputSpace(ParsedDecisionTable table, DmnAnalysisBudget budget) {
        this.table = table;
        this.budget = budget;
        Map<Object, List<Integer>> byExpression = new LinkedHashMap<>();
        for (int i = 0; i < table.inputs().size(); i++) {
            DmnColumn column = table.inputs().get(i);
            Object key = column.expression().isEmpty() ? i : List.of(column.expression(), column.kind());
            byExpression.computeIfAbsent(key, fresh -> new ArrayList<>()).add(i);
        }
        byExpression.values().forEach(columns -> inputs.add(createInput(columns)));
        this.allowed = new InputRegion(inputs.stream().map(this::allowed).toList());
    }

    /** Returns all inputs that the table allows. */
    InputRegion allowed() {
        return allowed;
    }

    /** Returns the allowed inputs that the rule matches regardless of its uncertain cells. */
    InputRegion definiteMatches(ParsedRule row) {
        return region(row.inputs()::get, false);
    }

    /** Returns the allowed inputs that the rule matches if its uncertain cells match. */
    InputRegion possibleMatches(ParsedRule row) {
        return region(row.inputs()::get, true);
    }

    /** Returns one column per axis. */
    List<DmnColumn> columns() {
        return inputs.stream().map(Input::column).toList();
    }

    /** Returns the columns whose cells have constants of different types. */
    Stream<DmnColumn> mixedTypeColumns() {
        return inputs.stream().filter(input -> input.axis().isEmpty()).map(Input::column);
    }

    /** @param partitions one partition per axis */
    String example(int[] partitions) {
        return IntStream.range(0, partitions.length)
                .mapToObj(i -> inputs.get(i).column().expression() + " = "
                        + inputs.get(i)
                                .axis()
                                .map(axis -> axis.example(partitions[i]))
                                .orElse("…"))
                .collect(Collectors.joining(", "));
    }

    private Input createInput(List<Integer> columns) {
        DmnColumn first = table.inputs().get(columns.getFirst());
        List<ParsedCell.UnaryTests> cells = columns.stream()
                .flatMap(column -> Stream.concat(
                        Stream.of(table.allowed().get(column)),
                        table.rules().stream().map(row -> row.inputs().get(column))))
                .filter(ParsedCell.UnaryTests.class::isInstance)
                .map(ParsedCell.UnaryTests.class::cast)
                .toList();
        cells.forEach(cell -> budget.spend(100L * cell.intervals().size()));
        List<FeelConstant.Kind> kinds = Stream.concat(
                        first.kind().stream(),
                        cells.stream().flatMap(ParsedCell::constants).map(FeelConstant::kind))
                .distinct()
                .toList();
        if (kinds.size() > 1) {
            return new Input(first, columns, Optional.empty());
        }
        boolean integral = columns.stream().map(table.inputs()::get).anyMatch(DmnColumn::isIntegral);
        InputAxis axis = new InputAxis(kinds.isEmpty() ? first.defaultKind() : kinds.getFirst(), integral, cells);
        return new Input(first, columns, Optional.of(axis));
    }

    private BitSet allowed(Input input) {
        BitSet partitions = input.all();
        for (int column : input.columns()) {
            if (table.allowed().get(column) instanceof ParsedCell.UnaryTests tests) {
                input.axis().ifPresent(axis -> partitions.and(axis.allowing(tests)));
            }
        }
        return partitions;
    }

    private InputRegion region(IntFunction<ParsedCell> cells, boolean uncertainMatch) {
        List<BitSet> sides = new ArrayList<>();
        for (Input input : inputs) {
            BitSet partitions = (BitSet) allowed.sides().get(sides.size()).clone();
            for (int column : input.columns()) {
                budget.spend(64 + partitions.size() / 8);
                ParsedCell cell = cells.apply(column);
                if (cell instanceof ParsedCell.UnaryTests tests && input.axis().isPresent()) {
                    partitions.and(input.axis().get().matching(tests));
                } else if (!(cell instanceof ParsedCell.Blank) && !uncertainMatch) {
                    partitions.clear();
                }
            }
            sides.add(partitions);
        }
        return new InputRegion(sides);
    }
}

package org.chancery.engine.table;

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
final class Space {

    /** @param axis empty if the constants have mixed types, which makes the cells uncertain */
    private record Input(Column column, List<Integer> columns, Optional<Axis> axis) {

        BitSet all() {
            return axis.map(Axis::all).orElseGet(() -> BitSet.valueOf(new long[] {1}));
        }
    }

    private final Table table;
    private final Effort effort;
    private final List<Input> inputs = new ArrayList<>();
    private final Box allowed;

    Space(Table table, Effort effort) {
        this.table = table;
        this.effort = effort;
        Map<Object, List<Integer>> same = new LinkedHashMap<>();
        for (int i = 0; i < table.inputs().size(); i++) {
            Column column = table.inputs().get(i);
            Object key = column.expression().isEmpty() ? i : List.of(column.expression(), column.kind());
            same.computeIfAbsent(key, fresh -> new ArrayList<>()).add(i);
        }
        same.values().forEach(columns -> inputs.add(input(columns)));
        this.allowed = new Box(inputs.stream().map(this::allowed).toList());
    }

    /** Returns all inputs that the table allows. */
    Box allowed() {
        return allowed;
    }

    /** Returns the allowed inputs that the rule matches regardless of its uncertain cells. */
    Box surely(Row row) {
        return box(row.inputs()::get, false);
    }

    /** Returns the allowed inputs that the rule matches if its uncertain cells match. */
    Box possibly(Row row) {
        return box(row.inputs()::get, true);
    }

    /** Returns one column per axis. */
    List<Column> columns() {
        return inputs.stream().map(Input::column).toList();
    }

    /** Returns the columns whose cells have constants of different types. */
    Stream<Column> mixed() {
        return inputs.stream().filter(input -> input.axis().isEmpty()).map(Input::column);
    }

    /** @param pieces one partition per axis */
    String example(int[] pieces) {
        return IntStream.range(0, pieces.length)
                .mapToObj(i -> inputs.get(i).column().expression() + " = "
                        + inputs.get(i)
                                .axis()
                                .map(axis -> axis.example(pieces[i]))
                                .orElse("…"))
                .collect(Collectors.joining(", "));
    }

    private Input input(List<Integer> columns) {
        Column first = table.inputs().get(columns.getFirst());
        List<Cell.Tests> cells = columns.stream()
                .flatMap(column -> Stream.concat(
                        Stream.of(table.allowed().get(column)),
                        table.rows().stream().map(row -> row.inputs().get(column))))
                .filter(Cell.Tests.class::isInstance)
                .map(Cell.Tests.class::cast)
                .toList();
        cells.forEach(cell -> effort.spend(100L * cell.spans().size()));
        List<Value.Kind> kinds = Stream.concat(
                        first.kind().stream(),
                        cells.stream().flatMap(Cell::constants).map(Value::kind))
                .distinct()
                .toList();
        if (kinds.size() > 1) {
            return new Input(first, columns, Optional.empty());
        }
        boolean whole = columns.stream().map(table.inputs()::get).anyMatch(Column::isWhole);
        Axis axis = new Axis(kinds.isEmpty() ? Value.Kind.STRING : kinds.getFirst(), whole, cells);
        return new Input(first, columns, Optional.of(axis));
    }

    private BitSet allowed(Input input) {
        BitSet pieces = input.all();
        for (int column : input.columns()) {
            if (table.allowed().get(column) instanceof Cell.Tests tests) {
                input.axis().ifPresent(axis -> pieces.and(axis.allowing(tests)));
            }
        }
        return pieces;
    }

    private Box box(IntFunction<Cell> cells, boolean uncertainMatch) {
        List<BitSet> sides = new ArrayList<>();
        for (Input input : inputs) {
            BitSet pieces = (BitSet) allowed.sides().get(sides.size()).clone();
            for (int column : input.columns()) {
                effort.spend(64 + pieces.size() / 8);
                Cell cell = cells.apply(column);
                if (cell instanceof Cell.Tests tests && input.axis().isPresent()) {
                    pieces.and(input.axis().get().matching(tests));
                } else if (!(cell instanceof Cell.Blank) && !uncertainMatch) {
                    pieces.clear();
                }
            }
            sides.add(pieces);
        }
        return new Box(sides);
    }
}

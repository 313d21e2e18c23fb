package org.chancery.engine.table;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The parsed content of a decision table cell or expression. */
sealed interface Cell {

    /** Returns the constants in the cell. */
    default Stream<Value> constants() {
        return Stream.empty();
    }

    /** An empty cell, or {@code -} in an input. It matches every input and yields no output. */
    record Blank() implements Cell {}

    /**
     * A possibly negated disjunction of tests on constants (DMN 1.3 §9.2). An output is a single-value interval.
     *
     * @param withNull whether {@code null} is one of the tests
     */
    record Tests(boolean negated, List<Span> spans, boolean withNull) implements Cell {

        @Override
        public Stream<Value> constants() {
            return spans.stream().flatMap(span -> Stream.concat(span.low().stream(), span.high().stream()));
        }

        /** An ordering comparison with {@code null} is neither true nor false, and neither is its negation. */
        boolean matchNull() {
            return negated ? !withNull && spans.stream().allMatch(Span::listed) : withNull;
        }
    }

    /**
     * A non-constant FEEL expression.
     *
     * @param names the paths of the variables that it reads
     */
    record Computed(Set<List<String>> names) implements Cell {}

    /** Too long or too deeply nested to be parsed within bounds. */
    record Unread() implements Cell {}

    record NoFeel() implements Cell {}

    /** The engine treats {@code true} in brackets or before a comma as a test that matches any input. */
    record Misread() implements Cell {}

    /**
     * The values between two bounds; a missing bound is infinite.
     *
     * @param listed whether it was written as a single value
     */
    record Span(Optional<Value> low, boolean withLow, Optional<Value> high, boolean withHigh, boolean listed) {

        static Span of(Value value) {
            return new Span(Optional.of(value), true, Optional.of(value), true, true);
        }

        static Span below(Value high, boolean with) {
            return new Span(Optional.empty(), false, Optional.of(high), with, false);
        }

        static Span above(Value low, boolean with) {
            return new Span(Optional.of(low), with, Optional.empty(), false, false);
        }

        boolean contains(Value value) {
            return Stream.concat(low.stream(), high.stream()).allMatch(end -> end.kind() == value.kind())
                    && low.map(end -> value.compareTo(end) >= (withLow ? 0 : 1)).orElse(true)
                    && high.map(end -> value.compareTo(end) <= (withHigh ? 0 : -1))
                            .orElse(true);
        }
    }
}

package org.chancery.engine.dmnanalysis;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The parsed content of a decision table cell or expression. */
sealed interface ParsedCell {

    /** Returns the constants in the cell. */
    default Stream<FeelConstant> constants() {
        return Stream.empty();
    }

    /** An empty cell, or {@code -} in an input. It matches every input and yields no output. */
    record Blank() implements ParsedCell {}

    /**
     * A possibly negated disjunction of tests on constants (DMN 1.3 §9.2). An output is a single-value interval.
     *
     * @param includesNull whether {@code null} is one of the tests
     */
    record UnaryTests(boolean negated, List<Interval> intervals, boolean includesNull) implements ParsedCell {

        @Override
        public Stream<FeelConstant> constants() {
            return intervals.stream()
                    .flatMap(interval -> Stream.concat(interval.low().stream(), interval.high().stream()));
        }

        /** An ordering comparison with {@code null} is neither true nor false, and neither is its negation. */
        boolean matchesNull() {
            return negated ? !includesNull && intervals.stream().allMatch(Interval::literal) : includesNull;
        }
    }

    /**
     * A non-constant FEEL expression.
     *
     * @param names the paths of the variables that it reads
     */
    record Computed(Set<List<String>> names) implements ParsedCell {}

    /** Too long or too deeply nested to be parsed within bounds. */
    record TooComplex() implements ParsedCell {}

    record Invalid() implements ParsedCell {}

    /**
     * The values between two bounds; a missing bound is infinite.
     *
     * @param literal whether it was written as a single value
     */
    record Interval(
            Optional<FeelConstant> low,
            boolean lowInclusive,
            Optional<FeelConstant> high,
            boolean highInclusive,
            boolean literal) {

        static Interval of(FeelConstant value) {
            return new Interval(Optional.of(value), true, Optional.of(value), true, true);
        }

        boolean contains(FeelConstant value) {
            return Stream.concat(low.stream(), high.stream()).allMatch(end -> end.kind() == value.kind())
                    && low.map(end -> value.compareTo(end) >= (lowInclusive ? 0 : 1))
                            .orElse(true)
                    && high.map(end -> value.compareTo(end) <= (highInclusive ? 0 : -1))
                            .orElse(true);
        }
    }
}

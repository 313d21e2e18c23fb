package org.chancery.engine.table;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What a text of a decision says. */
sealed interface Cell {

    /** The constants that it names. */
    default Stream<Value> constants() {
        return Stream.empty();
    }

    /** Nothing, or {@code -} in an input: it matches every value. As an output it gives none. */
    record Blank() implements Cell {}

    /**
     * Unary tests of constants (DMN 1.3 §9.2), of which one must hold, or none; an output is one span of one value.
     *
     * @param withNull whether {@code null} is among them
     */
    record Tests(boolean negated, List<Span> spans, boolean withNull) implements Cell {

        @Override
        public Stream<Value> constants() {
            return spans.stream().flatMap(span -> Stream.concat(span.low().stream(), span.high().stream()));
        }

        /** Less or greater than nothing is neither true nor false, and so is its negation. */
        boolean matchNull() {
            return negated ? !withNull && spans.stream().allMatch(Span::listed) : withNull;
        }
    }

    /**
     * FEEL that is more than constants.
     *
     * @param names the variables that it reads, with their paths
     */
    record Computed(Set<List<String>> names) implements Cell {}

    /** Too long or too deeply nested to be parsed within bounds. */
    record Unread() implements Cell {}

    record NoFeel() implements Cell {}

    /** The engine takes {@code true} in brackets or before a comma as a test that holds, whatever the input is. */
    record Misread() implements Cell {}

    /**
     * The values between two ends; a missing end is infinity.
     *
     * @param listed whether it is one value that was written as such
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

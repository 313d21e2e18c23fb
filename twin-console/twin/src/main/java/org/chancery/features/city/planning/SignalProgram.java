package org.chancery.features.city.planning;

import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The timings of one junction's signals. Times are in seconds.
 *
 * @param offset when its first phase begins
 */
public record SignalProgram(String signal, int offset, List<Phase> phases) {

    /**
     * @param state one letter for each movement, as in SUMO
     * @param min the shortest duration; for the existing timings, the one that the engineer allows
     * @param max the longest duration
     */
    public record Phase(String state, int duration, int min, int max) {

        /** Returns whether its duration may vary. */
        boolean isAdjustable() {
            return min < max;
        }

        Phase fixedAt(int seconds) {
            return new Phase(state, seconds, seconds, seconds);
        }
    }

    public SignalProgram {
        phases = List.copyOf(phases);
    }

    boolean isActuated() {
        return phases.stream().anyMatch(Phase::isAdjustable);
    }

    /** Returns the phases' durations as a command gives them, such as {@code 33 3 10-40 3}. */
    public String toTimings() {
        return phases.stream()
                .map(phase -> phase.isAdjustable() ? phase.min + "-" + phase.max : "" + phase.duration)
                .collect(Collectors.joining(" "));
    }

    /** Returns the longest time between two beginnings of the first phase. */
    int longestCycle() {
        return phases.stream().mapToInt(Phase::max).sum();
    }

    /** Returns a copy in which no phase varies. */
    SignalProgram fixed() {
        return adjust((_, phase) -> phase.fixedAt(phase.duration()));
    }

    /** Returns a copy in which the function, given the index, replaces each adjustable phase. */
    SignalProgram adjust(BiFunction<Integer, Phase, Phase> change) {
        return new SignalProgram(
                signal,
                offset,
                IntStream.range(0, phases.size())
                        .mapToObj(i -> phases.get(i).isAdjustable() ? change.apply(i, phases.get(i)) : phases.get(i))
                        .toList());
    }
}

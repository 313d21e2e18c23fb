package org.chancery.features.city.planning;

import java.util.List;
import java.util.stream.IntStream;
import org.chancery.features.city.planning.SignalProgram.Phase;

/**
 * Checks that a plan is as safe as the timings in use. It must keep every phase and their order, leave each clearance as
 * it is, and keep each green within its bounds. It must not make anyone wait for an unusually long cycle.
 */
public record SignalPlanValidator(SignalNetwork network) {

    /** A cycle that is already longer may stay so. */
    private static final int MAX_CYCLE_SECONDS = 180;

    /** Returns the signals whose timings are unsafe or missing; empty if the plan is safe. */
    public List<String> findUnsafeSignals(TrafficPlan plan) {
        return IntStream.range(
                        0, Math.max(network.programs().size(), plan.programs().size()))
                .filter(i ->
                        i >= Math.min(network.programs().size(), plan.programs().size())
                                || !isSafe(
                                        network.programs().get(i),
                                        plan.programs().get(i)))
                .mapToObj(i -> (i < network.programs().size() ? network.programs() : plan.programs())
                        .get(i)
                        .signal())
                .toList();
    }

    /** @throws IllegalStateException if the plan is unsafe */
    public void requireSafe(TrafficPlan plan) {
        List<String> unsafe = findUnsafeSignals(plan);
        if (!unsafe.isEmpty()) {
            throw new IllegalStateException("the plan " + plan.name() + " is unsafe at " + unsafe);
        }
    }

    /** Returns the longest cycle that a plan may give this signal. */
    static int maxCycle(SignalProgram current) {
        return Math.max(
                MAX_CYCLE_SECONDS,
                current.phases().stream().mapToInt(Phase::duration).sum());
    }

    private static boolean isSafe(SignalProgram current, SignalProgram planned) {
        return current.signal().equals(planned.signal())
                && current.phases().size() == planned.phases().size()
                && planned.longestCycle() <= maxCycle(current)
                && IntStream.range(0, current.phases().size())
                        .allMatch(i -> isWithin(
                                current.phases().get(i), planned.phases().get(i)));
    }

    private static boolean isWithin(Phase allowed, Phase planned) {
        return planned.state().equals(allowed.state())
                && allowed.min() <= planned.min()
                && planned.min() <= planned.duration()
                && planned.duration() <= planned.max()
                && planned.max() <= allowed.max();
    }
}

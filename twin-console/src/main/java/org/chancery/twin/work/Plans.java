package org.chancery.twin.work;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.twin.Forecasts;
import org.chancery.twin.Forecasts.Outcome;
import org.chancery.twin.Forecasts.Plan;
import org.chancery.twin.Graph;
import org.chancery.twin.Order;
import org.chancery.twin.Terms;
import org.chancery.twin.work.Orders.Wish;

/** Compares and applies traffic plans for a corridor. {@code NONE} is the normal state. */
record Plans(Graph graph, Forecasts forecasts, Orders orders) {

    /** The setting of one device type, by default and from a given plan upwards. */
    private record Lever(String type, String attribute, String usual, Plan from, String value) {

        Wish wish(String device, Plan plan) {
            boolean pulled = plan.compareTo(from) >= 0;
            return new Wish(device, attribute, pulled ? value : usual, !pulled);
        }
    }

    private static final String TRIPS = "%.0f (%+.0f%%) · %.0f (%+.1f%%) · %.0f";

    private static final List<Lever> LEVERS = List.of(
            new Lever(Terms.SIGNAL, Terms.PROGRAMME, "normal", Plan.A, "peak"),
            new Lever(Terms.BUS_LINE, Terms.SERVICE, "normal", Plan.B, "priority"),
            new Lever(Terms.SIGN, Terms.MESSAGE, "blank", Plan.C, "divert"));

    /**
     * Forecasts each plan. Returns a display line ({@code tripsC}) and, in per cent, the saving along the corridor
     * ({@code gainC}), the cost across it ({@code riseC}) and the advantage over each lesser plan ({@code leadCA}).
     * {@code effectWithout} is published next to the effect measured later.
     */
    Map<String, Object> compare(Step step) {
        List<Outcome> outcomes = forecasts.compare(step.subject(), step.duration("horizon"));
        if (outcomes.size() != Plan.values().length || !outcomes.stream().allMatch(Plans::isComparable)) {
            Map<String, Object> told = new HashMap<>(Map.of("forecast", "none"));
            told.put("effectWithout", null); // clear the stale value of an earlier comparison
            return told;
        }
        Outcome none = outcomes.getFirst();
        Map<String, Object> told =
                new HashMap<>(Map.of("forecast", "made", "effectWithout", Step.rounded(none.corridor())));
        told.put(
                "tripsNone",
                String.format(Locale.ROOT, "%.0f · %.0f · %.0f", none.corridor(), none.cross(), none.bus()));
        for (Outcome outcome : outcomes.subList(1, outcomes.size())) {
            double gain = saved(none.corridor(), outcome.corridor(), none);
            double rise = Step.rounded(100 * outcome.cross() / none.cross() - 100);
            told.put("gain" + outcome.plan(), gain);
            told.put("rise" + outcome.plan(), rise);
            told.put(
                    "trips" + outcome.plan(),
                    String.format(Locale.ROOT, TRIPS, outcome.corridor(), -gain, outcome.cross(), rise, outcome.bus()));
            for (Outcome lesser : outcomes.subList(1, outcome.plan().ordinal())) {
                told.put("lead" + outcome.plan() + lesser.plan(), saved(lesser.corridor(), outcome.corridor(), none));
            }
        }
        return told;
    }

    private static double saved(double from, double to, Outcome none) {
        return Step.rounded(100 * (from - to) / none.corridor());
    }

    private static boolean isComparable(Outcome outcome) {
        return outcome.corridor() > 0 && outcome.cross() > 0;
    }

    Map<String, Object> order(Step step) {
        List<Order> given = bring(step, Plan.valueOf(step.needed("plan")));
        Map<String, Object> told = orders.tell(step, given, false);
        told.put(
                "signalsFailed",
                given.stream()
                        .filter(order ->
                                Orders.failed(order) && order.attribute().equals(Terms.PROGRAMME))
                        .count());
        return told;
    }

    Map<String, Object> takeBack(Step step) {
        return orders.tell(step, bring(step, Plan.NONE), true);
    }

    /** Returns whether any device on the corridor may be out of its normal state, due to any case. */
    boolean areInForce(Step step) {
        return !needed(step, graph.touched(step.subject()), Plan.NONE).isEmpty();
    }

    private List<Order> bring(Step step, Plan plan) {
        Map<String, List<String>> touched = graph.touched(step.subject());
        if (touched.getOrDefault(Terms.SIGNAL, List.of()).isEmpty()) {
            throw new IllegalStateException("the twin knows no signal on this corridor");
        }
        return orders.give(step, needed(step, touched, plan));
    }

    private List<Wish> needed(Step step, Map<String, List<String>> touched, Plan plan) {
        return LEVERS.stream()
                .flatMap(lever ->
                        touched.getOrDefault(lever.type(), List.of()).stream().map(device -> lever.wish(device, plan)))
                .filter(wish -> orders.isNeeded(step, wish))
                .toList();
    }
}

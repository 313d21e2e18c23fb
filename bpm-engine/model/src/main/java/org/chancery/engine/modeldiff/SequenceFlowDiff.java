package org.chancery.engine.modeldiff;

import static org.chancery.engine.modeldiff.ModelChangeReporter.COSMETIC;
import static org.chancery.engine.modeldiff.ModelChangeReporter.OUTCOMES;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.chancery.engine.modeldiff.StepMoveDetector.Route;

/** Reports the sequence flow changes that {@link StepMoveDetector} does not account for. */
record SequenceFlowDiff(StepMoveDetector routes, ModelChangeReporter reporter) {

    /** @return ids of the flows with the same id and ends in both revisions */
    Set<String> report() {
        RevisionMatcher<Route> pairs = new RevisionMatcher<>(routes.earlier, routes.later)
                .matchBy(route -> List.of(id(route), route.source()))
                .matchBy(route -> List.of(route.ends(), route.flow().part().properties()))
                .matchBy(Route::ends)
                .matchBy(SequenceFlowDiff::id);
        pairs.removed().forEach(route -> changeFor(route).report("removed", OUTCOMES));
        pairs.added()
                .forEach(route -> changeFor(route)
                        .withProperties(route.flow().part().properties())
                        .report("added", OUTCOMES));
        Set<String> unchangedIds = new HashSet<>();
        // the engine evaluates outgoing flows in file order
        Set<Route> moved =
                pairs.moved(newRoute -> pairs.earlier(newRoute).source() == newRoute.source() ? newRoute.source() : "");
        pairs.forEachPair((oldRoute, newRoute) -> {
            ModelChangeReporter.ChangeBuilder flow = changeFor(newRoute).withPreviousId(id(oldRoute));
            if (!oldRoute.ends().equals(newRoute.ends())) {
                flow.with("wasFrom", reporter.names().of(oldRoute.source()))
                        .with("wasTo", reporter.names().of(oldRoute.target()))
                        .report("rerouted", OUTCOMES);
            } else if (!oldRoute.bypassing() && !newRoute.bypassing()) {
                if (id(oldRoute).equals(id(newRoute))) {
                    unchangedIds.add(id(newRoute));
                } else if (routes.bypassed.isEmpty()) {
                    flow.withValues(id(oldRoute), id(newRoute)).report("id", COSMETIC);
                }
            }
            oldRoute.flow().part().differencesTo(newRoute.flow().part()).forEach(flow::report);
            if (moved.contains(newRoute)) {
                flow.report("tried-in-turn", OUTCOMES);
            }
        });
        return unchangedIds;
    }

    private static String id(Route route) {
        return route.flow().part().id;
    }

    private ModelChangeReporter.ChangeBuilder changeFor(Route route) {
        return reporter.forElement(id(route), "flow")
                .with("from", reporter.names().of(route.flow().source()))
                .with("to", reporter.names().of(route.flow().target()));
    }
}

package org.chancery.engine.comparison;

import static org.chancery.engine.comparison.Telling.COSMETIC;
import static org.chancery.engine.comparison.Telling.OUTCOMES;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.chancery.engine.comparison.Routes.Route;

/** Reports the sequence flow changes that {@link Routes} does not account for. */
record FlowChanges(Routes routes, Telling telling) {

    /** @return ids of the flows with the same id and ends in both revisions */
    Set<String> tell() {
        Pairs<Route> pairs = new Pairs<>(routes.earlier, routes.later)
                .by(route -> List.of(id(route), route.source()))
                .by(route -> List.of(route.ends(), route.flow().part().facts()))
                .by(Route::ends)
                .by(FlowChanges::id);
        pairs.removed().forEach(route -> about(route).tell("removed", OUTCOMES));
        pairs.added()
                .forEach(route -> about(route)
                        .withParticulars(route.flow().part().facts())
                        .tell("added", OUTCOMES));
        Set<String> kept = new HashSet<>();
        // the engine evaluates outgoing flows in file order
        Set<Route> moved = pairs.moved(is -> pairs.earlier(is).source() == is.source() ? is.source() : "");
        pairs.each((was, is) -> {
            Telling.About flow = about(is).formerly(id(was));
            if (!was.ends().equals(is.ends())) {
                flow.with("wasFrom", telling.names().of(was.source()))
                        .with("wasTo", telling.names().of(was.target()))
                        .tell("rerouted", OUTCOMES);
            } else if (!was.lengthened() && !is.lengthened()) {
                if (id(was).equals(id(is))) {
                    kept.add(id(is));
                } else if (routes.lifted.isEmpty()) {
                    flow.withValues(id(was), id(is)).tell("id", COSMETIC);
                }
            }
            was.flow().part().differencesTo(is.flow().part()).forEach(flow::tell);
            if (moved.contains(is)) {
                flow.tell("tried-in-turn", OUTCOMES);
            }
        });
        return kept;
    }

    private static String id(Route route) {
        return route.flow().part().id;
    }

    private Telling.About about(Route route) {
        return telling.about(id(route), "flow")
                .with("from", telling.names().of(route.flow().source()))
                .with("to", telling.names().of(route.flow().target()));
    }
}

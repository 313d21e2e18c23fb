package org.chancery.twin.work;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Dispatch.Job;
import org.chancery.twin.Commands;
import org.chancery.twin.Forecasts;
import org.chancery.twin.Graph;
import org.chancery.twin.Journal;
import org.chancery.twin.Mirror;

/**
 * The twin's job handlers for the services {@code ctt}, {@code cte} and {@code iot} (ADR 0053). Handlers only measure
 * and act. Decisions belong in the models, where witnesses can check them.
 */
public record CityTopics(
        Journal journal, Mirror mirror, Graph graph, Commands commands, Forecasts forecasts, Clock clock) {

    private record Named(String name, Function<Step, Map<String, Object>> does) implements Topic {

        @Override
        public Map<String, Object> work(Job job) {
            return does.apply(new Step(job));
        }
    }

    public List<Topic> all(ControlRoom room) {
        Holds holds = new Holds(journal, mirror, room.dispatch());
        Orders orders = new Orders(journal, mirror, commands);
        Plans plans = new Plans(graph, forecasts, orders);
        Traffic traffic = new Traffic(mirror, holds, orders, plans, clock);
        Air air = new Air(mirror, holds, orders, clock);
        Equipment equipment = new Equipment(mirror, holds, room, clock);
        return List.of(
                new Named("twin-corridor", traffic::read),
                new Named("twin-what-if", plans::compare),
                new Named("twin-plan", plans::order),
                new Named("twin-take-back", plans::takeBack),
                new Named("twin-travel-effect", traffic::effect),
                new Named("twin-air", air::read),
                new Named("twin-post", new Posts(mirror, graph, orders)::orderNext),
                new Named("twin-air-effect", air::effect),
                new Named("twin-inspection", equipment::openInspections),
                new Named("twin-device", equipment::read),
                new Named("twin-device-check", equipment::check));
    }
}

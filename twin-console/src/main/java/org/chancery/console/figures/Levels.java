package org.chancery.console.figures;

import java.util.List;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Durations;
import org.chancery.engine.Statistics;
import org.chancery.engine.Statistics.Closed;
import org.chancery.engine.Statistics.Open;
import org.chancery.engine.Statistics.Period;

/** Deadline compliance by service and over time. An empty service key means all services. */
record Levels(List<Open> open, List<Slot> slots) {

    record Slot(Period period, List<Closed> byService) {

        Closed closed(String service) {
            return sum(service, byService.stream());
        }
    }

    static Levels count(Statistics figures, Actor actor, List<Period> periods) {
        return new Levels(
                figures.open(actor),
                periods.stream()
                        .map(period -> new Slot(period, figures.closed(actor, period)))
                        .toList());
    }

    /** Returns the sorted keys of the services that have closed cases. */
    List<String> closedServices() {
        return slots.stream()
                .flatMap(slot -> slot.byService().stream())
                .map(Closed::service)
                .distinct()
                .sorted()
                .toList();
    }

    Open open(String service) {
        return open.stream()
                .filter(one -> service.isEmpty() || one.service().equals(service))
                .reduce(new Open(service, 0, 0, 0, 0, 0), Open::plus);
    }

    Closed closed(String service) {
        return sum(service, slots.stream().flatMap(slot -> slot.byService().stream()));
    }

    private static Closed sum(String service, Stream<Closed> parts) {
        return parts.filter(one -> service.isEmpty() || one.service().equals(service))
                .reduce(new Closed(service, 0, 0, 0, Durations.NONE), Closed::plus);
    }
}

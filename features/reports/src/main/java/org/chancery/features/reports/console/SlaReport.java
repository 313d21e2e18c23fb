package org.chancery.features.reports.console;

import java.util.List;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.features.reports.api.DurationHistogram;
import org.chancery.features.reports.api.StatisticsService;
import org.chancery.features.reports.api.StatisticsService.ClosedCases;
import org.chancery.features.reports.api.StatisticsService.OpenCases;
import org.chancery.features.reports.api.StatisticsService.Period;

/** Deadline compliance by service and over time. An empty service key means all services. */
record SlaReport(List<OpenCases> open, List<Slot> slots) {

    record Slot(Period period, List<ClosedCases> byService) {

        ClosedCases closed(String service) {
            return sum(service, byService.stream());
        }
    }

    static SlaReport load(StatisticsService statistics, Actor actor, List<Period> periods) {
        return new SlaReport(
                statistics.openCases(actor),
                periods.stream()
                        .map(period -> new Slot(period, statistics.closedCases(actor, period)))
                        .toList());
    }

    /** Returns the sorted keys of the services that have closed cases. */
    List<String> closedServices() {
        return slots.stream()
                .flatMap(slot -> slot.byService().stream())
                .map(ClosedCases::service)
                .distinct()
                .sorted()
                .toList();
    }

    OpenCases open(String service) {
        return open.stream()
                .filter(one -> service.isEmpty() || one.service().equals(service))
                .reduce(new OpenCases(service, 0, 0, 0, 0, 0), OpenCases::plus);
    }

    ClosedCases closed(String service) {
        return sum(service, slots.stream().flatMap(slot -> slot.byService().stream()));
    }

    private static ClosedCases sum(String service, Stream<ClosedCases> parts) {
        return parts.filter(one -> service.isEmpty() || one.service().equals(service))
                .reduce(new ClosedCases(service, 0, 0, 0, DurationHistogram.EMPTY), ClosedCases::plus);
    }
}

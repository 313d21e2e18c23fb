package org.chancery.features.city.twin.workers;

import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.chancery.features.city.api.CityCaseService.Job;
import org.chancery.features.city.api.CityServices;
import org.chancery.features.city.traffic.TrafficForecastService;
import org.chancery.features.city.twin.DeviceCommandService;
import org.chancery.features.city.twin.KnowledgeGraph;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.TwinReadModel;

/**
 * The twin's job handlers for the built-in services and for declared domains (ADR 0053). Handlers only measure
 * and act. Decisions belong in the models, where witnesses can check them.
 */
public record CityJobHandlers(
        TwinJournal journal,
        TwinReadModel readModel,
        KnowledgeGraph graph,
        DeviceCommandService commands,
        TrafficForecastService forecasts,
        Clock clock,
        ZoneId zone) {

    private record NamedHandler(String topic, Function<TwinJobContext, Map<String, Object>> action)
            implements TwinJobHandler {

        @Override
        public Map<String, Object> handle(Job job) {
            return action.apply(new TwinJobContext(job));
        }
    }

    public List<TwinJobHandler> createAll(CityServices services) {
        CaseSubjectLocks locks = new CaseSubjectLocks(journal, readModel, services.cityCases());
        DeviceCommandIssuer issuer = new DeviceCommandIssuer(journal, readModel, commands);
        TrafficPlanHandler plans = new TrafficPlanHandler(forecasts, readModel, locks, issuer, clock, zone);
        CongestionHandler congestion = new CongestionHandler(readModel, clock);
        LegacyTrafficHandler legacy = new LegacyTrafficHandler(congestion, plans, issuer);
        AirQualityHandler air = new AirQualityHandler(readModel, locks, issuer, clock);
        EquipmentInspectionHandler equipment = new EquipmentInspectionHandler(readModel, locks, services, clock);
        DeclaredDeviceHandler devices = new DeclaredDeviceHandler(readModel, locks, issuer, clock);
        return List.of(
                new NamedHandler("twin-congestion", congestion::read),
                new NamedHandler("twin-forecast", new TrafficForecastHandler(forecasts, readModel)::forecast),
                new NamedHandler("twin-plan-period", plans::schedule),
                new NamedHandler("twin-plan-order", plans::apply),
                new NamedHandler("twin-take-back", plans::revert),
                new NamedHandler("twin-plan-effect", plans::measureEffect),
                new NamedHandler("twin-corridor", legacy::read),
                new NamedHandler("twin-what-if", _ -> Map.of("forecast", "none")),
                new NamedHandler("twin-plan", legacy::apply),
                new NamedHandler("twin-travel-effect", _ -> Map.of()),
                new NamedHandler("twin-air", air::read),
                new NamedHandler("twin-post", new PollutionMeasureHandler(readModel, graph, issuer)::issueNext),
                new NamedHandler("twin-air-effect", air::measureEffect),
                new NamedHandler("twin-inspection", equipment::openInspections),
                new NamedHandler("twin-device", equipment::read),
                new NamedHandler("twin-device-check", equipment::check),
                new NamedHandler("twin-readings", devices::read),
                new NamedHandler("twin-command", devices::command),
                new NamedHandler(
                        "twin-report", new PublicReportHandler(journal, readModel, locks::hasOpenCase, clock)::count));
    }
}

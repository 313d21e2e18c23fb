package org.chancery.features.city.twin.workers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.planning.SignalPlanValidator;
import org.chancery.features.city.planning.TrafficForecast;
import org.chancery.features.city.planning.TrafficPlan;
import org.chancery.features.city.planning.TurningCounts;
import org.chancery.features.city.traffic.ForecastDocument;
import org.chancery.features.city.traffic.PlanEffect;
import org.chancery.features.city.traffic.TrafficForecastService;
import org.chancery.features.city.traffic.TrafficHistory;
import org.chancery.features.city.traffic.TrafficModel;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.PlanCommand;
import org.chancery.features.city.twin.ReadingWindow;
import org.chancery.features.city.twin.TrafficControl;
import org.chancery.features.city.twin.TwinReadModel;
import org.chancery.features.city.twin.workers.DeviceCommandIssuer.DesiredSetting;

/**
 * Puts an approved traffic plan in force for one period at a time, ends it, and measures its effect. Every command expires
 * with its period. Thread-safe.
 */
record TrafficPlanHandler(
        TrafficForecastService forecasts,
        TwinReadModel readModel,
        CaseSubjectLocks locks,
        DeviceCommandIssuer commands,
        Clock clock,
        ZoneId zone) {

    /**
     * Returns the plan's next period. For the present, it begins now and lasts for the property {@code validity}. A trial
     * leaves out every second day, so that there are days to compare with.
     */
    Map<String, Object> schedule(TwinJobContext context) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        ReadingWindow next = context.dailyPeriod()
                .flatMap(period -> period.after(now, zone)
                        .skip(context.text("verdict").equals("trial") ? 1 : 0)
                        .findFirst())
                .orElseGet(() -> new ReadingWindow(now, now.plus(context.duration("validity"))));
        return Map.of("periodStart", format(next.from()), "periodEnd", format(next.until()));
    }

    private String format(Instant time) {
        return time.atZone(zone).toOffsetDateTime().toString();
    }

    private static ReadingWindow period(TwinJobContext context) {
        return new ReadingWindow(context.time("periodStart"), context.time("periodEnd"));
    }

    /** Sends nothing if the period is over, the model's files have changed, or another case's plan is in force. */
    synchronized Map<String, Object> apply(TwinJobContext context) {
        String service = locks.requireService(context);
        Instant until = period(context).until();
        if (readModel
                        .now()
                        .domains()
                        .reading(CityVocabulary.SIGNAL, CityVocabulary.PROGRAMME)
                        .filter(it -> it.setBy().equals(service))
                        .isEmpty()
                || until.isAfter(clock.instant().plusSeconds(TurningCounts.MAX_PERIOD_SECONDS))) {
            throw new IllegalStateException("only traffic relief may command signals, for up to four hours");
        }
        TrafficModel model = loadModel();
        ForecastDocument forecast = forecasts
                .find(Actor.TWIN, context.requireText("forecastHash"))
                .orElseThrow(() -> new IllegalStateException("the journal does not hold this case's forecast"))
                .resultNow();
        if (!forecast.modelHashes().equals(model.fileHashes())) {
            return commands.recordRefusal(context, "model-changed", "");
        }
        TrafficPlan plan = forecast.forecast()
                .recommended()
                .map(TrafficForecast.Alternative::plan)
                .filter(proposed -> proposed.hash().equals(context.requireText("planHash")))
                .orElseThrow(() -> new IllegalStateException("the forecast does not propose this case's plan"));
        new SignalPlanValidator(model.network()).requireSafe(plan);
        if (!model.findDiversions(readModel.now()).containsAll(plan.diversions())) {
            return commands.recordRefusal(context, "diversion-changed", "");
        }
        Optional<String> rival = lastCommands()
                .filter(command -> !command.caseNumber().equals(context.caseNumber()) && mayBeInForce(command))
                .map(DeviceCommand::caseNumber)
                .findFirst();
        if (rival.isPresent()) {
            return commands.recordRefusal(context, "other-plan", rival.get());
        }
        List<DesiredSetting> settings = until.isAfter(clock.instant()) ? toSettings(plan, model, until) : List.of();
        return commands.recordResults(context, commands.issue(context, settings), false);
    }

    /** Signals that keep their timings get no command. */
    private static List<DesiredSetting> toSettings(TrafficPlan plan, TrafficModel model, Instant until) {
        String hash = plan.hash();
        return Stream.concat(
                        plan.programs().stream()
                                .filter(program -> !model.network()
                                        .currentPlan()
                                        .programs()
                                        .contains(program))
                                .map(program -> new DesiredSetting(
                                        TrafficModel.signalId(program),
                                        CityVocabulary.PROGRAMME,
                                        PlanCommand.of(hash, until, program.toTimings())
                                                .toValue(),
                                        false)),
                        plan.diversions().stream()
                                .map(diversion -> new DesiredSetting(
                                        diversion.sign(),
                                        CityVocabulary.MESSAGE,
                                        PlanCommand.of(hash, until, PlanCommand.DIVERT)
                                                .toValue(),
                                        false)))
                .toList();
    }

    private boolean mayBeInForce(DeviceCommand command) {
        return PlanCommand.parse(command.value())
                .filter(plan -> plan.until().isAfter(clock.instant()))
                .isPresent();
    }

    /** Returns the newest command to each signal, sign and bus line. */
    private Stream<DeviceCommand> lastCommands() {
        return TrafficControl.ALL.stream()
                .flatMap(control -> readModel.now().ofType(control.type()).stream()
                        .flatMap(device -> Stream.ofNullable(
                                readModel.now().desired(device.id()).get(control.attribute()))));
    }

    /** Returns to normal each device whose last command is this case's, unless it has reported that it is. */
    Map<String, Object> revert(TwinJobContext context) {
        List<DesiredSetting> settings = lastCommands()
                .filter(command -> command.caseNumber().equals(context.caseNumber()))
                .flatMap(command -> readModel.now().entity(command.device()).flatMap(TrafficControl::of).stream()
                        .map(control ->
                                new DesiredSetting(command.device(), control.attribute(), control.normalValue(), true)))
                .filter(setting -> commands.isNeeded(context, setting))
                .toList();
        return commands.recordResults(context, commands.issue(context, settings), true);
    }

    /**
     * Returns the number of {@code periods} in which all devices confirmed the plan, and the bounds of its
     * {@link PlanEffect}. Both bounds are 0 if it cannot be measured.
     */
    Map<String, Object> measureEffect(TwinJobContext context) {
        ReadingWindow last = period(context);
        Duration length = Duration.between(last.from(), last.until());
        List<ReadingWindow> planned = readModel.commands(context.caseNumber()).stream()
                .filter(command -> command.stage().isFinal())
                .flatMap(command -> PlanCommand.parse(command.value()).stream()
                        .map(plan -> Map.entry(plan.until(), !DeviceCommandIssuer.hasFailed(command))))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Boolean::logicalAnd))
                .entrySet()
                .stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .filter(until ->
                        until.minus(length.dividedBy(4)).isBefore(clock.instant())) // not one that was cut short
                .sorted()
                .map(until -> ReadingWindow.before(until, length))
                .toList();
        Optional<PlanEffect> effect = PlanEffect.measure(new TrafficHistory(loadModel(), readModel), planned, zone);
        Map<String, Object> variables = new HashMap<>(Map.of(
                "periods",
                (long) planned.size(),
                "comparablePeriods",
                (long) effect.map(PlanEffect::comparable).orElse(0),
                "bestMeasured",
                TwinJobContext.round(effect.map(PlanEffect::bestChange).orElse(0.0)),
                "worstMeasured",
                TwinJobContext.round(effect.map(PlanEffect::worstChange).orElse(0.0))));
        List.of("effectOf", "effectBefore", "effectAfter").forEach(name -> variables.put(name, null));
        effect.filter(it -> it.complete() || it.bestChange() > 0)
                .ifPresent(it ->
                        variables.putAll(TwinJobContext.effectVariables(PlanEffect.METRIC, it.without(), it.with())));
        return variables;
    }

    private TrafficModel loadModel() {
        try {
            return forecasts.loadModel();
        } catch (IOException e) {
            throw new UncheckedIOException("the traffic model cannot be read: " + e.getMessage(), e);
        }
    }
}

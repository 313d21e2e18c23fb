package org.chancery.perf.city;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.demo.town.FaultInjection;
import org.chancery.demo.town.SimulatedCity;
import org.chancery.demo.town.SimulationSetup;
import org.chancery.demo.town.SyntheticCity;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.city.planning.TripStatistics;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.ReadingSource;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.perf.MachineInfo;

/**
 * {@code bench city [SEEDS [FIRST]]}: measures the closed control loop on SUMO. Each seed runs three times: congested
 * without a twin, congested with a full node, and calm with a full node. An operator approves what is proposed. Two more runs inject faulty devices
 * and a signal that rejects commands. Exits with status 1 if a target is missed.
 */
public final class CityBench {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final int SENSORS = 300;

    private final Path directory;
    private final List<String> missedTargets = new ArrayList<>();

    private CityBench(Path directory) {
        this.directory = directory;
    }

    /** @return the missed targets */
    public static List<String> run(int seeds, int firstSeed) throws Exception {
        CityBench bench = new CityBench(Files.createTempDirectory("chancery-bench-city"));
        System.out.println(MachineInfo.describe(bench.directory));
        try {
            for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
                bench.runCongested(seed);
                bench.runCalm(seed);
            }
            bench.runWithFaultyDevices(firstSeed);
            bench.runWithRejectingSignal(firstSeed);
        } finally {
            DataFiles.deleteRecursively(bench.directory);
        }
        return bench.missedTargets;
    }

    private void runCongested(long seed) throws Exception {
        TripStatistics without = runBaseline(setup(seed, true));
        try (ClosedLoopRun scenario = new ClosedLoopRun(setup(seed, true), newRunDirectory())) {
            scenario.run(HOUR, () -> false);
            TripStatistics with = scenario.city().finish();
            System.out.printf(
                    "Seed %d, congested: trips take %.0f s without action, %.0f s with: %+.1f %%%n",
                    seed, without.seconds(), with.seconds(), with.changeFrom(without));
            checkTarget(with.changeFrom(without) < 0, seed, "no gain");
            Optional<Alert> jam = scenario.jams()
                    .filter(alert -> alert.caseNumber().isPresent())
                    .findFirst();
            checkTarget(jam.isPresent(), seed, "no case");
            if (jam.isPresent()) {
                scenario.run(
                        HOUR.multipliedBy(3),
                        () -> scenario.openCases("ctt").findAny().isEmpty());
                checkTarget(verifyLedger(scenario, jam.get()), seed, "ledger");
            }
        }
    }

    private TripStatistics runBaseline(SimulationSetup setup) throws IOException {
        SteppedClock clock = new SteppedClock();
        try (SimulatedCity city = SimulatedCity.standalone(setup, newRunDirectory(), clock.inOfficeZone())) {
            if (city.source() != ReadingSource.SIMULATION) {
                throw new IllegalStateException("This bench needs SUMO: apt install sumo");
            }
            for (int second = 0; second < HOUR.toSeconds(); second++) {
                clock.tick();
                city.step();
            }
            return city.finish();
        }
    }

    private static boolean verifyLedger(ClosedLoopRun scenario, Alert jam) {
        String number = jam.caseNumber().orElseThrow();
        List<DeviceCommand> finalStages = scenario.readModel().commands(number).stream()
                .filter(command -> command.stage().isFinal())
                .toList();
        long confirmed = finalStages.stream()
                .filter(command -> command.stage() == DeviceCommand.Stage.CONFIRMED)
                .count();
        List<ConformanceFinding> findings = scenario.conformanceFindings();
        System.out.printf(
                "  alert after %d s, first command confirmed after %s s; %d of %d commands confirmed%n",
                scenario.elapsedAt(jam.raised()).toSeconds(),
                finalStages.stream()
                        .findFirst()
                        .map(command -> "" + scenario.elapsedAt(command.at()).toSeconds())
                        .orElse("-"),
                confirmed,
                finalStages.size());
        System.out.printf(
                "  %s: %d records; conformance findings: %s%n",
                number,
                scenario.engine().cases().auditTrail(ClosedLoopRun.AUDITOR, number).stream()
                        .map(CaseService.Step::leaf)
                        .distinct()
                        .count(),
                findings.isEmpty() ? "none" : findings);
        return confirmed > 0 && confirmed == finalStages.size() && findings.isEmpty();
    }

    private void runCalm(long seed) throws Exception {
        try (ClosedLoopRun scenario = new ClosedLoopRun(setup(seed, false), newRunDirectory())) {
            scenario.run(HOUR, () -> false);
            System.out.printf("Seed %d, calm: alerts %s%n", seed, raisedRules(scenario));
            checkTarget(scenario.jams().findAny().isEmpty(), seed, "an alert without a jam");
        }
    }

    /** Runs with four faulty devices: one fakes a jam, one is stuck, one backdates its reports, and one is replayed. */
    private void runWithFaultyDevices(long seed) throws Exception {
        List<String> entries =
                devices(seed, it -> it.value(CityVocabulary.ENTRY).equals(Optional.of(true)));
        try (ClosedLoopRun scenario = new ClosedLoopRun(setup(seed, false), newRunDirectory())) {
            scenario.run(Duration.ofMinutes(5), () -> false);
            scenario.city()
                    .inject(new FaultInjection.Spoofed(entries.getFirst(), Map.of(CityVocabulary.OCCUPANCY, 80.0)));
            scenario.city().inject(new FaultInjection.Stuck(entries.getLast()));
            List<String> stations = devices(seed, it -> it.type().equals(CityVocabulary.AIR_STATION));
            scenario.city().inject(new FaultInjection.ClockShifted(stations.getFirst(), Duration.ofHours(-2)));
            scenario.city().inject(new FaultInjection.Replayed(stations.getLast()));
            scenario.run(Duration.ofMinutes(30), () -> false);
            long actions = Stream.concat(scenario.openCases("ctt"), scenario.openCases("cte"))
                            .count()
                    + scenario.jams().count();
            System.out.printf(
                    "Seed %d, calm, four faulty devices: alerts %s; %d about traffic or air%n",
                    seed, raisedRules(scenario), actions);
            Set<String> reasons = Set.of("spoofed", "replayed", "clock-shifted", "stuck");
            checkTarget(actions == 0 && raisedRules(scenario).containsAll(reasons), seed, "faulty devices");
        }
    }

    private void runWithRejectingSignal(long seed) throws Exception {
        String signal = devices(
                        seed,
                        it -> it.type().equals(CityVocabulary.SIGNAL)
                                && !it.links(CityVocabulary.ON_CORRIDOR).isEmpty())
                .getFirst();
        try (ClosedLoopRun scenario = new ClosedLoopRun(setup(seed, true), newRunDirectory())) {
            scenario.city().inject(new FaultInjection.Rejecting(signal));
            BooleanSupplier handedOver = () ->
                    scenario.openCases("ctt").anyMatch(open -> open.tokens().contains("mend"));
            scenario.run(HOUR, handedOver);
            Optional<DeviceCommand> command = Optional.ofNullable(
                    scenario.readModel().now().desired(signal).get(CityVocabulary.PROGRAMME));
            System.out.printf(
                    "Seed %d, congested, a signal rejects commands: %s; the case is at %s; %d inspection opened%n",
                    seed,
                    command.map(last -> last.stage() + " (" + last.reason() + ")")
                            .orElse("no command"),
                    scenario.openCases("ctt")
                            .flatMap(open -> open.tokens().stream())
                            .toList(),
                    scenario.openCases("iot")
                            .filter(open -> open.subject().equals(signal))
                            .count());
            checkTarget(handedOver.getAsBoolean(), seed, "rejected command");
        }
    }

    private static List<String> devices(long seed, Predicate<CityEntity> filter) {
        return SyntheticCity.entities(seed, SENSORS).stream()
                .filter(filter)
                .map(CityEntity::id)
                .toList();
    }

    private static List<String> raisedRules(ClosedLoopRun scenario) {
        return scenario.alerts().stream().map(Alert::rule).toList();
    }

    private static SimulationSetup setup(long seed, boolean congested) {
        return new SimulationSetup(seed, SENSORS, congested, false);
    }

    private Path newRunDirectory() throws IOException {
        return Files.createTempDirectory(directory, "run");
    }

    private void checkTarget(boolean met, long seed, String target) {
        if (!met) {
            missedTargets.add("seed " + seed + ": " + target);
        }
    }
}

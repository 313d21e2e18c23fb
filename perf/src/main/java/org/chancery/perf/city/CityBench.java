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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.Alerts.Alert;
import org.chancery.engine.Cases;
import org.chancery.engine.Dispatch.Effect;
import org.chancery.ledger.Judgement;
import org.chancery.perf.Machine;
import org.chancery.perf.Sizes;
import org.chancery.perf.faults.Victims;
import org.chancery.twin.Entity;
import org.chancery.twin.Forecasts;
import org.chancery.twin.Mischief;
import org.chancery.twin.Order;
import org.chancery.twin.SimulatedCity;
import org.chancery.twin.SimulatedCity.Setup;
import org.chancery.twin.SimulatedCity.Trip;
import org.chancery.twin.SimulatedCity.Way;
import org.chancery.twin.SyntheticCity;
import org.chancery.twin.Terms;

/**
 * {@code bench city [SEEDS [FIRST]]}: measures the closed control loop on SUMO. Each seed runs three times: congested
 * without a twin, congested with a full node, and calm with a full node. Every trip that starts within the hour counts
 * from its intended departure; unfinished trips count with their minimum duration. Two more runs inject faulty devices
 * and a signal that rejects commands. Exits with status 1 if a target is missed.
 */
public final class CityBench {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final int SENSORS = 300;
    private static final double LEAST_GAIN = 0.30;
    private static final double MOST_HARM = 0.05;

    private final Path folder;
    private final Plot plot = new Plot();
    private final List<String> missed = new ArrayList<>();

    private CityBench(Path folder) {
        this.folder = folder;
    }

    public static void run(String[] arguments) throws Exception {
        List<Integer> sizes = Sizes.of("city [SEEDS [FIRST]]", arguments, 5, 1);
        CityBench bench = new CityBench(Files.createTempDirectory("chancery-bench-city"));
        System.out.println(Machine.told(bench.folder));
        try {
            for (long seed = sizes.get(1); seed < sizes.get(1) + sizes.get(0); seed++) {
                bench.congested(seed);
                bench.calm(seed);
            }
            bench.lying(sizes.get(1));
            bench.refusing(sizes.get(1));
        } finally {
            Victims.delete(bench.folder);
        }
        Path picture = Files.createDirectories(Path.of("target")).resolve("city.svg");
        System.out.println(
                "The plot is " + Files.writeString(picture, bench.plot.svg()).toAbsolutePath());
        System.out.println(bench.missed.isEmpty() ? "Every aim is met." : "Missed: " + String.join("; ", bench.missed));
        System.exit(bench.missed.isEmpty() ? 0 : 1);
    }

    private void congested(long seed) throws Exception {
        List<Trip> without = unwatched(setup(seed, true));
        try (Morning morning = new Morning(setup(seed, true), fresh())) {
            morning.run(HOUR, () -> false);
            List<Trip> with = ofTheHour(morning.town());
            plot.add(without, with);
            System.out.printf("Seed %d, congested%n", seed);
            aim(change("along the corridor", Way.CORRIDOR, without, with) <= -LEAST_GAIN, seed, "corridor");
            aim(change("across it", Way.CROSS, without, with) <= MOST_HARM, seed, "cross traffic");
            change("by bus", Way.BUS, without, with);
            Optional<Alert> jam = morning.jams()
                    .filter(alert -> alert.caseNumber().isPresent())
                    .findFirst();
            aim(jam.isPresent(), seed, "no case");
            if (jam.isPresent()) {
                morning.run(
                        HOUR.multipliedBy(3),
                        () -> morning.open("ctt").findAny().isEmpty());
                aim(isOnTheLedger(morning, jam.get()), seed, "ledger");
            }
        }
    }

    private List<Trip> unwatched(Setup setup) throws IOException {
        CityClock clock = new CityClock();
        try (SimulatedCity town = SimulatedCity.alone(setup, fresh(), clock)) {
            if (town.source() != Forecasts.Source.SIMULATION) {
                throw new IllegalStateException("This bench needs SUMO: apt install sumo");
            }
            for (int second = 0; second < HOUR.toSeconds(); second++) {
                clock.tick();
                town.step();
            }
            return ofTheHour(town);
        }
    }

    private static List<Trip> ofTheHour(SimulatedCity town) {
        return town.trips().stream().filter(trip -> !trip.setOut().isNegative()).toList();
    }

    private static double change(String name, Way way, List<Trip> without, List<Trip> with) {
        double before = Trip.mean(without, way);
        double after = Trip.mean(with, way);
        System.out.printf(
                "  %-19s %4.0f s without action, %4.0f s with: %+5.1f %% (%d trips)%n",
                name,
                before,
                after,
                100 * (after / before - 1),
                with.stream().filter(trip -> trip.way() == way).count());
        return after / before - 1;
    }

    private static boolean isOnTheLedger(Morning morning, Alert jam) {
        String number = jam.caseNumber().orElseThrow();
        List<Order> ends = morning.mirror().orders(number).stream()
                .filter(order -> order.stage().isLast())
                .toList();
        long confirmed = ends.stream()
                .filter(order -> order.stage() == Order.Stage.CONFIRMED)
                .count();
        Optional<Effect> effect = morning.engine().controlRoom().dispatch().effects(Cases.MOST).stream()
                .filter(told -> told.caseNumber().equals(number))
                .findFirst();
        List<Judgement> objections = morning.objections();
        System.out.printf(
                "  alert after %d s, first order confirmed after %s s; %d of %d orders read back (%s)%n",
                morning.since(jam.raised()).toSeconds(),
                ends.stream()
                        .findFirst()
                        .map(order -> "" + morning.since(order.at()).toSeconds())
                        .orElse("-"),
                confirmed,
                ends.size(),
                ends.stream().map(Order::value).distinct().collect(Collectors.joining(", ")));
        System.out.printf(
                "  %s: %d records; %s; the judge objects to %s%n",
                number,
                morning.engine().cases().trail(Morning.AUDITOR, number).stream()
                        .map(Cases.Step::leaf)
                        .distinct()
                        .count(),
                effect.map(told ->
                                "closed after %d min, publishing %.0f s before and %.0f s after (forecast without action: %.0f s) in record %d"
                                        .formatted(
                                                morning.since(told.at()).toMinutes(),
                                                told.before(),
                                                told.after(),
                                                told.without().orElse(Double.NaN),
                                                told.leaf()))
                        .orElse("no effect published"),
                objections.isEmpty() ? "nothing" : objections);
        return confirmed > 0 && confirmed == ends.size() && effect.isPresent() && objections.isEmpty();
    }

    private void calm(long seed) throws Exception {
        try (Morning morning = new Morning(setup(seed, false), fresh())) {
            morning.run(HOUR, () -> false);
            System.out.printf("Seed %d, calm: alerts %s%n", seed, rules(morning));
            aim(morning.jams().findAny().isEmpty(), seed, "an alert without a jam");
        }
    }

    /** Runs with four faulty devices: one fakes a jam, one is stuck, one backdates its reports, and one is replayed. */
    private void lying(long seed) throws Exception {
        List<String> entries = devices(seed, it -> it.value(Terms.ENTRY).equals(Optional.of(true)));
        try (Morning morning = new Morning(setup(seed, false), fresh())) {
            morning.run(Duration.ofMinutes(5), () -> false);
            morning.town().suffer(new Mischief.Spoofed(entries.getFirst(), Map.of(Terms.OCCUPANCY, 80.0)));
            morning.town().suffer(new Mischief.Stuck(entries.getLast()));
            List<String> stations = devices(seed, it -> it.type().equals(Terms.AIR_STATION));
            morning.town().suffer(new Mischief.ClockShifted(stations.getFirst(), Duration.ofHours(-2)));
            morning.town().suffer(new Mischief.Replayed(stations.getLast()));
            morning.run(Duration.ofMinutes(30), () -> false);
            long actions =
                    Stream.concat(morning.open("ctt"), morning.open("cte")).count()
                            + morning.jams().count();
            System.out.printf(
                    "Seed %d, calm, four devices lie: alerts %s; %d about traffic or air%n",
                    seed, rules(morning), actions);
            Set<String> reasons = Set.of("spoofed", "replayed", "clock-shifted", "stuck");
            aim(actions == 0 && rules(morning).containsAll(reasons), seed, "lies");
        }
    }

    private void refusing(long seed) throws Exception {
        String signal = devices(
                        seed,
                        it -> it.type().equals(Terms.SIGNAL)
                                && !it.links(Terms.ON_CORRIDOR).isEmpty())
                .getFirst();
        try (Morning morning = new Morning(setup(seed, true), fresh())) {
            morning.town().suffer(new Mischief.Refusing(signal));
            BooleanSupplier handedOver =
                    () -> morning.open("ctt").anyMatch(open -> open.tokens().contains("mend"));
            morning.run(HOUR, handedOver);
            Optional<Order> order =
                    Optional.ofNullable(morning.mirror().now().desired(signal).get(Terms.PROGRAMME));
            System.out.printf(
                    "Seed %d, congested, a signal refuses: %s; the case stands at %s; %d inspection opened%n",
                    seed,
                    order.map(last -> last.stage() + " (" + last.reason() + ")").orElse("no order"),
                    morning.open("ctt").flatMap(open -> open.tokens().stream()).toList(),
                    morning.open("iot")
                            .filter(open -> open.subject().equals(signal))
                            .count());
            aim(handedOver.getAsBoolean(), seed, "refusal");
        }
    }

    private static List<String> devices(long seed, Predicate<Entity> wanted) {
        return SyntheticCity.entities(seed, SENSORS).stream()
                .filter(wanted)
                .map(Entity::id)
                .toList();
    }

    private static List<String> rules(Morning morning) {
        return morning.alerts().stream().map(Alert::rule).toList();
    }

    private static Setup setup(long seed, boolean congested) {
        return new Setup(seed, SENSORS, congested, false);
    }

    private Path fresh() throws IOException {
        return Files.createTempDirectory(folder, "run");
    }

    private void aim(boolean met, long seed, String what) {
        if (!met) {
            missed.add("seed " + seed + ": " + what);
        }
    }
}

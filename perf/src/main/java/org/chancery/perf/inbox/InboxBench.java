package org.chancery.perf.inbox;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineNode;
import org.chancery.engine.Inboxes;
import org.chancery.engine.Inboxes.Choices;
import org.chancery.engine.Inboxes.Condition;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Next;
import org.chancery.engine.Inboxes.Sort;
import org.chancery.engine.Inboxes.Urgency;
import org.chancery.engine.Inboxes.Whose;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.trial.Insistence;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.chancery.perf.Latencies;
import org.chancery.perf.Machine;
import org.chancery.perf.Sizes;
import org.chancery.perf.gate.Variant;

/**
 * {@code ./chancery bench inbox [OPEN [CLOSED [SECONDS]]]}: one node on H2 with a quorum of three, and twenty clerks of
 * one department. Each opens a list, asking the engine all that the screen asks, takes the next task and completes it,
 * and pauses for two seconds. The console's own work, to draw 25 rows, is not in it.
 */
public final class InboxBench {

    private static final int CLERKS = 20;
    private static final int PAGE = 25;
    private static final long PAUSE_MILLIS = 2_000;
    private static final double AIM_MILLIS = 1_000;
    private static final Filter ALL = Filter.of(Whose.GROUPS);
    private static final Insistence PATIENT = new Insistence(Duration.ofSeconds(60));

    /** @param filter of a serial number drawn by chance */
    private record Asked(String name, LongFunction<Filter> filter, Sort sort, Latencies times) {
        Asked(String name, LongFunction<Filter> filter, Sort sort) {
            this(name, filter, sort, new Latencies());
        }
    }

    private final List<Asked> lists = List.of(
            new Asked("to do", any -> Filter.of(Whose.TO_DO), Sort.URGENCY),
            new Asked(
                    "mine, overdue, one district",
                    any -> ALL.listing(Whose.MINE, Optional.of(Urgency.OVERDUE)).in(Permits.district(any)),
                    Sort.URGENCY),
            new Asked(
                    "at risk, by title",
                    any -> ALL.listing(Whose.GROUPS, Optional.of(Urgency.AT_RISK)),
                    by(Sort.By.TITLE, "")),
            new Asked(
                    "by case data",
                    any -> ALL.about(
                            "permit", "check", List.of(new Condition("capital", Condition.Test.AT_LEAST, "1000"))),
                    by(Sort.By.COLUMN, "capital")),
            new Asked(
                    "search: address", any -> ALL.searching(Permits.values(any).get("address")), Sort.URGENCY),
            new Asked("search: person", any -> ALL.searching(Permits.citizen(any)), Sort.URGENCY));

    private final Latencies next = new Latencies();
    private final Engine engine;
    private final Inboxes inboxes;
    private final int open;

    private InboxBench(Engine engine, int open) {
        this.engine = engine;
        this.inboxes = engine.workplace().inboxes();
        this.open = open;
    }

    private static Sort by(Sort.By by, String column) {
        return new Sort(by, column, true);
    }

    public static void run(String[] arguments) throws Exception {
        List<Integer> sizes = Sizes.of("inbox [OPEN [CLOSED [SECONDS]]]", arguments, 100_000, 1_000_000, 120);
        Path folder = Files.createTempDirectory("chancery-bench-inbox");
        System.out.println(Machine.told(folder));
        List<Actor> clerks = IntStream.range(0, CLERKS)
                .mapToObj(at -> new Actor("p-clerk-" + at, "amr", Set.of(Role.CLERK), Set.of("amr")))
                .toList();
        EngineConfig config = config(folder);
        try (Quorum quorum =
                Quorum.start(QuorumConfig.singleMachine("bench.chancery/inbox", folder.resolve("ledger")))) {
            long begun = System.nanoTime();
            try (Engine engine = EngineNode.start(config, quorum.ledger(), quorum.personKeys())) {
                Filling filling = new Filling(engine, quorum.personKeys(), config.clock());
                filling.closed(sizes.get(1));
                System.out.printf("%,d closed tasks are written after %.0f s%n", sizes.get(1), seconds(begun));
                filling.open(sizes.get(0), clerks);
                System.out.printf("%,d open tasks are written after %.0f s%n", sizes.get(0), seconds(begun));
            }
            try (Engine engine = EngineNode.start(config, quorum.ledger(), quorum.personKeys())) {
                new InboxBench(engine, sizes.get(0)).measure(clerks, sizes.get(2));
            }
        } finally {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private static EngineConfig config(Path folder) {
        EngineConfig p01 = Variant.config(new EngineConfig.Database.H2(folder.resolve("engine/h2")));
        List<ServiceBundle> services = new ArrayList<>(p01.services());
        services.add(Permits.bundle());
        return new EngineConfig(p01.nodeId(), p01.database(), p01.clock(), services, p01.checks(), false)
                .keepingIn(folder.resolve("engine"));
    }

    private void measure(List<Actor> clerks, int seconds) throws Exception {
        long begun = System.nanoTime();
        int listed = inboxes.counts(clerks.getFirst(), List.of(ALL)).getFirst();
        double first = seconds(begun);
        int found = inboxes.ids(clerks.getFirst(), ALL.searching(Permits.citizen(open)))
                .size();
        if (listed != open + 1 || found != 1) { // the one that was copied is open too
            throw new IllegalStateException(listed + " tasks are listed, and " + found + " found for one person");
        }
        System.out.printf(
                "After a start the first list takes %.1f s, the first search %.1f s more%n",
                first, seconds(begun) - first);
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        try (ExecutorService desks = Executors.newFixedThreadPool(CLERKS)) {
            List<Callable<Actor>> day = clerks.stream()
                    .<Callable<Actor>>map(clerk -> () -> work(clerk, end))
                    .toList();
            for (Future<Actor> done : desks.invokeAll(day)) {
                done.get();
            }
        }
        report();
    }

    private Actor work(Actor clerk, long end) throws InterruptedException {
        ThreadLocalRandom chance = ThreadLocalRandom.current();
        Thread.sleep(chance.nextLong(PAUSE_MILLIS));
        for (int turn = chance.nextInt(lists.size()); System.nanoTime() - end < 0; turn++) {
            Asked asked = lists.get(turn % lists.size());
            long begun = System.nanoTime();
            screen(clerk, asked.filter().apply(1 + chance.nextLong(open)), asked.sort());
            long listed = System.nanoTime();
            asked.times().add(listed - begun);
            Optional<Next> taken = PATIENT.on(() -> inboxes.next(clerk, Filter.of(Whose.TO_DO), ""));
            next.add(System.nanoTime() - listed);
            taken.ifPresent(one ->
                    PATIENT.complete(engine.tasks(), clerk, one.row().task().id(), Map.of()));
            Thread.sleep(PAUSE_MILLIS);
        }
        return clerk;
    }

    /** A page, with a count for each default list and each district. */
    private void screen(Actor clerk, Filter filter, Sort sort) {
        Choices choices = inboxes.choices(clerk);
        inboxes.ids(clerk, filter);
        inboxes.page(clerk, filter, sort, 0, PAGE);
        inboxes.saved(clerk);
        List<Filter> counted = new ArrayList<>(List.of(
                filter.listing(Whose.MINE, Optional.of(Urgency.OVERDUE)),
                filter.listing(Whose.GROUPS, Optional.of(Urgency.OVERDUE)),
                filter.listing(Whose.GROUPS, Optional.of(Urgency.AT_RISK)),
                filter.in("")));
        Stream.of(Whose.values()).forEach(whose -> counted.add(filter.listing(whose, Optional.empty())));
        choices.jurisdictions().forEach(place -> counted.add(filter.in(place.code())));
        inboxes.counts(clerk, counted);
    }

    private void report() {
        System.out.printf("%-30s %7s %9s %9s%n", "first page with counts", "times", "median ms", "p95 ms");
        lists.forEach(asked -> line(asked.name(), asked.times()));
        line("next task, with its claim", next);
        double worst = lists.stream()
                .mapToDouble(asked -> asked.times().percentile(0.95))
                .max()
                .orElseThrow();
        System.gc();
        System.out.printf(
                "The slowest list: p95 %.0f ms; the aim is %.0f. Heap in use, with three voters: %d MB%n",
                worst,
                AIM_MILLIS,
                ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20);
    }

    private static void line(String name, Latencies times) {
        System.out.printf(
                "%-30s %7d %9.0f %9.0f%n", name, times.count(), times.percentile(0.5), times.percentile(0.95));
    }

    private static double seconds(long begun) {
        return (System.nanoTime() - begun) / 1e9;
    }
}

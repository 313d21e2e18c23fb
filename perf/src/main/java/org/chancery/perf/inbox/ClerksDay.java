package org.chancery.perf.inbox;

import static io.gatling.javaapi.core.CoreDsl.atOnceUsers;
import static io.gatling.javaapi.core.CoreDsl.exec;
import static io.gatling.javaapi.core.CoreDsl.global;
import static io.gatling.javaapi.core.CoreDsl.rampUsers;
import static io.gatling.javaapi.core.CoreDsl.roundRobinSwitch;
import static io.gatling.javaapi.core.CoreDsl.scenario;
import static io.gatling.javaapi.http.HttpDsl.http;

import io.gatling.javaapi.core.ChainBuilder;
import io.gatling.javaapi.core.PopulationBuilder;
import io.gatling.javaapi.core.Simulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.chancery.perf.Latencies;

/**
 * The Gatling simulation. One clerk runs first, right after startup. Then twenty clerks, with two seconds between
 * clicks, repeatedly load a list, load the to-do list, and claim and complete the next task. At the end, the count must
 * have dropped by exactly the completions. It is configured by system properties and starts when stdin closes.
 */
public final class ClerksDay extends Simulation {

    static final String ADDRESS = "chancery.bench.address";
    static final String OPEN = "chancery.bench.open";
    static final String SECONDS = "chancery.bench.seconds";
    static final String REPORT = "chancery.bench.report";

    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final int AIM_MILLIS = 1_000;

    /** Searches use cases so far down the list that no clerk completes them during the run. */
    private static final int LEAST_HOURS_LEFT = 200;

    /** The period in which the JVM is still compiling and the node is loading its integrity scan data. */
    private static final Duration YOUNG = Duration.ofMinutes(1);

    private record Times(Latencies all, Latencies later) {}

    private final int open = Integer.getInteger(OPEN);
    private final Map<String, Times> lists = new LinkedHashMap<>();
    private final Map<String, Times> acts = new LinkedHashMap<>();
    private final AtomicInteger firstList = new AtomicInteger();
    private final AtomicInteger firstSearch = new AtomicInteger();
    private final AtomicInteger atFirst = new AtomicInteger();
    private final AtomicInteger completed = new AtomicInteger();
    private final AtomicInteger atLast = new AtomicInteger();
    private final AtomicInteger arrived = new AtomicInteger();
    private volatile long begun;

    public ClerksDay() {
        setUp(first().andThen(clerks().andThen(last())))
                .protocols(http.baseUrl(System.getProperty(ADDRESS))
                        .acceptLanguageHeader("zh-CN")
                        .disableCaching()
                        .disableWarmUp())
                .assertions(global().failedRequests().count().is(0L));
    }

    private PopulationBuilder first() {
        return scenario("first after the start")
                .exec(
                        Browser.logIn(any -> Permits.clerk(0)),
                        load(Listing.ALL, atFirst::set),
                        took(firstList::set),
                        load(Listing.PERSON, count -> {}),
                        took(millis -> {
                            firstSearch.set(millis);
                            begun = System.nanoTime();
                        }),
                        Browser.leave())
                .injectOpen(atOnceUsers(1));
    }

    private PopulationBuilder clerks() {
        ChainBuilder toDo = timed(Listing.TO_DO);
        ChainBuilder other =
                roundRobinSwitch().on(Listing.OTHERS.stream().map(this::timed).toList());
        ChainBuilder next = Browser.click("next task", "inbox-next", (page, session) -> page.node("id", "inbox-why"));
        ChainBuilder complete = Browser.submit("complete", (page, session) -> {
            Listing.TO_DO.check(page, 0);
            completed.incrementAndGet();
        });
        return scenario("clerks")
                .exec(Browser.logIn(any -> Permits.clerk(arrived.getAndIncrement())))
                .during(Duration.ofSeconds(Integer.getInteger(SECONDS)), false)
                .on(other, toDo, timed(next, acts, "next task, claimed and shown"), timed(complete, acts, "completion"))
                .exec(Browser.leave())
                .injectOpen(rampUsers(Permits.CLERKS).during(PAUSE.multipliedBy(4)));
    }

    private PopulationBuilder last() {
        return scenario("last count")
                .exec(Browser.logIn(any -> Permits.clerk(0)), load(Listing.ALL, count -> {
                    atLast.set(count);
                    if (count != atFirst.get() - completed.get()) {
                        throw new IllegalStateException("the count is not less by what was completed");
                    }
                }))
                .injectOpen(atOnceUsers(1));
    }

    private ChainBuilder load(Listing list, IntConsumer counted) {
        return exec(session -> session.set("serial", unhurried()))
                .exec(Browser.load(
                        list.name(),
                        session -> list.query().apply(session.getLong("serial")),
                        (page, session) -> counted.accept(list.check(page, session.getLong("serial")))));
    }

    private long unhurried() {
        return ThreadLocalRandom.current()
                .longs(1, open + 1L)
                .filter(serial -> Permits.hoursLeft(serial) >= LEAST_HOURS_LEFT)
                .findFirst()
                .orElseThrow();
    }

    private ChainBuilder timed(Listing list) {
        return timed(load(list, count -> {}), lists, list.name());
    }

    private ChainBuilder timed(ChainBuilder step, Map<String, Times> table, String name) {
        Times times = new Times(new Latencies(), new Latencies());
        table.put(name, times);
        return exec(step, took(millis -> note(times, TimeUnit.MILLISECONDS.toNanos(millis))))
                .pause(PAUSE);
    }

    private void note(Times times, long nanos) {
        times.all().add(nanos);
        if (System.nanoTime() - nanos - begun > YOUNG.toNanos()) {
            times.later().add(nanos);
        }
    }

    private static ChainBuilder took(IntConsumer millis) {
        return exec(session -> {
            millis.accept(session.getInt(Browser.TOOK));
            return session;
        });
    }

    @Override
    public void before() {
        try {
            System.in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void after() {
        List<String> lines = new ArrayList<>();
        lines.add(said(
                "As soon as it is ready: the first list %.1f s, the first search %.1f s",
                firstList.get() / 1e3, firstSearch.get() / 1e3));
        lines.add(
                said("%-32s %7s %9s %9s %s", "first page with counts", "times", "median ms", "p95 ms", "after 1 min"));
        for (Map<String, Times> table : List.of(lists, acts)) {
            table.forEach((name, times) -> lines.add(said(
                    "%-32s %7d %9.0f %9.0f %11.0f",
                    name,
                    times.all().count(),
                    times.all().percentile(0.5),
                    times.all().percentile(0.95),
                    times.later().percentile(0.95))));
        }
        lines.add(
                said("Listed: %,d at first, %,d at last; %,d completed", atFirst.get(), atLast.get(), completed.get()));
        lines.add(said(
                "The slowest list: p95 %.0f ms, after the first minute %.0f ms; the aim is %d",
                slowest(Times::all), slowest(Times::later), AIM_MILLIS));
        try {
            Files.write(Path.of(System.getProperty(REPORT)), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private double slowest(Function<Times, Latencies> part) {
        return lists.values().stream()
                .mapToDouble(times -> part.apply(times).percentile(0.95))
                .max()
                .orElseThrow();
    }

    private static String said(String format, Object... values) {
        return String.format(Locale.ROOT, format, values);
    }
}

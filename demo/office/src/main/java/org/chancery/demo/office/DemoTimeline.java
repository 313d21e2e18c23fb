package org.chancery.demo.office;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.function.Consumer;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.scenario.ScenarioPlayer;
import org.chancery.rules.HolidayCalendar;

/** Moves the demo's clock forwards, and lets everything happen that falls due on the way. Thread-safe. */
final class DemoTimeline {

    private static final LocalTime OPENING = LocalTime.of(9, 0);
    private static final LocalTime CLOSING = LocalTime.of(17, 0);

    private final DemoClock clock;
    private final Engine engine;
    private final ShardRegistry shards;
    private final HolidayCalendar calendar;
    private final ZoneId zone;

    DemoTimeline(DemoClock clock, Engine engine, ShardRegistry shards, HolidayCalendar calendar, DateTimeFormats time) {
        this.clock = clock;
        this.engine = engine;
        this.shards = shards;
        this.calendar = calendar;
        this.zone = time.zone();
    }

    DemoClock clock() {
        return clock;
    }

    ZoneId zone() {
        return zone;
    }

    /** Fires each timer at its own time. Reminders, date rules and totals follow at the start of each day. */
    synchronized void advanceTo(Instant end) {
        EngineNode node = (EngineNode) shards.engine(ShardRegistry.MAIN);
        ScenarioPlayer player = new ScenarioPlayer(engine, node.processEngine(), engine.ledger(), clock);
        Consumer<Instant> jump = time -> {
            node.awaitIdle(); // witnesses report a record whose events have different times
            clock.jumpTo(time);
        };
        for (Instant morning = nextMorning(); !morning.isAfter(end); morning = nextMorning()) {
            player.advanceTo(morning, jump);
            node.runBackgroundTasks();
        }
        player.advanceTo(end, jump);
    }

    private Instant nextMorning() {
        ZonedDateTime now = clock.instant().atZone(zone);
        ZonedDateTime morning = now.with(OPENING);
        return (morning.isAfter(now) ? morning : morning.plusDays(1)).toInstant();
    }

    /** Returns the time at which the office has been open for this long since {@code from}. */
    Instant plusWorkingTime(Instant from, Duration time) {
        Duration left = time;
        for (LocalDate day = LocalDate.ofInstant(from, zone); ; day = day.plusDays(1)) {
            Instant opening = day.atTime(OPENING).atZone(zone).toInstant();
            Instant start = opening.isAfter(from) ? opening : from;
            Duration open = Duration.between(start, day.atTime(CLOSING).atZone(zone));
            if (open.isPositive() && (day.isAfter(calendar.lastDay()) || calendar.isWorkingDay(day))) {
                if (left.compareTo(open) < 0) {
                    return start.plus(left);
                }
                left = left.minus(open);
            }
        }
    }
}

package org.chancery.engine;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import org.chancery.engine.api.workbench.ReleaseService;
import org.chancery.engine.node.ShardedEngine;
import org.junit.jupiter.api.BeforeEach;

/** Base class for release tests. Gives each test its own service and the date of next Monday. */
abstract class AbstractReleaseChecks {

    final ReleaseNodeFixture fixture;
    final ShardedEngine engine;
    final StatisticsModels.ManualClock clock;

    ReleaseWorkflowFixture releaseDriver;
    ReleaseService releases;
    LocalDate monday;

    AbstractReleaseChecks(ReleaseNodeFixture fixture) {
        this.fixture = fixture;
        engine = fixture.engine;
        clock = fixture.clock;
    }

    @BeforeEach
    void createService() {
        clock.advance(Duration.ofHours(2));
        releaseDriver = fixture.newService();
        releases = releaseDriver.releases();
        monday = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).with(TemporalAdjusters.next(DayOfWeek.MONDAY));
        clock.advance(Duration.ofSeconds(1));
    }

    static Instant startOfDay(LocalDate day) {
        return day.atStartOfDay(ZoneOffset.UTC).toInstant();
    }

    void setClock(Instant to) {
        clock.advance(Duration.between(clock.instant(), to));
    }
}

package org.chancery.engine;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import org.junit.jupiter.api.BeforeEach;

/** Base class for release tests. Gives each test its own service and the date of next Monday. */
abstract class EnactmentChecks {

    final EnactmentOffice office;
    final ShardedEngine engine;
    final Permits.Time clock;

    Legislature law;
    Enactments enactments;
    LocalDate monday;

    EnactmentChecks(EnactmentOffice office) {
        this.office = office;
        engine = office.engine;
        clock = office.clock;
    }

    @BeforeEach
    void found() {
        clock.pass(Duration.ofHours(2));
        law = office.newService();
        enactments = law.enactments();
        monday = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).with(TemporalAdjusters.next(DayOfWeek.MONDAY));
        clock.pass(Duration.ofSeconds(1));
    }

    static Instant start(LocalDate day) {
        return day.atStartOfDay(ZoneOffset.UTC).toInstant();
    }

    void setClock(Instant to) {
        clock.pass(Duration.between(clock.instant(), to));
    }
}

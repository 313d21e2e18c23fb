package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.model.timer.TimerSchedule;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The engine and the checker compute due dates separately and must agree. Berlin's clocks go forward on 28 March. */
class TimerDefinitionTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2027-03-27T12:00+01:00[Europe/Berlin]");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2027-07-01                    | 06-30T22:00
        2027-12-01T09:00              | 12-01T08:00
        2027-03-28T02:30:00           | 03-28T01:30
        2027-10-31T02:30:00           | 10-31T00:30
        2027-07-01T09:00:00.000+0800  | 07-01T01:00
        P1D                           | 03-28T10:00
        PT24H                         | 03-28T11:00
        P1M1WT1H                      | 05-04T11:00
        R2/P1D                        | 03-28T10:00 03-29T10:00
        R2/2027-04-01T09:00/PT1H      | 04-01T07:00 04-01T08:00
        R/2027-01-31/P1M              | 03-30T22:00 04-29T22:00 05-30T22:00
        R/1900-01-01T00:00:00Z/PT1M   | 03-27T11:01 03-27T11:02 03-27T11:03
        R2/PT1H/2027-04-01T09:00Z     | 04-01T08:00 04-01T09:00
        R2/2027-04-01/2027-04-03      | 03-31T22:00 04-02T22:00
        R1/2021-07-01T19:22:00/P1D    | ''
        R0/P1D                        | ''
        0 0 13 * * ?                  | 03-27T12:00 03-28T11:00 03-29T11:00
        0 0 9 30 2 ?                  | ''
        """)
    void engineAndCheckerAgree(String text, String expectedUtc) {
        TimerDefinition checker = TimerDefinition.of(text, NOW).orElseThrow();
        TimerSchedule engine = new TimerSchedule(NOW.getZone());
        Instant now = NOW.toInstant();
        int limit = checker.isCycle() ? 3 : 1;
        assertThat(occurrences(checker::next, limit)).isEqualTo(expectedUtc);
        assertThat(occurrences(
                        after -> checker.isCycle()
                                ? engine.next(TimerSchedule.anchor(text, now), after)
                                : Optional.of(engine.dueDate(text, now)),
                        limit))
                .isEqualTo(expectedUtc);
    }

    private static String occurrences(Function<Instant, Optional<Instant>> next, int limit) {
        return Stream.iterate(next.apply(NOW.toInstant()), Optional::isPresent, due -> due.flatMap(next))
                .limit(limit)
                .map(due -> due.orElseThrow().toString().substring(5, 16))
                .collect(Collectors.joining(" "));
    }
}

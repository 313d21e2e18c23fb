package org.chancery.twin.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.chancery.twin.Order;
import org.chancery.twin.Order.Stage;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Only a trusted reading of the commanded attribute and value, taken after the acknowledgement, confirms a command. */
class OpenOrderTest {

    private static final String DEVICE = "signal";
    private static final Instant SENT = Instant.parse("2026-03-09T01:00:00Z");
    private static final Instant LATER = SENT.plusSeconds(1);

    private final OpenOrder open = new OpenOrder(
            SENT,
            new Order("1", "case", DEVICE, Terms.PROGRAMME, "peak", Stage.SENT, SENT, ""),
            Duration.ofMinutes(1),
            InstantSource.fixed(SENT));

    @ParameterizedTest
    @EnumSource
    void aReadingAfterTheAnswerConfirmsOnlyIfTrusted(Quality quality) {
        answer("applied");
        read(Terms.PROGRAMME, "peak", LATER, quality);
        assertThat(open.order().stage()).isEqualTo(quality == Quality.TRUSTED ? Stage.CONFIRMED : Stage.APPLIED);
    }

    @ParameterizedTest
    @EnumSource
    void aReadingThatOvertakesTheAnswerConfirmsOnlyIfTrusted(Quality quality) {
        answer("acknowledged");
        read(Terms.PROGRAMME, "peak", LATER, quality);
        answer("applied");
        assertThat(open.order().stage()).isEqualTo(quality == Quality.TRUSTED ? Stage.CONFIRMED : Stage.APPLIED);
    }

    @Test
    void aReadingOfAnotherValueOrAttributeOrAnEarlierTimeDoesNotConfirm() {
        answer("applied");
        read(Terms.PROGRAMME, "normal", LATER, Quality.TRUSTED);
        read(Terms.SWITCH, "peak", LATER, Quality.TRUSTED);
        read(Terms.PROGRAMME, "peak", SENT.minusMillis(1), Quality.TRUSTED);
        assertThat(open.order().stage()).isEqualTo(Stage.APPLIED);
    }

    private void answer(String stage) {
        Map<String, Object> content = Map.of("stage", stage);
        open.hear(Line.of(Line.Kind.ANSWER, DEVICE, SENT.toEpochMilli(), SENT, content), content);
    }

    private void read(String attribute, String value, Instant at, Quality quality) {
        open.see(new Reading(DEVICE, attribute, at, value, 1, quality));
    }
}

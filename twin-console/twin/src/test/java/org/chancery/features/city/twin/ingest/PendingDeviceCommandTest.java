package org.chancery.features.city.twin.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.DeviceCommand.Stage;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Only a trusted reading of the commanded attribute and value, taken after the acknowledgement, confirms a command. */
class PendingDeviceCommandTest {

    private static final String DEVICE = "signal";
    private static final Instant SENT = Instant.parse("2026-03-09T01:00:00Z");
    private static final Instant LATER = SENT.plusSeconds(1);

    private final PendingDeviceCommand pending = new PendingDeviceCommand(
            SENT,
            new DeviceCommand("1", "case", DEVICE, CityVocabulary.PROGRAMME, "peak", Stage.SENT, SENT, ""),
            Duration.ofMinutes(1),
            InstantSource.fixed(SENT));

    @ParameterizedTest
    @EnumSource
    void readingAfterTheAnswerConfirmsOnlyIfTrusted(ReadingQuality quality) {
        receiveResponse("applied");
        receiveReading(CityVocabulary.PROGRAMME, "peak", LATER, quality);
        assertThat(pending.command().stage())
                .isEqualTo(quality == ReadingQuality.TRUSTED ? Stage.CONFIRMED : Stage.APPLIED);
    }

    @ParameterizedTest
    @EnumSource
    void readingThatOvertakesTheAnswerConfirmsOnlyIfTrusted(ReadingQuality quality) {
        receiveResponse("acknowledged");
        receiveReading(CityVocabulary.PROGRAMME, "peak", LATER, quality);
        receiveResponse("applied");
        assertThat(pending.command().stage())
                .isEqualTo(quality == ReadingQuality.TRUSTED ? Stage.CONFIRMED : Stage.APPLIED);
    }

    @Test
    void readingOfAnotherValueOrAttributeOrAnEarlierTimeDoesNotConfirm() {
        receiveResponse("applied");
        receiveReading(CityVocabulary.PROGRAMME, "normal", LATER, ReadingQuality.TRUSTED);
        receiveReading(CityVocabulary.SWITCH, "peak", LATER, ReadingQuality.TRUSTED);
        receiveReading(CityVocabulary.PROGRAMME, "peak", SENT.minusMillis(1), ReadingQuality.TRUSTED);
        assertThat(pending.command().stage()).isEqualTo(Stage.APPLIED);
    }

    private void receiveResponse(String stage) {
        Map<String, Object> content = Map.of("stage", stage);
        pending.onResponse(
                DeviceMessage.of(DeviceMessage.Kind.ANSWER, DEVICE, SENT.toEpochMilli(), SENT, content), content);
    }

    private void receiveReading(String attribute, String value, Instant at, ReadingQuality quality) {
        pending.onReading(new SensorReading(DEVICE, attribute, at, value, 1, quality));
    }
}

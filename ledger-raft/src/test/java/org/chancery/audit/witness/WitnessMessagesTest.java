package org.chancery.audit.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import org.chancery.ledger.witness.AddCheckpointResponse;
import org.chancery.ledger.witness.CheckpointPoller;
import org.chancery.ledger.witness.SplitViewDetector;
import org.chancery.ledger.witness.WitnessComparisonTracker;
import org.junit.jupiter.api.Test;

/** Tests that every witness message exists in both languages. */
class WitnessMessagesTest {

    @Test
    void bothLanguagesSayTheSameThings() throws IOException {
        assertThat(bundle("words_zh.properties").stringPropertyNames())
                .isEqualTo(bundle("words.properties").stringPropertyNames());
    }

    @Test
    void missingFileIsDescribedInPlainWords() {
        assertThat(new WitnessMessages(Locale.ENGLISH).format("error.read", "keys", new NoSuchFileException("keys")))
                .isEqualTo("keys cannot be read: there is no such file");
    }

    @Test
    void everyPollResultAndReasonHasAMessage() {
        for (Locale locale : List.of(Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE)) {
            WitnessMessages messages = new WitnessMessages(locale);
            for (AddCheckpointResponse.Reason reason : AddCheckpointResponse.Reason.values()) {
                assertThat(messages.describePoll(new CheckpointPoller.Result.Rejected(reason)))
                        .isNotBlank();
            }
            assertThat(messages.describePoll(new CheckpointPoller.Result.Cosigned("log", 1234567)))
                    .contains("log")
                    .contains("1234567");
            assertThat(messages.describePoll(new CheckpointPoller.Result.Unchanged("log", 7)))
                    .contains("7");
            assertThat(messages.describePoll(new CheckpointPoller.Result.RolledBack("log", 3, 7)))
                    .contains("3")
                    .contains("7");
            assertThat(messages.describePoll(new CheckpointPoller.Result.Unreadable("x\u001b[2J\ny")))
                    .doesNotContain("\u001b", "\n");
            assertThat(messages.describePoll(new CheckpointPoller.Result.WriteFailed("why")))
                    .contains("why");
            URI peer = URI.create("http://peer.example");
            for (SplitViewDetector.Result result : List.of(
                    new SplitViewDetector.Result.Consistent(peer, 7),
                    new SplitViewDetector.Result.NoCheckpoint(peer),
                    new SplitViewDetector.Result.Fork(peer, 7, 9),
                    new SplitViewDetector.Result.Invalid(peer, "why"),
                    new SplitViewDetector.Result.Unreadable(peer, "why"))) {
                assertThat(messages.describeComparison(result)).contains("peer.example");
                Instant since = Instant.parse("2026-11-24T01:02:03Z");
                assertThat(messages.describeStatus(new WitnessComparisonTracker().record(result, since))
                                .contains("2026-11-24T01:02:03Z"))
                        .isEqualTo(!result.isCompared());
            }
        }
    }

    private static Properties bundle(String name) throws IOException {
        Properties properties = new Properties();
        try (Reader reader =
                new InputStreamReader(WitnessMessages.class.getResourceAsStream(name), StandardCharsets.UTF_8)) {
            properties.load(reader);
        }
        return properties;
    }
}

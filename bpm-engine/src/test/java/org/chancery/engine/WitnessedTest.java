package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.chancery.engine.Witnessed.Cosigned;
import org.chancery.engine.Witnessed.Stated;
import org.junit.jupiter.api.Test;

/** Tests that the displayed progress changes only with the case, not with every log entry. */
class WitnessedTest {

    private static final Instant THEN = Instant.parse("2026-03-02T02:00:00Z");
    private static final Instant NOW = THEN.plusSeconds(60);
    private static final Witnessed EARLIER = witnessed(7, 7, THEN, 7, 0);

    private static Witnessed witnessed(long newest, long cosigned, Instant at, long judged, long recorded) {
        return new Witnessed(
                "near",
                newest,
                Optional.of(new Cosigned(cosigned, at)),
                Optional.empty(),
                Optional.of(new Stated(judged, 1, recorded, 0, at)),
                Optional.empty());
    }

    @Test
    void whatWasSignedOfOtherCasesSinceLeavesItAsItIs() {
        assertThat(witnessed(7, 90, NOW, 7, 0).after(EARLIER)).isSameAs(EARLIER);
    }

    @Test
    void whatIsNewOfThisCaseIsShown() {
        Witnessed unread = witnessed(8, 7, NOW, 7, 0);
        assertThat(unread.after(EARLIER)).isSameAs(unread);
        Witnessed cosigned = witnessed(8, 8, NOW, 7, 0);
        assertThat(cosigned.after(unread)).isSameAs(cosigned);
        Witnessed judged = witnessed(8, 8, NOW, 8, 0);
        assertThat(judged.after(cosigned)).isSameAs(judged);
        Witnessed recorded = witnessed(8, 8, NOW, 8, 1);
        assertThat(recorded.after(judged)).isSameAs(recorded);
    }
}

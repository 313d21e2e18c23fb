package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.chancery.engine.api.cases.WitnessProgress;
import org.chancery.engine.api.cases.WitnessProgress.CheckSummary;
import org.chancery.engine.api.cases.WitnessProgress.Cosigned;
import org.junit.jupiter.api.Test;

/** Tests that the displayed progress changes only with the case, not with every log entry. */
class WitnessProgressTest {

    private static final Instant THEN = Instant.parse("2026-03-02T02:00:00Z");
    private static final Instant NOW = THEN.plusSeconds(60);
    private static final WitnessProgress EARLIER = progress(7, 7, THEN, 7, 0);

    private static WitnessProgress progress(long newest, long cosigned, Instant at, long checked, long recorded) {
        return new WitnessProgress(
                "near",
                newest,
                Optional.of(new Cosigned(cosigned, at)),
                Optional.empty(),
                Optional.of(new CheckSummary(checked, 1, recorded, 0, at)),
                Optional.empty());
    }

    @Test
    void signaturesForOtherCasesAreNoChange() {
        assertThat(progress(7, 90, NOW, 7, 0).stabilize(EARLIER)).isSameAs(EARLIER);
    }

    @Test
    void newSignatureForThisCaseIsShown() {
        WitnessProgress unread = progress(8, 7, NOW, 7, 0);
        assertThat(unread.stabilize(EARLIER)).isSameAs(unread);
        WitnessProgress cosigned = progress(8, 8, NOW, 7, 0);
        assertThat(cosigned.stabilize(unread)).isSameAs(cosigned);
        WitnessProgress checked = progress(8, 8, NOW, 8, 0);
        assertThat(checked.stabilize(cosigned)).isSameAs(checked);
        WitnessProgress recorded = progress(8, 8, NOW, 8, 1);
        assertThat(recorded.stabilize(checked)).isSameAs(recorded);
    }
}

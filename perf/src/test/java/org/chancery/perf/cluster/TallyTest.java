package org.chancery.perf.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.chancery.perf.Spread;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TallyTest {

    @Test
    void sidesAreComparedWithinARound() {
        Tally ours = tally(100, 40, 90);
        Tally others = tally(200, 50, 300);

        assertThat(ours.rateAgainst(others)).isEqualTo(new Spread(0.3, 0.5, 0.8));
    }

    @Test
    void whatCameTooLateCostsTimeOfTheProcessorsButIsNoPartOfTheRate() {
        Tally tally = new Tally();
        tally.add(new Tally.Block(90, 10, 120, 2.4));

        assertThat(tally.perSecond().median()).isEqualTo(9);
        assertThat(tally.processorMillis().median()).isEqualTo(20);
    }

    @Test
    void replayIsComparedWithTheClustersOwnRateAndWithOperatons() {
        Comparison comparison =
                new Comparison(List.of(), List.of(tally(100, 100), tally(300, 300)), new Spread(40, 60, 80));

        assertThat(comparison.replayAgainstExecution()).isEqualTo(6);
        assertThat(comparison.replayAgainstOperaton()).isEqualTo(2);
    }

    /** Creates ten-second blocks with these transition counts. */
    private static Tally tally(long... transitions) {
        Tally tally = new Tally();
        for (long count : transitions) {
            tally.add(new Tally.Block(count, 10, count, 1));
        }
        return tally;
    }

    @Test
    void processorTimeIsThatOfAProcessAndOfItsDeadChildren() {
        String stat = "77 (a (strange) name) S 1 77 77 0 -1 4194560 1 2 3 4 150 50 300 100 20 0 1 0 5 6 7";

        assertThat(ProcessorTime.seconds(stat)).isEqualTo(6);
    }

    @Test
    @Requires(Tool.PROCFS)
    @Tag(Suite.FAULTS)
    void whatAChildTakesCountsWhileItLivesAndAfterwards() throws Exception {
        Process shell = new ProcessBuilder(
                        "sh", "-c", "i=0; while [ $i -lt 300000 ]; do i=$((i+1)); done & wait; read end")
                .start();
        try {
            long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
            while (shell.toHandle().descendants().findAny().isPresent() || seconds(shell) == 0) {
                assertThat(System.nanoTime()).isLessThan(end);
                TimeUnit.MILLISECONDS.sleep(5);
            }
            assertThat(seconds(shell)).isPositive();
        } finally {
            shell.destroyForcibly().waitFor();
        }
    }

    private static double seconds(Process process) {
        return ProcessorTime.seconds(List.of(process.pid()));
    }
}

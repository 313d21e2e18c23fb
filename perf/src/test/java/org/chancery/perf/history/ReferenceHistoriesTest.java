package org.chancery.perf.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import org.chancery.perf.history.LinearizabilityChecker.Verdict;
import org.junit.jupiter.api.Test;

/**
 * Checks histories with known verdicts: examples from the literature, and short samples in each published Jepsen
 * format.
 */
class ReferenceHistoriesTest {

    @Test
    void publishedHistoriesGiveThePublishedVerdicts() throws Exception {
        ByteArrayOutputStream output = new ByteArrayOutputStream();

        assertThat(new LinearizabilityBench(new PrintStream(output)).checkDiagrams())
                .isEmpty();

        assertThat(output.toString().lines()).hasSizeGreaterThan(15);
    }

    @Test
    void eventsAreReadAsMapsAndAsLinesOfALog() {
        String maps = """
                ; somebody reads 3, which nobody wrote
                [{:process 1, :type :invoke, :f :read, :value nil}
                 {:process :nemesis, :type :info, :f :isolate, :value nil}
                 {:type :invoke, :process 2, :f :write, :value 4}
                 {:process 1, :type :ok, :f :read, :value 3}
                 {:process 2, :type :info, :f :write, :value 4}]
                """;
        String log = """
                INFO  jepsen.util - 0\t:invoke\t:cas\t[1 2]
                INFO  jepsen.util - 1\t:invoke\t:write\t1
                INFO  jepsen.util - 0\t:fail\t:cas\t[1 2]
                INFO  jepsen.util - 1\t:ok\t:write\t1
                """;

        assertThat(JepsenHistoryParser.parse(maps).get(""))
                .containsExactlyInAnyOrder(
                        new HistoryOperation<>(
                                "1",
                                new RegisterModel.Call(RegisterModel.Kind.READ, List.of()),
                                Optional.of("3"),
                                0,
                                3),
                        HistoryOperation.unknown(
                                "2", new RegisterModel.Call(RegisterModel.Kind.WRITE, List.of("4")), 2));
        assertThat(verdict(maps)).isEqualTo(Verdict.NOT_LINEARIZABLE);
        assertThat(verdict(log)).isEqualTo(Verdict.LINEARIZABLE);
        assertThat(verdict(log.replace(":fail", ":ok"))).isEqualTo(Verdict.LINEARIZABLE);
        assertThat(verdict(log.replace(":fail", ":ok").replace("[1 2]", "[3 2]")))
                .isEqualTo(Verdict.NOT_LINEARIZABLE);
    }

    private static Verdict verdict(String text) {
        return LinearizabilityChecker.check(
                        new RegisterModel(), JepsenHistoryParser.parse(text).get(""))
                .verdict();
    }
}

package org.chancery.engine.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.spi.scenario.ScenarioValueCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the scenario language without an engine. */
class ScenarioLanguageTest {

    @ParameterizedTest
    @EnumSource(ScenarioSentence.class)
    void eachWordingThatTheHelpShowsIsReadAsItsOwnSentence(ScenarioSentence sentence) {
        for (String language : List.of("en", "zh")) {
            for (String wording : sentence.wording().templates(language)) {
                String line = wording.replaceAll("<(date time|日期 时间)>", "2026-01-05 09:00")
                        .replaceAll("<[^>]+>", "7");
                assertThat(new ScenarioScript(line).lines())
                        .as(line)
                        .singleElement()
                        .satisfies(read -> {
                            assertThat(read.sentence()).isEqualTo(sentence);
                            assertThat(read.arguments()).hasSize(wording.split("<", -1).length - 1);
                        });
            }
        }
    }

    @Test
    void lineThatIsNotUnderstoodIsReportedWithTheNearestSentences() {
        ScenarioService.Failure failure = new ScenarioScript("# a comment\n\nthe case is ended")
                .parseError()
                .orElseThrow();
        assertThat(failure.line()).isEqualTo(3);
        assertThat(failure.reasons().getFirst().details().get("like"))
                .asString()
                .startsWith("the case has ended");
        assertThat(new ScenarioScript("办件结束了")
                        .parseError()
                        .orElseThrow()
                        .reasons()
                        .toString())
                .contains("办件已结束");
    }

    @Test
    void malformedOrOverlongInputFailsWithoutCrashing() {
        assertThat(List.of(
                        "  a = 1",
                        "the case goes on\n  status is OPEN",
                        "the applicant files\n  a",
                        "the applicant files\n  a = 1\n  a += 2",
                        "the applicant files\n  a + no cell",
                        "the applicant files\n  a := " + "[".repeat(100_000),
                        "x".repeat(1_000_000),
                        "the case goes on\n".repeat(ScenarioScript.MAX_STEPS + 1)))
                .allSatisfy(text ->
                        assertThat(new ScenarioScript(text).parseError()).isPresent());
    }

    @Test
    void valueThatIsWrittenIsReadAsItWas() {
        for (Object value : List.of(
                "a = b + c",
                " padded ",
                "two\r\nlines",
                "nothing",
                "",
                List.of(),
                List.of("a", "b; c"),
                List.of(Map.of("name", "李明: 甲", "share", "40")),
                List.of(Map.of("name", "a; b")),
                List.of(Map.of()))) {
            String text = ScenarioValueCodec.toLines("key", value)
                    .collect(Collectors.joining("\n  ", "the applicant files\n  ", ""));
            Map<String, Object> read =
                    new ScenarioScript(text).lines().getFirst().values();
            assertThat(ScenarioValueCodec.toFormValues(List.of(), ScenarioValueCodec.override(Map.of(), read)))
                    .as(text)
                    .isEqualTo(Map.of("key", value));
        }
    }
}

package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the checker evaluates only what it can see, within limits. */
class FeelEvaluatorTest {

    private static ExpressionResult evaluate(String text, EvaluationFacts facts) {
        return new FeelEvaluator(() -> ZoneOffset.UTC).evaluate(new ModelExpression(text, "feel"), facts);
    }

    private static EvaluationFacts facts(Map<String, Object> values) {
        return EvaluationFacts.of(values, Set.of("x", "y", "open"));
    }

    /** Models are untrusted: no expression may hang the checker or exhaust its memory. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "count(for i in 1..1000000000 return i) > 0",
                "some i in 1..1000000000 satisfies i < 0",
                "9 ** 999999 > 1",
                "{f: function(x) f(x), r: f(1)}.r",
                "floor(number(\"1e999999999\")) > 1"
            })
    void unboundedExpressionIsNotChecked(String text) {
        assertThat(evaluate(text, facts(Map.of())).reason()).isEqualTo("failed");
    }

    @Test
    void nestedExpressionIsParsedQuicklyOrNotAtAll() {
        for (String pair : List.of("()", "[]", "{}")) {
            for (int depth : new int[] {3, 12, 13, 2_000}) {
                String text = pair.substring(0, 1).repeat(depth) + "1"
                        + pair.substring(1).repeat(depth);
                String hidden = (pair.charAt(0) + "\")\" + ").repeat(depth) + "1"
                        + pair.substring(1).repeat(depth);
                assertTimeoutPreemptively(Duration.ofSeconds(20), () -> {
                    evaluate(text, facts(Map.of()));
                    evaluate(hidden, facts(Map.of()));
                });
            }
        }
        assertThat(value("((x + 1)) * 2", Map.of("x", 1)).toString()).isEqualTo("4");
        assertThat(value("[x, 7][1] = x and not(contains(\"((((((((((((((\", \"x\"))", Map.of("x", 1)))
                .isEqualTo(true);
        assertThat(evaluate("1 /* \" */ + 1", facts(Map.of())).value()).isEqualTo(BigDecimal.TWO);
    }

    /** Each decision's result feeds the next one in its file, so values must not grow without bound. */
    @ParameterizedTest
    @ValueSource(ints = {2, 90, 200, 500})
    void valueThatGrowsAcrossDecisionsIsNotChecked(int times) {
        String joined = String.join(" + ", Collections.nCopies(times, "x"));
        String multiplied = String.join(" * ", Collections.nCopies(times, "x"));
        String listed = "[" + String.join(", ", Collections.nCopies(times, "x")) + "]";
        assertTimeoutPreemptively(Duration.ofSeconds(20), () -> {
            assertThat(countChainedEvaluations(joined, "ten letters")).isLessThan(15);
            assertThat(countChainedEvaluations(multiplied, new BigDecimal("1e400")))
                    .isLessThan(15);
            assertThat(countChainedEvaluations(listed, BigDecimal.ONE)).isLessThan(15);
        });
    }

    @ParameterizedTest
    @CsvSource({"90, true", "110, false", "2400, false"})
    void whetherALongSumIsCheckedDoesNotDependOnTheStack(int terms, boolean evaluated) {
        String sum = String.join(" + ", Collections.nCopies(terms, "1"));

        assertThat(evaluate(sum, facts(Map.of())).known()).isEqualTo(evaluated);
    }

    /** @return the number of consecutive decisions that were evaluated */
    private int countChainedEvaluations(String text, Object first) {
        ExpressionResult last = ExpressionResult.of(first);
        int decisions = 0;
        while (last.known() && last.value() != null && decisions < 30) {
            last = evaluate(text, facts(Map.of("x", last.value())));
            decisions++;
        }
        return decisions;
    }

    @Test
    void displayedValueIsTruncated() {
        assertThat(RecordedValues.format(new BigDecimal("1e1000000000"))).isEqualTo("1E+1000000000");
        assertThat(RecordedValues.format(new BigDecimal("12.50"))).isEqualTo("12.5");
        String shown = RecordedValues.format("a".repeat(399) + "\ud83d\ude00" + "b".repeat(9));
        assertThat(shown).isEqualTo("a".repeat(399) + "…");
    }

    private Object value(String text, Map<String, Object> values) {
        ExpressionResult result = evaluate(text, facts(values));
        assertThat(result.known()).as(text + " of " + values).isTrue();
        return result.value();
    }

    @Test
    void cacheDistinguishesInputValues() {
        for (int round = 0; round < 2; round++) {
            assertThat(value("x > 3", Map.of("x", 4))).isEqualTo(true);
            assertThat(value("x > 3", Map.of("x", 3))).isEqualTo(false);
            assertThat(value("x > 3", Map.of("x", new BigDecimal("3.01")))).isEqualTo(true);
            assertThat(value("x = \"4\"", Map.of("x", "4"))).isEqualTo(true);
            assertThat(value("x = \"4\"", Map.of("x", "5"))).isEqualTo(false);
            assertThat(value("x = null", Map.of("y", 1))).isEqualTo(true);
            assertThat(value("x = null", Map.of("x", 1))).isEqualTo(false);
            assertThat(value("if x > y then \"a\" else \"b\"", Map.of("x", 2, "y", 1)))
                    .isEqualTo("a");
            assertThat(value("if x > y then \"a\" else \"b\"", Map.of("x", 1, "y", 2)))
                    .isEqualTo("b");
        }
    }

    @Test
    void expressionsOfOneRecordShareABudget() {
        FeelEvaluator feel = new FeelEvaluator(() -> ZoneOffset.UTC);
        ModelExpression costly = new ModelExpression("for i in 1..999999 return x", "feel");
        ModelExpression cheap = new ModelExpression("true", "feel");
        IntStream.range(0, 31).forEach(i -> feel.evaluate(costly, facts(Map.of("x", "a".repeat(4_000)))));
        assertThat(feel.evaluate(cheap, facts(Map.of())).known()).isFalse();
        feel.resetBudget();
        assertThat(feel.evaluate(cheap, facts(Map.of())).isTrue()).isTrue();
    }

    @Test
    void withheldValueIsNotServedFromTheCache() {
        Map<String, Object> recorded = new HashMap<>(Map.of("secret", 1));
        assertThat(evaluate("secret = 1", facts(recorded)).isTrue()).isTrue();
        assertThat(evaluate("secret = 1", facts(Map.of())).known()).isFalse();
        assertThat(evaluate("secret = 1", facts(recorded)).isTrue()).isTrue();
    }

    /** Otherwise the checker would contradict itself when it replays the case. */
    @Test
    void nondeterministicExpressionIsNotChecked() {
        assertThat(evaluate("today() > date(\"2026-01-01\")", facts(Map.of())).known())
                .isFalse();
        assertThat(evaluate("random number() < 2", facts(Map.of())).known()).isFalse();
        assertThat(value("x = \"now\"", Map.of("x", "now"))).isEqualTo(true);
    }
}

package org.chancery.engine.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.chancery.engine.OfficeFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what Chancery adds to the FEEL library or corrects in it. The DMN TCK covers the rest. */
class FeelExpressionTest {

    private static final Map<String, Object> VARIABLES =
            Map.of("x", 4, "count", 2, "at", OffsetDateTime.parse("2026-12-31T19:00:00Z"));

    private static Object evaluate(String text) {
        return FeelExpression.parse(text).evaluate(VARIABLES::get, OfficeFixture.ZONE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x in [1..5) and x = 4",
                "false and x in [1] or true",
                "-[{a: 2}][1].a = -2",
                "count([count]) = 1 and sum = null",
                "some i in 1..5 satisfies i = 3",
                "not(every i in [1, null] satisfies i > 0)",
                "(for x in [1, 2, 3] return x)[1] + x = 5",
                "distinct values([1.0, 1]) = [1]",
                "(unset > 1) = null and unset[1].a = null and abs(unset) = null",
                "date(at) = date(\"2027-01-01\") and at = date and time(\"2027-01-01T03:00:00\")",
                "time(\"10:00:00+08:00\") < time(\"03:00:00Z\")",
                "get or else(unset, trim(\" a \")) = \"a\" and not(is defined(unset))"
            })
    void holds(String text) {
        assertThat(evaluate(text)).isEqualTo(true);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x > \"3\"",
                "x = \"4\"",
                "x in (\"a\", null)",
                "x + \"a\"",
                "if x then 1 else 2",
                "true and x",
                "[1][item > \"a\"]",
                "date(\"soon\")"
            })
    void wrongTypeIsAnErrorAndIsCharged(String text) {
        AtomicLong spent = new AtomicLong();
        assertThatThrownBy(() -> FeelExpression.parse(text).evaluate(VARIABLES::get, ZoneOffset.UTC, spent::addAndGet))
                .hasMessageContaining(FeelExpression.TYPE_ERROR);
        assertThat(spent).hasPositiveValue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"x == 4", "x <> 4", "x => 4", "a AND b", "x > 1 and < 5", "`x"})
    void commonMistakeIsASyntaxError(String text) {
        assertThatThrownBy(() -> FeelExpression.parse(text)).hasMessageContaining(FeelExpression.INVALID);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "outcome = \"a\\\"b\" and barred or x = \"c\" | outcome,barred,x",
                "open /* \" */ and barred // it's x | open,barred",
                "`legal rep` = true | legal rep",
                "empty = true and div > 1 | empty,div",
                "count(holders) > max /**/ (1) | holders",
                "{a: a, b: a + c.d}.b | a,c",
                "for i in list return i * rate | list,rate",
                "list[item > limit] | list,limit"
            })
    void everyVariableIsFoundAndNothingElse(String text, String names) {
        assertThat(FeelExpression.parse(text).variableNames()).containsExactlyInAnyOrder(names.split(","));
    }

    @Test
    void decisionCallsAKnowledgeModelAndDeclaresItsInputs() {
        DmnDecision decision =
                DmnModel.parse("""
            <definitions xmlns="https://www.omg.org/spec/DMN/20230324/MODEL/" name="n" namespace="n">
              <businessKnowledgeModel id="k" name="Yearly Fee"><encapsulatedLogic><formalParameter name="fee"/>
                <literalExpression><text>fee * 12 + count</text></literalExpression>
              </encapsulatedLogic></businessKnowledgeModel>
              <decision id="d" name="d"><knowledgeRequirement><requiredKnowledge href="#k"/></knowledgeRequirement>
                <context><contextEntry><variable name="total"/>
                  <literalExpression><text>Yearly Fee(x)</text></literalExpression>
                </contextEntry></context>
              </decision>
            </definitions>""".getBytes(StandardCharsets.UTF_8)).decisions().get("d");

        assertThat(decision.inputs()).containsOnlyKeys("x", "count");
        assertThat(decision.evaluate(new FeelEnvironment(VARIABLES::get, ZoneOffset.UTC, units -> {}))
                        .map("singleEntry"))
                .isEqualTo(Map.of("total", BigDecimal.valueOf(50)));
    }
}

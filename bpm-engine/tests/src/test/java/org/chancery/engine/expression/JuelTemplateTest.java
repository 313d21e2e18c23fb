package org.chancery.engine.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.value.CaseValues;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JuelTemplateTest {

    private static final Map<String, Object> VALUES =
            Map.of("at", OffsetDateTime.parse("2026-12-31T19:00Z"), "wait", Duration.ofDays(10), "none", List.of());

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ${10.10 + 20.20}              | 30.3
            ${12345678901234567.89 * 100} | 1234567890123456789
            ${1.0 == 1 && 7 % 4 >= '3'}   | true
            ${at > '2027-01-01T00:00'}    | true
            ${wait > 'P9D'}               | true
            ${unset > 1 or unset le 1}    | false
            ${empty none ? -1 : 1 / 0}    | -1
            P${4 / 2}D                    | P2D
            """)
    void computesWithExactValuesInTheOfficeZone(String text, String expected) {
        assertThat(CaseValues.toText(evaluate(text))).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"${1 / 0}", "${at + 1}", "${wait == 1}", "${none < none}", "${1 && true}", "${1e999999999 + 1}"})
    void refusesOperandsThatDoNotFit(String text) {
        assertThatThrownBy(() -> evaluate(text)).isInstanceOf(IllegalArgumentException.class);
    }

    private static Object evaluate(String text) {
        return JuelTemplate.parse(text).evaluate(VALUES::get, ZoneId.of("Asia/Shanghai"));
    }
}

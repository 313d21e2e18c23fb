package org.chancery.features.city.console.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import org.chancery.features.city.twin.CityDomain;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConditionGradeTest {

    @ParameterizedTest
    @CsvSource({"4.3, 0", "3, 0", "2.9, 1", "-5.5, 3"})
    void iceIsGradedWorseTheColderItIs(double celsius, String digit) {
        CityDomain ice = CityDomain.parse("""
                {"domain": {"layers": {"ice": {
                  "label": {"zh-CN": "结冰", "en": "Ice"}, "lowIsWorse": true, "limits": [3, 0, -3]}}}}""").orElseThrow();

        assertThat(ConditionGrade.of(celsius, ice.layers().get("ice")).digit()).isEqualTo(digit);
    }
}

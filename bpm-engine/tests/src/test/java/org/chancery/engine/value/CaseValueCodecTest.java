package org.chancery.engine.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.stream.Stream;
import org.chancery.engine.api.value.CaseValueCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CaseValueCodecTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "null",
                "true",
                "'2027-01-31'",
                "30.3",
                "-999999999999999",
                "1e-7",
                "{'$number':'9007199254740993'}",
                "{'$date':'2028-02-29'}",
                "{'$time':'09:00:00'}",
                "{'$time':'23:59:59.5-05:00'}",
                "{'$dateTime':'2027-03-28T02:30:00'}",
                "{'$duration':'-P1DT2H'}",
                "{'$duration':'P0M'}",
                "{'$duration':'PT0S'}",
                "{'$duration':'-P1Y2M'}",
                "[[],{},null]",
                "{'$$date':'not a date'}"
            })
    void canonicalTextSurvivesARoundTrip(String quoted) {
        String json = quoted.replace('\'', '"');

        assertThat(CaseValueCodec.write(CaseValueCodec.read(json))).isEqualTo(json);
    }

    @Test
    void equalNumbersHaveOneEncoding() {
        assertThat(Stream.of(100, 100L, 100.0, new BigDecimal("1E+2"), new BigDecimal("100.00"))
                        .map(CaseValueCodec::write))
                .containsOnly("100");
    }

    @Test
    void deepNestingIsRefused() {
        assertThatThrownBy(() -> CaseValueCodec.read("[".repeat(22) + "]".repeat(22)))
                .hasMessageContaining("value.too-large");
    }
}

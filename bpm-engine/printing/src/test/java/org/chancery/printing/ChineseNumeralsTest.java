package org.chancery.printing;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChineseNumeralsTest {

    /** The first six are the examples of 《正确填写票据和结算凭证的基本规定》. */
    @ParameterizedTest
    @CsvSource({
        "1409.50, 壹仟肆佰零玖元伍角",
        "6007.14, 陆仟零柒元壹角肆分",
        "1680.32, 壹仟陆佰捌拾元叁角贰分",
        "107000.53, 壹拾万柒仟元伍角叁分",
        "16409.02, 壹万陆仟肆佰零玖元零贰分",
        "325.04, 叁佰贰拾伍元零肆分",
        "0, 零元整",
        "0.05, 伍分",
        "100000001, 壹亿零壹元整",
        "100500000, 壹亿零伍拾万元整",
        "1000200000000, 壹万零贰亿元整",
        "-10, 负壹拾元整"
    })
    void writesAmountsInCapitals(BigDecimal amount, String capitals) {
        assertThat(ChineseNumerals.formatAmount(amount)).contains(capitals);
    }

    @Test
    void neverRounds() {
        assertThat(PrintValue.of("1234.005").capitals()).isEqualTo("1,234.005");
    }

    @ParameterizedTest
    @CsvSource({"2026-11-23, 二〇二六年十一月二十三日", "2030-10-01, 二〇三〇年十月一日", "2027-01-30, 二〇二七年一月三十日"})
    void writesDates(LocalDate date, String text) {
        assertThat(PrintValue.of(date).capitals()).isEqualTo(text);
    }
}

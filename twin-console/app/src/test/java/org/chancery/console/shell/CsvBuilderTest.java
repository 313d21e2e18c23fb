package org.chancery.console.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvBuilderTest {

    @Test
    void isUtf8WithItsMarkAndQuotedAsRfc4180Says() {
        CsvBuilder csv = new CsvBuilder()
                .row("登记, \"审核\"", "two\nlines", Optional.empty())
                .row(-3, Optional.of(BigDecimal.valueOf(1500, 3)), "a-b=c");

        assertThat(csv.toBytes()).startsWith(0xEF, 0xBB, 0xBF);
        assertThat(text(csv)).isEqualTo("\"登记, \"\"审核\"\"\",\"two\nlines\",\r\n-3,1.500,\"a-b=c\"\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+1", "-1", "@SUM(A1)", "\tA1", "\rA1", "  =1", "\u3000＝1"})
    void textThatASpreadsheetWouldRunStaysText(String formula) {
        assertThat(text(new CsvBuilder().row(formula))).isEqualTo("\"'" + formula + "\"\r\n");
    }

    @Test
    void formulaAfterASemicolonStaysText() {
        assertThat(text(new CsvBuilder().row("a;=1;b"))).isEqualTo("\"a;'=1;b\"\r\n");
    }

    private static String text(CsvBuilder csv) {
        return new String(csv.toBytes(), StandardCharsets.UTF_8).substring(1);
    }
}

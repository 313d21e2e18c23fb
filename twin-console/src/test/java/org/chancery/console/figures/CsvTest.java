package org.chancery.console.figures;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvTest {

    @Test
    void isUtf8WithItsMarkAndQuotedAsRfc4180Says() {
        Csv csv = new Csv()
                .row("登记, \"审核\"", "two\nlines", Optional.empty())
                .row(-3, Optional.of(BigDecimal.valueOf(1500, 3)), "a-b=c");

        assertThat(csv.bytes()).startsWith(0xEF, 0xBB, 0xBF);
        assertThat(text(csv)).isEqualTo("\"登记, \"\"审核\"\"\",\"two\nlines\",\r\n-3,1.500,\"a-b=c\"\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+1", "-1", "@SUM(A1)", "\tA1", "\rA1", "  =1", "\u3000＝1"})
    void aTextThatASpreadsheetWouldRunStaysText(String formula) {
        assertThat(text(new Csv().row(formula))).isEqualTo("\"'" + formula + "\"\r\n");
    }

    @Test
    void soDoesOneThatWouldBeginACellWhereSemicolonsSeparate() {
        assertThat(text(new Csv().row("a;=1;b"))).isEqualTo("\"a;'=1;b\"\r\n");
    }

    private static String text(Csv csv) {
        return new String(csv.bytes(), StandardCharsets.UTF_8).substring(1);
    }
}

package org.chancery.engine.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import org.chancery.engine.api.value.SpreadsheetText;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpreadsheetTextTest {

    private static String saveAndRead(String line, Charset charset) throws IOException {
        try (BufferedReader text = SpreadsheetText.open(() -> new ByteArrayInputStream(line.getBytes(charset)))) {
            return text.readLine();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GB18030 | G1,茶摊,马示例
            GB18030 | G1,茶摊,刘𬤊,马示例
            GBK     | G1,t,谢英,G2,t,毛平
            GBK     | A栋3单元
            UTF-8   | G1,t,谢英
            UTF-8   | Müller,é,¥5,20°C,m²
            UTF-8   | Phương
            UTF-8   | ئۈرۈمچى
            UTF-8   | Иван,мама
            UTF-8   | plain
            """)
    void readsUtf8AndGb18030WithOrWithoutAByteOrderMark(Charset charset, String line) throws IOException {
        assertThat(saveAndRead(line, charset)).isEqualTo(line);
        if (charset.newEncoder().canEncode('\uFEFF')) {
            assertThat(saveAndRead('\uFEFF' + line, charset)).isEqualTo(line);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            windows-1252 | Müller,José García
            windows-1252 | Größe
            Big5         | 陳大文,台北市中山區南京東路
            Shift_JIS    | 山田太郎,東京都
            UTF-16       | number,title
            """)
    void otherEncodingsAreRefusedInsteadOfGarbled(Charset charset, String line) {
        assertThatThrownBy(() -> saveAndRead(line, charset)).isInstanceOf(CharacterCodingException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "1.10101E+17, true",
        "1E+17, true",
        "'#REF!', true",
        "'########', true",
        "1E17, false",
        "12E+17, false",
        "'#12', false"
    })
    void recognisesWhatASpreadsheetHasDamaged(String cell, boolean damaged) {
        assertThat(SpreadsheetText.isDamaged(cell)).isEqualTo(damaged);
    }

    @ParameterizedTest
    @CsvSource({
        "2027/3/1, 2027-03-01",
        "2027.12.31, 2027-12-31",
        "2027年3月1日, 2027-03-01",
        "1/3/2027, 1/3/2027",
        "27/3/1, 27/3/1"
    })
    void convertsOnlyDatesWithOneMeaning(String cell, String converted) {
        assertThat(SpreadsheetText.toIsoDate(cell)).isEqualTo(converted);
    }
}

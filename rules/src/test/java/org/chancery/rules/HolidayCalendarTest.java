package org.chancery.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests calendar files supplied by an office. */
class HolidayCalendarTest {

    private static final String HEADER = "# year: 2027\n# status: official\nday,kind,note\n";

    @TempDir
    private Path directory;

    private HolidayCalendar loadCalendar() {
        return TestCalendar.calendar().withOverrides(directory, file -> true);
    }

    @Test
    void calendarEndsWithItsLastYear() throws IOException {
        assertThat(loadCalendar().lastDay()).isEqualTo(LocalDate.of(2028, 12, 31));
        Files.writeString(directory.resolve("cn-2029.csv"), HEADER.replace("2027", "2029") + "2029-01-03,holiday,元旦\n");
        assertThat(loadCalendar().lastDay()).isEqualTo(LocalDate.of(2029, 12, 31));
    }

    @Test
    void anOfficeReplacesAYear() throws IOException {
        Files.writeString(
                directory.resolve("cn-2027.csv"),
                "\uFEFF" + HEADER.replace("\n", "\r\n") + "2027-01-01,holiday,元旦\r\n2027-01-02,workday,test\r\n");
        LegalClock replaced = new LegalClock(loadCalendar(), LegalClock.SHANGHAI, LegalClock.DEFAULT_CLOSING_TIME);
        LegalDeadline due = replaced.workingDays(Instant.parse("2026-12-31T01:00:00Z"), 1);
        assertThat(due.day()).isEqualTo(LocalDate.of(2027, 1, 2));
        assertThat(due.provisional()).isFalse();
        assertThat(loadCalendar().isProvisional(LocalDate.of(2026, 1, 1)))
                .as("other years are unchanged")
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2027-13-01,holiday,x|2027-13-01' is not a date",
                "2026-01-01,holiday,x|2026-01-01 is not in 2027",
                "2027-01-01,off,x|holiday or workday",
                "2027-01-01,holiday|day,kind,note",
                "2027年1月1日,holiday,x|is not a date",
            })
    void invalidLineIsReported(String row, String problem) throws IOException {
        Path file = Files.writeString(directory.resolve("cn-2027.csv"), HEADER + row + "\n");
        assertThatThrownBy(this::loadCalendar)
                .isInstanceOfSatisfying(InvalidCalendarException.class, bad -> {
                    assertThat(bad.file()).isEqualTo(file.toString());
                    assertThat(bad.line()).isEqualTo(4);
                })
                .hasMessageContaining(file + " line 4: ")
                .hasMessageContaining(problem);
    }

    @ParameterizedTest
    @CsvSource({
        "'# status: official\n2027-01-01,holiday,x', 1, no line '# year:",
        "'# year: 2027\n2027-01-01,holiday,x', 1, no line '# status:",
        "'# status: official\n# year: next\n2027-01-01,holiday,x', 2, is not a year",
        "'# year: 2027\n# status: perhaps\n2027-01-01,holiday,x', 2, 'the status is'",
        "'# year: 2027\n# status: official\nday,kind,note', 3, without naming a day",
        "'# year: 2027\n# status: official\n2027-01-01,holiday,x\n2027-01-01,workday,x', 4, appears twice",
    })
    void invalidHeaderIsReported(String text, int line, String problem) throws IOException {
        Files.writeString(directory.resolve("a.csv"), text.replace("\\n", "\n"));
        assertThatThrownBy(this::loadCalendar)
                .isInstanceOfSatisfying(
                        InvalidCalendarException.class,
                        bad -> assertThat(bad.line()).isEqualTo(line))
                .hasMessageContaining(problem);
    }

    @Test
    void wrongEncodingIsReported() throws IOException {
        Files.write(
                directory.resolve("cn-2027.csv"),
                (HEADER + "2027-01-01,holiday,元旦\n").getBytes(Charset.forName("GBK")));
        assertThatThrownBy(this::loadCalendar)
                .isInstanceOf(InvalidCalendarException.class)
                .hasMessageContaining("line 4")
                .hasMessageContaining("UTF-8");
        byte[] cut = (HEADER + "2027-01-01,holiday,元").getBytes(StandardCharsets.UTF_8);
        Files.write(directory.resolve("cn-2027.csv"), Arrays.copyOf(cut, cut.length - 1));
        assertThatThrownBy(this::loadCalendar)
                .isInstanceOf(InvalidCalendarException.class)
                .hasMessageContaining("line 4");
    }

    @Test
    void twoFilesForOneYearAreRejected() throws IOException {
        Files.writeString(directory.resolve("a.csv"), HEADER + "2027-01-01,holiday,x\n");
        Files.writeString(directory.resolve("b.csv"), HEADER + "2027-01-02,holiday,x\n");
        assertThatThrownBy(this::loadCalendar)
                .isInstanceOf(InvalidCalendarException.class)
                .hasMessageContaining("b.csv")
                .hasMessageContaining("2027 too");
    }

    @Test
    void missingDirectoryIsReported() {
        Path missing = directory.resolve("missing");
        assertThatThrownBy(() -> TestCalendar.calendar().withOverrides(missing, file -> true))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining(missing.toString());
    }
}

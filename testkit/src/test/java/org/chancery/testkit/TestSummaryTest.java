package org.chancery.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestSummaryTest {

    private static final int MAX_ENGINES = 12;
    private static final String PASSED = "<testcase name='passes'/>";

    @TempDir
    private Path reports;

    @Test
    void listsTheTenMostExpensiveClassesAndEndsWithTotals() throws IOException {
        for (int seconds = 1; seconds <= 12; seconds++) {
            report("Took" + seconds, seconds, PASSED);
        }

        assertThat(printed())
                .containsSubsequence("12.0 s   1 engines  Took12", "11.0 s   1 engines  Took11", "Took3")
                .doesNotContain("Took2")
                .endsWith("12 passed, 0 failed, 0 skipped; 12 engines started" + System.lineSeparator());
        assertThat(new TestSummary(reports, MAX_ENGINES).isSuccess()).isTrue();
    }

    @Test
    void moreEnginesThanTheLimitFailTheRun() throws IOException {
        report("Frugal", 5, PASSED);
        Files.writeString(reports.resolve("cost-0.txt"), "org.chancery.Wasteful 1000 12\n");

        assertThat(printed()).containsSubsequence("the most engines", "Wasteful", "Frugal", "at most 12 engines");
        assertThat(new TestSummary(reports, MAX_ENGINES).isSuccess()).isFalse();
    }

    @Test
    void groupsSkippedTestsByTheMissingTool() throws IOException {
        String skipped = "<testcase name='skips'><skipped message='Needs Go (install it).'/></testcase>";
        report("First", 0, skipped + skipped);
        report("Second", 0, PASSED + skipped);

        assertThat(printed())
                .containsOnlyOnce("Needs Go")
                .containsSubsequence(
                        "Needs Go (install it).", "First: 2", "Second: 1", "1 passed, 0 failed, 3 skipped");
        assertThat(new TestSummary(reports, MAX_ENGINES).isSuccess()).isTrue();
    }

    @Test
    void failuresAndErrorsFailTheRunAndShowTheClassOutput() throws IOException {
        report("Broken", 1, """
                <testcase name='fails'><failure message='expected 1' type='AssertionError'/></testcase>
                <testcase name='throws'><error type='NullPointerException'/></testcase>""");
        Files.writeString(reports.resolve("Broken-output.txt"), "the last log line");

        assertThat(printed())
                .containsSubsequence("the last log line", "Broken#fails", "expected 1", "NullPointerException")
                .contains("0 passed, 2 failed");
        assertThat(new TestSummary(reports, MAX_ENGINES).isSuccess()).isFalse();
    }

    @Test
    void runWithoutTestsFails() throws IOException {
        assertThat(printed()).contains("No test ran.");
        assertThat(new TestSummary(reports, MAX_ENGINES).isSuccess()).isFalse();
    }

    private void report(String name, int seconds, String cases) throws IOException {
        Files.writeString(
                reports.resolve("TEST-" + name + ".xml"),
                "<testsuite name='org.chancery.%s'>%s</testsuite>".formatted(name, cases));
        Files.writeString(
                reports.resolve("cost-" + seconds + ".txt"), "org.chancery.%s %d000 1\n".formatted(name, seconds));
    }

    private String printed() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new TestSummary(reports, MAX_ENGINES).print(new PrintStream(out, true, StandardCharsets.UTF_8));
        return out.toString(StandardCharsets.UTF_8);
    }
}

package org.chancery.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.chancery.audit.attestation.ConformanceStatementFixture;
import org.chancery.audit.attestation.FindingListCodec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the output and exit codes of {@code verify} for conformance statements. */
class VerifyStatementCommandTest {

    @TempDir
    private Path directory;

    private ConformanceStatementFixture signer;

    @BeforeEach
    void sign() throws IOException {
        signer = ConformanceStatementFixture.create(directory, "court.example/witness/lawfulness");
        Files.writeString(directory.resolve("s"), signer.statement(12, ConformanceStatementFixture.FINDINGS));
        Files.writeString(directory.resolve("l"), FindingListCodec.format(ConformanceStatementFixture.FINDINGS));
        Files.writeString(directory.resolve("lawful"), signer.statement(12, List.of()));
        Files.createDirectory(directory.resolve("data"));
        Files.writeString(
                directory.resolve("data/certification.policy"),
                "# judges\nlog log.example/main\njudge court "
                        + signer.verifierKey().text() + "\nneeded 1\n");
    }

    private record Output(int code, String text) {}

    private Output run(Locale locale, String... arguments) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(text, true, StandardCharsets.UTF_8);
        List<String> all = new ArrayList<>(List.of(arguments));
        if (!all.contains("--key") && !all.contains("--key-file")) {
            all.addAll(List.of("--key-file", "data/certification.policy"));
        }
        int code = new VerifyCommand(locale, both, both).run(directory, all);
        return new Output(code, text.toString(StandardCharsets.UTF_8));
    }

    @Test
    void printsSignerVerdictAndEntryCount() {
        Output all = run(Locale.ENGLISH, "lawful");
        assertThat(all.text)
                .startsWith("CONFORMANT: all of the first 12 entries\n")
                .contains("Stated by court.example/witness/lawfulness on 2026-11-24 01:02:03.456 UTC")
                .contains(
                        "log: log.example/main",
                        ConformanceStatementFixture.head(12).root().base64());
        assertThat(all.code).isZero();
        Output some = run(Locale.ENGLISH, "s", "--findings", "l");
        assertThat(some.text)
                .startsWith("NOT ALL CONFORMANT: of the first 12 entries, 2 deviations and 1 findings not checked\n")
                .contains("  deviation 3 Jx0Q Activity_Approve completed without its approval\n")
                .contains("  not-judged 5 decision d7");
        assertThat(some.code).isEqualTo(3);
        assertThat(run(Locale.SIMPLIFIED_CHINESE, "s", "--findings", "l").text)
                .startsWith("并非全部合规：前 12 条记录中偏离 2 处，未判断 1 处\n");
        Output withoutList = run(Locale.ENGLISH, "s");
        assertThat(withoutList.text).contains("pass the list with --findings");
        assertThat(withoutList.code).isEqualTo(3);
    }

    @Test
    void printsElementNamesBelowTheSignedLine() throws IOException {
        Files.writeString(
                directory.resolve("m.bpmn"), "<process><task id='Activity_Approve' name='Approve'/></process>");
        assertThat(run(Locale.ENGLISH, "s", "--findings", "l", "--model", "m.bpmn").text)
                .contains("  deviation 3 Jx0Q Activity_Approve completed without its approval\n"
                        + "    Activity_Approve is 'Approve' in the model that was given\n  not-judged 5");
        Files.writeString(directory.resolve("m.bpmn"), "<process");
        assertThat(run(Locale.ENGLISH, "s", "--findings", "l", "--model", "m.bpmn").code)
                .isEqualTo(2);
    }

    @Test
    void printsTheFindingsOfOneEntry() {
        assertThat(run(Locale.ENGLISH, "s", "--findings", "l", "--entry", "9")).satisfies(output -> {
            assertThat(output.text).contains("Findings for entry 9:\n  deviation 9 k77 - ended twice\n");
            assertThat(output.text).doesNotContain("deviation 3");
            assertThat(output.code).isEqualTo(3);
        });
        assertThat(run(Locale.ENGLISH, "s", "--findings", "l", "--entry", "4")).satisfies(output -> {
            assertThat(output.text).contains("No findings for entry 4.");
            assertThat(output.code).isZero();
        });
        assertThat(run(Locale.ENGLISH, "lawful", "--entry", "12")).satisfies(output -> {
            assertThat(output.text).contains("does not cover entry 12");
            assertThat(output.code).isOne();
        });
        assertThat(run(Locale.ENGLISH, "s", "--entry", "4")).satisfies(output -> {
            assertThat(output.text).contains("pass the list with --findings").doesNotContain("No findings");
            assertThat(output.code).isEqualTo(3);
        });
    }

    @Test
    void forgedStatementIsInvalid() throws IOException {
        Files.writeString(
                directory.resolve("dropped"),
                FindingListCodec.format(ConformanceStatementFixture.FINDINGS.subList(0, 2)));
        assertThat(run(Locale.ENGLISH, "s", "--findings", "dropped").text).startsWith("ALTERED: the list");
        Files.writeString(
                directory.resolve("s"),
                signer.statement(12, ConformanceStatementFixture.FINDINGS).replace("deviations 2", "deviations 0"));
        assertThat(run(Locale.ENGLISH, "s").text).startsWith("ALTERED: the statement");
        assertThat(run(Locale.ENGLISH, "s").code).isOne();
        Path other = Files.createDirectory(directory.resolve("other"));
        String foreign = ConformanceStatementFixture.create(other, "other.example")
                .verifierKey()
                .text();
        assertThat(run(Locale.ENGLISH, "lawful", "--key", foreign)).satisfies(output -> {
            assertThat(output.text).startsWith("UNKNOWN SIGNER court.example/witness/lawfulness\n");
            assertThat(output.code).isOne();
        });
        assertThat(run(Locale.ENGLISH, "l", "--findings", "l").text).startsWith("NOT A STATEMENT");
    }

    @Test
    void explainsWhyAFileCannotBeChecked() throws IOException {
        assertThat(run(Locale.ENGLISH, "lawful", "--findings", "missing")).satisfies(output -> {
            assertThat(output.text).contains("missing cannot be read");
            assertThat(output.code).isEqualTo(2);
        });
        assertThat(run(Locale.ENGLISH, "lawful", "--entry", "x").text)
                .contains("--entry x")
                .contains("Usage");
        assertThat(run(Locale.ENGLISH, "lawful", "--what", "x").code).isEqualTo(2);
        Files.writeString(
                directory.resolve("keys"), "# mine\n\n" + signer.verifierKey().text() + "\nnonsense\n");
        assertThat(run(Locale.ENGLISH, "lawful", "--key-file", "keys").text).contains("see its line 4");
        Files.writeString(directory.resolve("data/certification.policy"), "# none");
        assertThat(run(Locale.ENGLISH, "lawful").text).contains("No checker is trusted yet");
        assertThat(run(Locale.ENGLISH, "lawful").code).isEqualTo(2);
    }
}

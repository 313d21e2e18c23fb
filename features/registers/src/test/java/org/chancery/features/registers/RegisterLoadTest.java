package org.chancery.features.registers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.features.registers.RegisterFixture.AUDITOR;
import static org.chancery.features.registers.RegisterFixture.COLLEAGUE;
import static org.chancery.features.registers.RegisterFixture.OTHER_CLERK;
import static org.chancery.features.registers.RegisterFixture.PARCELS;
import static org.chancery.features.registers.RegisterFixture.REGISTRAR;

import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.features.registers.RegisterLoadService.Load;
import org.chancery.features.registers.RegisterLoadService.Report;
import org.chancery.features.registers.RegisterLoadService.Row;
import org.chancery.features.registers.RegisterLoadService.StagedRow;
import org.chancery.features.registers.RegisterLoadService.State;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests loading CSV files into an open register. */
@EachDatabase
class RegisterLoadTest {

    private static RegisterFixture node;

    @BeforeAll
    static void start(@TempDir Path directory) {
        node = new RegisterFixture(directory, "open");
        node.load(false, "number,area\nknown,1\n");
    }

    @AfterAll
    static void checkAndStop() {
        node.close();
    }

    private static List<String> problems(byte[] csv) {
        node.engine.runBackgroundTasks();
        long size = node.ledger.head().size();
        CsvLoader.Outcome outcome = node.propose(false, csv);
        assertThat(outcome.load()).isEmpty();
        assertThat(node.ledger.head().size()).as("records").isEqualTo(size);
        return outcome.report().problems().stream()
                .map(problem -> problem.line() + " " + problem.field() + " " + problem.code())
                .toList();
    }

    private static String propose(String csv) {
        return node.propose(false, csv.getBytes(UTF_8)).load().orElseThrow();
    }

    private static boolean exists(String parcel) {
        return !node.registers().history(REGISTRAR, PARCELS, parcel, 9).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            number,area/a,1/b,wide          | 3 area field.number
            number,area/a,                  | 2 area field.required
            number,area/a,0                 | 2  register.invariant
            number,area/a,1//a,2            | 4 number load.duplicate
            number,area/known,2             | 2 number load.exists
            number,area/,1                  | 2 number register.key
            number,area/a\u200bb,1          | 2 number register.key
            number,area/a,1/a\u200b,2       | 3 number load.duplicate
            number,area/a,1,x               | 2  load.cells
            number,area/a,1/b,"1"x          | 3  load.malformed
            number,area,validFrom/a,1,today | 2 validFrom field.date
            number,area/1.10101E+17,1       | 2 number load.damaged
            number,area/a,6.22202E+18       | 2 area load.damaged
            number,area,/a,1,x              | 2  load.unnamed-column
            number,size/a,1                 | 1 size load.column
            number,area,area/a,1,1          | 1 area load.column
            number,area,closed/a,1,true     | 2 number load.absent
            area/1                          | 1 number load.no-key
            number,area                     | 0  load.empty
            """)
    void badFileIsExplainedAndChangesNothing(String csv, String problem) {
        assertThat(problems(csv.replace('/', '\n').getBytes(UTF_8))).containsExactly(problem);
    }

    @Test
    void fileInAnotherEncodingIsRefused() {
        assertThat(problems("number,area,street\na,1,Mühlweg".getBytes(Charset.forName("windows-1252"))))
                .containsExactly("0  load.encoding");
    }

    @Test
    void readsWhatExcelWritesInChina() {
        String csv = "number,area,owner,validFrom,,\r\nG-1,1,谢英,2001/3/1,,\r\n";
        String load =
                node.propose(false, csv.getBytes(Charset.forName("GBK"))).load().orElseThrow();

        node.loads().approve(COLLEAGUE, load);
        node.awaitDone(load);

        assertThat(node.latest("G-1").values()).containsEntry("owner", "谢英");
        assertThat(node.latest("G-1").validFrom()).isEqualTo(LocalDate.of(2001, 3, 1));
    }

    @Test
    void readsWhatSpreadsheetsWrite() {
        node.load(
                false, "\uFEFFnumber,area,street,validFrom\r\nA-1,10.50,\"天山路 1, \"\"east\"\"\",2001-02-03\r\n,,,\r\n");

        RegisterService.Entry entry = node.registers()
                .history(RegisterService.ANONYMOUS, PARCELS, "A-1", 9)
                .getFirst();
        assertThat(entry.values())
                .isEqualTo(Map.of("number", "A-1", "area", new BigDecimal("10.5"), "street", "天山路 1, \"east\""));
        assertThat(entry.validFrom()).isEqualTo(LocalDate.of(2001, 2, 3));
        assertThat(entry.source()).isEmpty();
    }

    @Test
    void loadingAgainWritesOnlyWhatHasChanged() {
        node.load(false, "number,area,street\nB-1,1,Elm Road\nB-2,2,Elm Road\n");

        Load again = node.load(true, "number,area\nB-1,1.0\nB-2,3\nB-3,4\n");

        assertThat(again.written()).isEqualTo(new Report(1, 1, 1, 0, List.of())).isEqualTo(again.expected());
        assertThat(node.latest("B-1").version()).isEqualTo(1);
        assertThat(node.latest("B-2").values()).containsEntry("street", "Elm Road");
    }

    @Test
    void loadEndsAnEntryThatShouldNotStand() {
        node.load(false, "number,area\nZ-1,1\n");

        Load ended = node.load(true, "number,closed\nZ-1,true\n");

        assertThat(ended.written()).isEqualTo(new Report(0, 1, 0, 0, List.of()));
        assertThat(node.latest("Z-1").closed()).isTrue();
    }

    @Test
    void nothingIsWrittenUntilASecondCustodianApproves() {
        String load = propose("number,area\nC-1,1\n");

        assertThatThrownBy(() -> node.loads().approve(REGISTRAR, load)).hasMessageContaining("load.same-person");
        for (Actor outsider : List.of(OTHER_CLERK, AUDITOR)) {
            assertThatThrownBy(() -> node.loads().approve(outsider, load)).isInstanceOf(EngineException.NotFound.class);
            assertThatThrownBy(() -> node.loads().create(outsider, PARCELS, "x", false))
                    .isInstanceOf(EngineException.NotFound.class);
        }
        assertThatThrownBy(() ->
                        node.loads().stage(REGISTRAR, load, List.of(new Row(3, Map.of("number", "C-2", "area", "1")))))
                .hasMessageContaining("load.state");
        assertThat(node.loads().staged(COLLEAGUE, load, 0))
                .containsExactly(new StagedRow(2, Map.of("number", "C-1", "area", "1"), Map.of()));
        assertThat(exists("C-1")).isFalse();

        node.loads().approve(COLLEAGUE, load);

        assertThat(node.latest("C-1").source()).contains(load);
        assertThatThrownBy(() -> node.loads().approve(COLLEAGUE, load)).hasMessageContaining("load.state");
    }

    @Test
    void cancelledLoadWritesNothing() {
        String load = propose("number,area\nD-1,1\n");

        node.loads().cancel(COLLEAGUE, load);

        assertThatThrownBy(() -> node.loads().approve(COLLEAGUE, load)).hasMessageContaining("load.state");
        assertThat(node.loads().staged(COLLEAGUE, load, 0)).isEmpty();
        assertThat(exists("D-1")).isFalse();
    }

    @Test
    void rowsThatCasesHaveTakenSinceTheProposalAreSkippedAndListed() {
        String load = propose("number,area\nE-1,1\nE-2,1\nE-3,1\n");
        node.file("create", "E-1", "size", 2);
        node.file("reserve", "E-2", "size", 2);

        node.loads().approve(COLLEAGUE, load);

        Report written = node.loads().get(REGISTRAR, load).written();
        assertThat(written.problems())
                .extracting(problem -> problem.code())
                .containsExactly("load.exists", "load.held");
        assertThat(written.created()).isEqualTo(1);
    }

    @Test
    void rowIsSkippedIfItsEntryHasChangedSinceItWasStaged() {
        node.load(false, "number,area\nG-1,1\nG-2,1\nG-4,1\n");
        String stale = node.propose(true, "number,area\nG-1,1\nG-2,2\nG-3,3\nG-4,4\n".getBytes(UTF_8))
                .load()
                .orElseThrow();
        node.load(true, "number,area\nG-1,9\nG-2,9\n");
        node.file("create", "G-3", "size", 9);

        node.loads().approve(COLLEAGUE, stale);

        assertThat(node.awaitDone(stale).written().problems())
                .extracting(problem -> problem.line() + " " + problem.code())
                .containsExactly("2 load.changed", "3 load.changed", "4 load.changed");
        assertThat(Stream.of("G-1", "G-2", "G-3", "G-4")
                        .map(key -> node.latest(key).values().get("area").toString()))
                .containsExactly("9", "9", "9", "4");
    }

    @Test
    void laterPartCannotOverwriteAnEarlierOne() {
        String load = node.loads().create(REGISTRAR, PARCELS, "parts.csv", true);
        node.loads().stage(REGISTRAR, load, List.of(new Row(2, Map.of("number", "H-1", "area", "1"))));
        node.loads().stage(REGISTRAR, load, List.of(new Row(3, Map.of("number", "H-1", "area", "2"))));
        node.loads().propose(REGISTRAR, load);

        node.loads().approve(COLLEAGUE, load);

        assertThat(node.awaitDone(load).written().invalid()).isEqualTo(1);
        assertThat(node.latest("H-1").version()).isEqualTo(1);
    }

    @Test
    void approverSeesTheValuesThatARowReplaces() {
        node.load(false, "number,area,street,owner\nI-1,1,Elm Road,Ann Before\n");
        String load = node.propose(true, "number,area,street,owner\nI-1,2,Elm Road,Bob After\n".getBytes(UTF_8))
                .load()
                .orElseThrow();

        assertThat(node.loads().staged(COLLEAGUE, load, 0).getFirst().previous())
                .isEqualTo(Map.of("area", Optional.of("1"), "owner", Optional.of("Ann Before")));
        node.loads().cancel(COLLEAGUE, load);
    }

    @Test
    void approvedLoadContinuesOnANodeThatHasLostItsDisk() {
        String load = propose(IntStream.range(0, 700)
                .mapToObj(i -> "F-" + i + ",1\n")
                .collect(Collectors.joining("", "number,area\n", "")));
        node.loads().approve(COLLEAGUE, load);
        assertThat(node.loads().get(REGISTRAR, load).state()).isEqualTo(State.WRITING);

        node.loseDisk();

        assertThat(node.awaitDone(load).written()).isEqualTo(new Report(700, 0, 0, 0, List.of()));
        node.engine.runBackgroundTasks();
        assertThat(node.registers().extract(REGISTRAR, PARCELS, "known")).contains("\"exist\"");
    }
}

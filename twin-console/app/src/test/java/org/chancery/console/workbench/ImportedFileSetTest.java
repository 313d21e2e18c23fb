package org.chancery.console.workbench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.chancery.console.workbench.ImportedFile.Note;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.processes.StarterServiceTemplate;
import org.junit.jupiter.api.Test;

class ImportedFileSetTest {

    private static final ModelFiles STALL = StarterServiceTemplate.files("stall", "摊位许可", "amr");
    private static final String PROCESS = STALL.texts().get("stall.bpmn");

    @Test
    void exportRoundTrips() throws Exception {
        ImportedFileSet back = ImportedFileSet.EMPTY.with("stall.zip", PackArchiveWriter.zip(STALL));

        assertThat(back.texts()).isEqualTo(STALL.texts());
        assertThat(back.files().values()).flatMap(ImportedFile::notes).isEmpty();
        assertThat(back.serviceKey()).contains("stall");
    }

    @Test
    void otherEncodingsAreConvertedAndSaidSo() throws Exception {
        for (String encoding : new String[] {"GB18030", "UTF-16"}) {
            byte[] content = PROCESS.replace("UTF-8", encoding).getBytes(Charset.forName(encoding));

            assertThat(ImportedFile.of("a.bpmn", content).text()).isEqualTo(PROCESS);
            assertThat(ImportedFile.of("a.bpmn", content).notes()).containsExactly(new Note("converted", encoding));
        }
        assertThatThrownBy(() -> ImportedFile.of("a.bpmn", PROCESS.getBytes(Charset.forName("GB18030"))))
                .hasMessage("encoding");
    }

    @Test
    void operatonsNamespaceIsMappedAndSaidSo() throws Exception {
        String theirs = "http://operaton.org/schema/1.0/bpmn";
        ImportedFile file =
                ImportedFile.of("a.bpmn", bytes(PROCESS.replace("http://camunda.org/schema/1.0/bpmn", theirs)));

        assertThat(file.text()).isEqualTo(PROCESS);
        assertThat(file.notes()).containsExactly(new Note("mapped", theirs));
    }

    @Test
    void serviceIsTheProcessThatIsAppliedFor() throws Exception {
        String called = PROCESS.replace("\"stall\"", "\"called\"").replace("camunda:formRef=", "camunda:other=");

        assertThat(ImportedFileSet.EMPTY.with("a.bpmn", bytes(called)).serviceKey())
                .contains("called");
        assertThat(ImportedFileSet.EMPTY
                        .with("a.bpmn", bytes(called))
                        .with("b.bpmn", bytes(PROCESS))
                        .serviceKey())
                .contains("stall");
        assertThat(ImportedFileSet.EMPTY.with("a.bpmn", bytes("<no")).serviceKey())
                .isEmpty();
    }

    @Test
    void skippedEntriesAreListed() throws Exception {
        ImportedFileSet files =
                ImportedFileSet.EMPTY.with("a.zip", zip(Map.of("a.form", "{}", "x/streets.csv", "", ".DS_Store", "")));

        assertThat(files.skipped()).containsExactly("streets.csv");
    }

    @Test
    void archiveCannotTraversePathsOrExpandWithoutLimit() throws Exception {
        assertThat(ImportedFileSet.EMPTY
                        .with("a.zip", zip(Map.of("../../x/a.form", "{}", "__MACOSX/._a.form", "", "read.me", "")))
                        .texts())
                .containsOnlyKeys("a.form");
        assertThatThrownBy(() -> ImportedFileSet.EMPTY.with("a.zip", zip(Map.of("x/a.form", "", "y/a.form", ""))))
                .hasMessage("twice");
        assertThatThrownBy(() -> ImportedFileSet.EMPTY.with(
                        "a.zip", zip(Map.of("bomb", "0".repeat(DraftService.MAX_TOTAL_BYTES + 1)))))
                .hasMessage("too-large");
        assertThatThrownBy(() -> ImportedFileSet.EMPTY.with("a.zip", bytes("no archive")))
                .hasMessage("archive");
        assertThatThrownBy(() -> ImportedFileSet.EMPTY.with("a.exe", bytes(""))).hasMessage("type");
    }

    private static byte[] zip(Map<String, String> files) throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(archive)) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(bytes(file.getValue()));
            }
        }
        return archive.toByteArray();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}

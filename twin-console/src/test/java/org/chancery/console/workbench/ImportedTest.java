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
import org.chancery.console.workbench.ImportedFile.Remark;
import org.chancery.engine.Drafts;
import org.chancery.engine.ModelFiles;
import org.chancery.processes.Starter;
import org.junit.jupiter.api.Test;

class ImportedTest {

    private static final ModelFiles STALL = Starter.files("stall", "摊位许可", "amr");
    private static final String PROCESS = STALL.texts().get("stall.bpmn");

    @Test
    void whatWasExportedComesBackAsItWas() throws Exception {
        Imported back = Imported.NOTHING.with("stall.zip", EditionDownload.zip(STALL));

        assertThat(back.texts()).isEqualTo(STALL.texts());
        assertThat(back.files().values()).flatMap(ImportedFile::remarks).isEmpty();
        assertThat(back.service()).contains("stall");
    }

    @Test
    void otherEncodingsAreConvertedAndSaidSo() throws Exception {
        for (String encoding : new String[] {"GB18030", "UTF-16"}) {
            byte[] content = PROCESS.replace("UTF-8", encoding).getBytes(Charset.forName(encoding));

            assertThat(ImportedFile.of("a.bpmn", content).text()).isEqualTo(PROCESS);
            assertThat(ImportedFile.of("a.bpmn", content).remarks()).containsExactly(new Remark("converted", encoding));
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
        assertThat(file.remarks()).containsExactly(new Remark("mapped", theirs));
    }

    @Test
    void theServiceIsTheProcessThatIsAppliedFor() throws Exception {
        String called = PROCESS.replace("\"stall\"", "\"called\"").replace("camunda:formRef=", "camunda:other=");

        assertThat(Imported.NOTHING.with("a.bpmn", bytes(called)).service()).contains("called");
        assertThat(Imported.NOTHING
                        .with("a.bpmn", bytes(called))
                        .with("b.bpmn", bytes(PROCESS))
                        .service())
                .contains("stall");
        assertThat(Imported.NOTHING.with("a.bpmn", bytes("<no")).service()).isEmpty();
    }

    @Test
    void anArchiveLeadsNowhereElseAndDoesNotSwell() throws Exception {
        assertThat(Imported.NOTHING
                        .with("a.zip", zip(Map.of("../../x/a.form", "{}", "__MACOSX/._a.form", "", "read.me", "")))
                        .texts())
                .containsOnlyKeys("a.form");
        assertThatThrownBy(() -> Imported.NOTHING.with("a.zip", zip(Map.of("x/a.form", "", "y/a.form", ""))))
                .hasMessage("twice");
        assertThatThrownBy(() -> Imported.NOTHING.with("a.zip", zip(Map.of("bomb", "0".repeat(Drafts.MOST_BYTES + 1)))))
                .hasMessage("too-large");
        assertThatThrownBy(() -> Imported.NOTHING.with("a.zip", bytes("no archive")))
                .hasMessage("archive");
        assertThatThrownBy(() -> Imported.NOTHING.with("a.exe", bytes(""))).hasMessage("type");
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

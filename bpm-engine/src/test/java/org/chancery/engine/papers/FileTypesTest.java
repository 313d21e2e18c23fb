package org.chancery.engine.papers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.chancery.engine.Papers.Type;
import org.junit.jupiter.api.Test;

class FileTypesTest {

    @Test
    void anArchiveIsWhatItsDirectorySays() throws IOException {
        assertThat(FileTypes.of(zip("OFD.xml", "Doc_0/Document.xml"))).contains(Type.OFD);
        assertThat(FileTypes.of(zip("[Content_Types].xml", "word/document.xml")))
                .contains(Type.DOCX);
        assertThat(FileTypes.of(zip("xl/workbook.xml"))).contains(Type.XLSX);
        assertThat(FileTypes.of(zip("word/document.xml", "word/vbaProject.bin")))
                .isEmpty();
        assertThat(FileTypes.of(zip("setup.exe"))).isEmpty();
    }

    @Test
    void whatIsCutOffIsNothing() throws IOException {
        byte[] whole = zip("OFD.xml");
        for (int length = 0; length < whole.length; length++) {
            assertThat(FileTypes.of(Arrays.copyOf(whole, length))).isEmpty();
        }
    }

    @Test
    void picturesAreKnownByTheirFirstBytes() {
        assertThat(FileTypes.of(HexFormat.of().parseHex("89504e470d0a1a0a00"))).contains(Type.PNG);
        assertThat(FileTypes.of(HexFormat.of().parseHex("ffd8ffe0"))).contains(Type.JPEG);
        assertThat(FileTypes.of("<svg onload=''/>".getBytes(StandardCharsets.UTF_8)))
                .isEmpty();
    }

    @Test
    void aNameHidesNothingAndEndsAsItsContentSays() {
        assertThat(FileTypes.name("../../住所证明.JPEG", Type.JPEG)).isEqualTo("住所证明.jpg");
        assertThat(FileTypes.name("a\u202efdp.exe\r\n", Type.PDF)).isEqualTo("afdp.exe.pdf");
        assertThat(FileTypes.name("", Type.PNG)).isEqualTo("_.png");
        assertThat(FileTypes.name("𠀀".repeat(500), Type.PNG)).isEqualTo("𠀀".repeat(120) + ".png");
    }

    private static byte[] zip(String... names) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String name : names) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write('x');
            }
        }
        return bytes.toByteArray();
    }
}

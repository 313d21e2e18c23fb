package org.chancery.engine.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.chancery.engine.api.document.DocumentService.Type;
import org.junit.jupiter.api.Test;

class UploadTypeDetectorTest {

    @Test
    void archiveIsWhatItsDirectorySays() throws IOException {
        assertThat(UploadTypeDetector.detect(zip("OFD.xml", "Doc_0/Document.xml")))
                .contains(Type.OFD);
        assertThat(UploadTypeDetector.detect(zip("[Content_Types].xml", "word/document.xml")))
                .contains(Type.DOCX);
        assertThat(UploadTypeDetector.detect(zip("xl/workbook.xml"))).contains(Type.XLSX);
        assertThat(UploadTypeDetector.detect(zip("word/document.xml", "word/vbaProject.bin")))
                .isEmpty();
        assertThat(UploadTypeDetector.detect(zip("setup.exe"))).isEmpty();
    }

    @Test
    void truncatedFileHasNoType() throws IOException {
        byte[] whole = zip("OFD.xml");
        for (int length = 0; length < whole.length; length++) {
            assertThat(UploadTypeDetector.detect(Arrays.copyOf(whole, length))).isEmpty();
        }
    }

    @Test
    void picturesAreKnownByTheirFirstBytes() {
        assertThat(UploadTypeDetector.detect(HexFormat.of().parseHex("89504e470d0a1a0a00")))
                .contains(Type.PNG);
        assertThat(UploadTypeDetector.detect(HexFormat.of().parseHex("ffd8ffe0")))
                .contains(Type.JPEG);
        assertThat(UploadTypeDetector.detect("<svg onload=''/>".getBytes(StandardCharsets.UTF_8)))
                .isEmpty();
    }

    @Test
    void plainTextNeedsItsNameAndNoControlCharacters() {
        byte[] text = "借条\r\n\t5,000 元".getBytes(StandardCharsets.UTF_8);
        assertThat(UploadTypeDetector.detect("loan.TXT", text)).contains(Type.TXT);
        assertThat(UploadTypeDetector.detect("loan.html", text)).isEmpty();
        assertThat(UploadTypeDetector.detect("setup.txt", new byte[] {'M', 'Z', 0}))
                .isEmpty();
    }

    @Test
    void nameHidesNothingAndEndsAsItsContentSays() {
        assertThat(UploadTypeDetector.sanitizeName("../../住所证明.JPEG", Type.JPEG))
                .isEqualTo("住所证明.jpg");
        assertThat(UploadTypeDetector.sanitizeName("a\u202efdp.exe\r\n", Type.PDF))
                .isEqualTo("afdp.exe.pdf");
        assertThat(UploadTypeDetector.sanitizeName("", Type.PNG)).isEqualTo("_.png");
        assertThat(UploadTypeDetector.sanitizeName("𠀀".repeat(500), Type.PNG)).isEqualTo("𠀀".repeat(120) + ".png");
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

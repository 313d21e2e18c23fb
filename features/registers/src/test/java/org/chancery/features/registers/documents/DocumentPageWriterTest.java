package org.chancery.features.registers.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.chancery.console.documentation.SerialPdfTypesetter;
import org.chancery.console.shell.MessageBundles;
import org.chancery.features.registers.IssuedDocumentService.Field;
import org.chancery.features.registers.IssuedDocumentService.IssuedDocument;
import org.chancery.features.registers.IssuedDocumentService.Validity;
import org.chancery.features.registers.QrCodeScanner;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

@Requires(Tool.CHINESE_FONT)
class DocumentPageWriterTest {

    private static final String URL = "https://office.example/issued/q83vEjRWeJCrze8SNFZ4kA";

    @ConfigurationPropertiesScan(basePackageClasses = SerialPdfTypesetter.class)
    static class DefaultSettings {}

    @Test
    void longDocumentHasItsQrCodeOnTheFirstPage() throws Exception {
        List<Field> fields = Collections.nCopies(40, new Field("scope", "Scope", Optional.of("Software")));
        IssuedDocument document =
                new IssuedDocument("code", "licence", "id", "amr", LocalDate.of(2026, 11, 23), Validity.VALID, fields);
        MessageBundles messages = new MessageBundles(MessageBundles.installed());
        DocumentPageWriter writer = new DocumentPageWriter(
                new DocumentWording(document, Map.of(), messages, MessageBundles.CHINESE),
                new DocumentWording(document, Map.of(), messages, MessageBundles.ENGLISH));

        try (var context = new AnnotationConfigApplicationContext(DefaultSettings.class, SerialPdfTypesetter.class);
                PDDocument pdf = Loader.loadPDF(
                        context.getBean(SerialPdfTypesetter.class).render(writer.write(URL)))) {
            assertThat(pdf.getNumberOfPages()).isGreaterThan(1);
            assertThat(QrCodeScanner.scanFirstPage(pdf)).isEqualTo(URL);
        }
    }
}

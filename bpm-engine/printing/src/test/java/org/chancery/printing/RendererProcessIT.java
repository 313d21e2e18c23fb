package org.chancery.printing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.awt.Font;
import java.awt.font.FontRenderContext;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Typesets rare names, and pages that try to read files or to exhaust the node. */
@Tag(Suite.INTEROP)
class RendererProcessIT {

    private static final RendererProcess RENDERER = new RendererProcess(FontSet.BUNDLED, Duration.ofSeconds(20));

    @AfterAll
    static void stop() {
        RENDERER.close();
    }

    /** Skips the template's own checks, which are only the first defence. */
    private static PrintJob job(String html) {
        return new PrintJob("Test", html, "", "", false, false, "");
    }

    private static String text(PrintedDocument printed) throws IOException {
        try (PDDocument document = Loader.loadPDF(printed.pdf())) {
            PDFTextStripper reader = new PDFTextStripper();
            reader.setSortByPosition(true);
            return reader.getText(document).strip();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"𠮷田", "刘䶮", "李𫖯", "文一人", "ئالىمجان·مەمەت ئۆمەر"})
    @Requires({Tool.RARE_CHARACTER_FONT, Tool.UYGHUR_FONT, Tool.POPPLER})
    void nameIsExtractedAsItWasWritten(String name, @TempDir Path directory) throws IOException {
        FontSet fonts = new FontSet(List.of(Tool.RARE_CHARACTER_FONT.path(), Tool.UYGHUR_FONT.path()));
        PrintedDocument printed = new PdfRenderer(fonts).render(job(name));
        Path pdf = Files.write(directory.resolve("name.pdf"), printed.pdf());

        Process poppler = new ProcessBuilder(
                        Tool.POPPLER.path().resolveSibling("pdftotext").toString(), pdf.toString(), "-")
                .start();

        assertThat(new String(poppler.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains(name);
        assertThat(text(printed)).isEqualTo(name);
    }

    /** The font's presentation forms are the oracle: they are the joined letters, from left to right. */
    @Test
    @Requires(Tool.UYGHUR_FONT)
    void uyghurLettersTakeTheirJoinedForms() throws Exception {
        Font font = Font.createFont(Font.TRUETYPE_FONT, Tool.UYGHUR_FONT.path().toFile());
        Rectangle2D joined = font.deriveFont(ShapedWord.SIZE)
                .createGlyphVector(new FontRenderContext(null, true, true), "\uFEE2\uFBE9\uFEDF\uFE8E\uFE8B")
                .getOutline()
                .getBounds2D();

        Rectangle2D shaped = ShapedWord.of("ئالىم", 0, font).outline().getBounds2D();

        assertThat(shaped.getWidth()).isCloseTo(joined.getWidth(), withinPercentage(3));
        assertThat(shaped.getHeight()).isCloseTo(joined.getHeight(), withinPercentage(3));
    }

    @Test
    void nameWithoutAFontIsNeverPrinted() {
        assertThatThrownBy(() -> RENDERER.render(job("𠮷田"))).isInstanceOfSatisfying(PrintException.class, error -> {
            assertThat(error.reason()).isEqualTo(PrintException.Reason.MISSING_CHARACTERS);
            assertThat(error.detail()).isEqualTo("𠮷 (U+20BB7)");
        });
    }

    @Test
    void pageReadsNoFileAndNoUrl(@TempDir Path directory) throws IOException {
        URI styles = Files.writeString(directory.resolve("secret.css"), "p:after { content: 'SECRET' }")
                .toUri();
        try (ServerSocket server = new ServerSocket(0)) {
            String url = "http://localhost:" + server.getLocalPort() + "/a";
            PrintedDocument printed = RENDERER.render(job("""
                    <link rel="stylesheet" href="%1$s"><link rel="stylesheet" href="%2$s">
                    <style>@import url(%1$s); @font-face { font-family: font0; src: url(%2$s) } p { background: url(%2$s) }</style>
                    <p>page</p><img src="%2$s"><object data="%2$s"></object><a href="%1$s" download="a.css"></a>""".formatted(styles, url)));

            assertThat(text(printed)).isEqualTo("page");
            assertThat(new String(printed.pdf(), StandardCharsets.ISO_8859_1)).doesNotContain("EmbeddedFile");
            server.setSoTimeout(1);
            assertThatThrownBy(server::accept).isInstanceOf(SocketTimeoutException.class);
        }
    }

    static Stream<String> exhaustingPages() throws IOException {
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(12_000, 12_000, BufferedImage.TYPE_BYTE_BINARY), "png", png);
        return Stream.of(
                "<style>@page { size: 9mm 1px; margin: 0 }</style><p style='height: 50000000px'>a</p>",
                "<table><tr>" + "<td colspan=1000000 rowspan=1000000>a".repeat(200),
                "<style>@page { size: 900cm 900cm }</style>a",
                "<img style='width: 1cm' src='data:image/png;base64,"
                        + Base64.getEncoder().encodeToString(png.toByteArray()) + "'>");
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("exhaustingPages")
    void pageThatExhaustsTheRendererIsStoppedAndTheNextOnePrints(String html) throws IOException {
        assertThatThrownBy(() -> RENDERER.render(job(html))).isInstanceOf(PrintException.class);

        assertThat(text(RENDERER.render(job("下一页")))).isEqualTo("下一页");
    }
}

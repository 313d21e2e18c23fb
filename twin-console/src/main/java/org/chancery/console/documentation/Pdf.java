package org.chancery.console.documentation;

import com.openhtmltopdf.pdfboxout.PDFontSupplier;
import com.openhtmltopdf.pdfboxout.PdfRendererBuilder;
import com.openhtmltopdf.util.XRLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.apache.pdfbox.pdmodel.interactive.documentnavigation.outline.PDOutlineItem;
import org.jsoup.helper.W3CDom;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** Renders a manual as PDF: typesets the text, then inserts the diagram pages and adds the footers. */
final class Pdf {

    /** Replaces characters that no font contains. */
    static final char MISSING = '□';

    static {
        XRLog.setLoggingEnabled(false); // otherwise it logs every document to standard error
    }

    private Pdf() {}

    /**
     * @param fonts see {@link Typefaces}
     * @throws Unprintable if the manual contains Chinese and no font supports it
     */
    static byte[] of(Manual manual, List<Path> fonts) {
        try (Typefaces typefaces = new Typefaces(fonts)) {
            if (!typefaces.hasChinese() && hasChinese(manual)) {
                throw new Unprintable(Unprintable.Reason.NO_FONT);
            }
            try (PDDocument document = Loader.loadPDF(typeset(manual, typefaces))) {
                finish(document, manual, new PdfSheets(document, typefaces));
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                document.save(out);
                return out.toByteArray();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean hasChinese(Manual manual) {
        String drawn = manual.sheets.stream()
                .flatMap(sheet -> sheet.ink().stream())
                .map(ink -> ink instanceof Ink.Label label ? label.text() : "")
                .collect(Collectors.joining());
        return (manual.text.text() + drawn).codePoints().anyMatch(Character::isIdeographic);
    }

    private static byte[] typeset(Manual manual, Typefaces typefaces) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (PDDocument document = new PDDocument()) {
            PdfRendererBuilder builder = new PdfRendererBuilder();
            List<PDType0Font> fonts = typefaces.embedIn(document);
            builder.useFont(new PDFontSupplier(fonts.getFirst()), "Liberation Sans");
            fonts.stream().skip(1).forEach(font -> builder.useFont(new PDFontSupplier(font), "Noto Sans CJK SC"));
            builder.usePDDocument(document)
                    .useReplacementText(String.valueOf(MISSING))
                    .useUriResolver((base, uri) -> null) // never fetch external resources
                    .withW3cDocument(new W3CDom().fromJsoup(withBookmarks(manual.text)), "")
                    .toStream(out)
                    .run();
        }
        return out.toByteArray();
    }

    private static Document withBookmarks(Document text) {
        Document page = text.clone();
        Element bookmarks = page.head().appendElement("bookmarks");
        for (Element chapter : page.select("section")) {
            bookmarks
                    .appendElement("bookmark")
                    .attr("name", chapter.child(0).text())
                    .attr("href", "#" + chapter.id());
        }
        return page;
    }

    private static void finish(PDDocument document, Manual manual, PdfSheets pen) throws IOException {
        PDOutlineItem steps = document.getDocumentCatalog()
                .getDocumentOutline()
                .getFirstChild()
                .getNextSibling();
        PDPage following = steps.findDestinationPage(document);
        for (Sheet sheet : manual.sheets) {
            PDPage page = pen.page(sheet, following.getMediaBox());
            document.getPages().insertBefore(page, following);
            PDOutlineItem bookmark = new PDOutlineItem();
            bookmark.setTitle(sheet.title());
            bookmark.setDestination(page);
            steps.insertSiblingBefore(bookmark);
        }
        int number = 0;
        for (PDPage page : document.getPages()) {
            pen.foot(page, manual.foot, ++number + " / " + document.getNumberOfPages());
        }
        document.getDocumentCatalog().setLanguage(manual.words.locale().toLanguageTag());
    }
}

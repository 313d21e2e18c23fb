package org.chancery.console.documentation;

import com.openhtmltopdf.pdfboxout.PDFontSupplier;
import com.openhtmltopdf.pdfboxout.PdfRendererBuilder;
import com.openhtmltopdf.util.XRLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.apache.pdfbox.pdmodel.interactive.documentnavigation.outline.PDOutlineItem;
import org.chancery.printing.FontSet;
import org.jsoup.helper.W3CDom;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** Renders a manual as PDF: typesets the text, then inserts the diagram pages and adds the footers. */
final class ManualPdfRenderer {

    /** Replaces characters that no font contains. */
    static final char MISSING_GLYPH = '□';

    static {
        XRLog.setLoggingEnabled(false); // otherwise it logs every document to standard error
    }

    private ManualPdfRenderer() {}

    static byte[] render(ServiceManual manual, FontSet fonts) {
        try (PdfFontSet fontSet = new PdfFontSet(fonts)) {
            try (PDDocument document = Loader.loadPDF(typeset(withBookmarks(manual.document), fontSet))) {
                addDiagramsAndFooters(document, manual, new PdfPageWriter(document, fontSet));
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                document.save(out);
                return out.toByteArray();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] typeset(Document page, PdfFontSet fontSet) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (PDDocument document = new PDDocument()) {
            PdfRendererBuilder builder = new PdfRendererBuilder();
            List<PDType0Font> fonts = fontSet.embedIn(document);
            builder.useFont(new PDFontSupplier(fonts.getFirst()), "Liberation Sans");
            builder.useFont(new PDFontSupplier(fonts.get(1)), "Noto Sans CJK SC"); // the name that the styles use
            builder.usePDDocument(document)
                    .useReplacementText(String.valueOf(MISSING_GLYPH))
                    .useUriResolver((base, uri) -> null) // never fetch external resources
                    .withW3cDocument(new W3CDom().fromJsoup(page), "")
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

    private static void addDiagramsAndFooters(PDDocument document, ServiceManual manual, PdfPageWriter writer)
            throws IOException {
        PDOutlineItem steps = document.getDocumentCatalog()
                .getDocumentOutline()
                .getFirstChild()
                .getNextSibling();
        PDPage following = steps.findDestinationPage(document);
        for (DiagramPage diagramPage : manual.diagramPages) {
            PDPage page = writer.createPage(diagramPage, following.getMediaBox());
            document.getPages().insertBefore(page, following);
            PDOutlineItem bookmark = new PDOutlineItem();
            bookmark.setTitle(diagramPage.title());
            bookmark.setDestination(page);
            steps.insertSiblingBefore(bookmark);
        }
        int number = 0;
        for (PDPage page : document.getPages()) {
            writer.addFooter(page, manual.footer, ++number + " / " + document.getNumberOfPages());
        }
        document.getDocumentCatalog().setLanguage(manual.messages.locale().toLanguageTag());
    }
}

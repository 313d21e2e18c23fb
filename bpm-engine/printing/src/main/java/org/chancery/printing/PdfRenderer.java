package org.chancery.printing;

import com.openhtmltopdf.outputdevice.helper.ExternalResourceControlPriority;
import com.openhtmltopdf.pdfboxout.PDFontSupplier;
import com.openhtmltopdf.pdfboxout.PdfBoxRenderer;
import com.openhtmltopdf.pdfboxout.PdfRendererBuilder;
import com.openhtmltopdf.util.XRLog;
import java.awt.Font;
import java.awt.FontFormatException;
import java.awt.color.ColorSpace;
import java.awt.color.ICC_Profile;
import java.awt.geom.AffineTransform;
import java.awt.geom.PathIterator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdfwriter.compress.CompressParameters;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.PDResources;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.apache.pdfbox.pdmodel.graphics.image.PDImageXObject;
import org.apache.pdfbox.pdmodel.graphics.state.RenderingMode;
import org.apache.pdfbox.pdmodel.interactive.action.PDActionURI;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotation;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationLink;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.apache.pdfbox.util.Matrix;
import org.chancery.printing.PrintException.Reason;
import org.chancery.printing.PrintedDocument.Area;
import org.jsoup.helper.W3CDom;
import org.jsoup.nodes.Document;

/** Typesets a page as PDF/A-3b, inside a {@link RendererProcess}. Not thread-safe. */
final class PdfRenderer {

    private static final int MAX_PAGES = 20;
    private static final int MAX_BYTES = 900_000;
    private static final int MAX_OPERATOR_BYTES = 1_000_000;
    private static final int MAX_PIXELS = 8_000_000;
    private static final int MAX_DRAWN_IMAGES = 50;
    private static final int MAX_PREVIEWS = 3;
    private static final int PREVIEW_DPI = 96;
    /** The longer side of A2, in points. */
    private static final int MAX_PAGE_SIDE = 1685;

    private static final Comparator<PDAnnotation> READING_ORDER = Comparator.<PDAnnotation>comparingInt(
                    link -> -Math.round(link.getRectangle().getLowerLeftY()))
            .thenComparingDouble(link -> link.getRectangle().getLowerLeftX());

    private final FontSet fontSet;
    private final List<TrueTypeFont> fonts;
    private final Map<Integer, Font> shapingFonts = new HashMap<>();

    PdfRenderer(FontSet fontSet) throws IOException {
        XRLog.setLoggingEnabled(false);
        ImageIO.setUseCache(false);
        this.fontSet = fontSet;
        this.fonts = fontSet.open();
    }

    PrintedDocument render(PrintJob job) throws IOException {
        byte[] seal = job.sealName().isEmpty()
                ? new byte[0]
                : new SealPicture(fontSet, fonts).draw(job.sealName(), job.specimen() ? "示例印章" : "电子印章");
        PagePreparer preparer =
                new PagePreparer(fontSet, index -> shapingFonts.computeIfAbsent(index, this::loadForShaping));
        Document page = preparer.prepare(job, seal);
        try (PDDocument document = new PDDocument()) {
            List<PDType0Font> embedded = new ArrayList<>();
            for (TrueTypeFont font : fonts) {
                embedded.add(PDType0Font.load(document, font, true));
            }
            try (PdfBoxRenderer typesetter = configure(page, document, embedded).buildPdfRenderer()) {
                typesetter.layout();
                requireSmall(typesetter.getRootBox().getLayer().getPages().size() <= MAX_PAGES);
                typesetter.createPDFWithoutClosing();
                Area sealArea = replaceLinks(document, preparer, embedded);
                requireCheapToDraw(document);
                ByteArrayOutputStream pdf = new ByteArrayOutputStream();
                document.save(pdf, CompressParameters.NO_COMPRESSION);
                requireSmall(pdf.size() <= MAX_BYTES);
                return new PrintedDocument(
                        pdf.toByteArray(),
                        seal,
                        sealArea,
                        job.preview() ? drawPreviews(pdf.toByteArray()) : new byte[0][]);
            }
        }
    }

    private static PdfRendererBuilder configure(Document page, PDDocument document, List<PDType0Font> embedded) {
        PdfRendererBuilder builder = new PdfRendererBuilder();
        for (int i = 0; i < embedded.size(); i++) {
            builder.useFont(new PDFontSupplier(embedded.get(i)), "font" + i);
        }
        String families =
                IntStream.range(0, embedded.size()).mapToObj(i -> "font" + i).collect(Collectors.joining(","));
        // Nothing overrides an important inline style, so every character comes from an embedded font.
        page.body()
                .getAllElements()
                .forEach(element ->
                        element.attr("style", element.attr("style") + ";font-family:" + families + " !important"));
        builder.useFont(new PDFontSupplier(embedded.getFirst()), "serif"); // for the page's margins
        builder.usePDDocument(document)
                .usePdfAConformance(PdfRendererBuilder.PdfAConformance.PDFA_3_B)
                .usePdfVersion(1.7f)
                .useColorProfile(ICC_Profile.getInstance(ColorSpace.CS_sRGB).getData())
                .withProducer("Chancery")
                .useUriResolver(
                        (base, uri) -> uri.startsWith("data:image/") || uri.startsWith("chancery:") ? uri : null)
                .useExternalResourceAccessControl(
                        (uri, type) -> uri.startsWith("data:image/"),
                        ExternalResourceControlPriority.RUN_BEFORE_RESOLVING_URI)
                .withW3cDocument(new W3CDom().fromJsoup(page), "")
                .toStream(OutputStream.nullOutputStream());
        return builder;
    }

    /** Draws the shaped words, removes all links, and returns the seal's area. */
    private static Area replaceLinks(PDDocument document, PagePreparer preparer, List<PDType0Font> embedded)
            throws IOException {
        Area seal = new Area(0, 0, 0, 0, 0);
        for (int number = 0; number < document.getNumberOfPages(); number++) {
            PDPage page = document.getPage(number);
            for (PDAnnotation annotation :
                    page.getAnnotations().stream().sorted(READING_ORDER).toList()) {
                PDRectangle box = annotation.getRectangle();
                String link =
                        annotation instanceof PDAnnotationLink found && found.getAction() instanceof PDActionURI uri
                                ? uri.getURI()
                                : "";
                if (link.equals(PagePreparer.SEAL_LINK)) {
                    seal = new Area(number, box.getLowerLeftX(), box.getLowerLeftY(), box.getWidth(), box.getHeight());
                } else if (link.startsWith(PagePreparer.WORD_LINK)) {
                    ShapedWord word = preparer.word(link);
                    try (PDPageContentStream stream = new PDPageContentStream(
                            document, page, PDPageContentStream.AppendMode.APPEND, true, true)) {
                        draw(stream, word, box, embedded.get(word.font()));
                    }
                }
            }
            page.setAnnotations(new ArrayList<>());
        }
        return seal;
    }

    /** Draws the outline, and over it the characters as invisible text, for search and copying. */
    private static void draw(PDPageContentStream stream, ShapedWord word, PDRectangle box, PDType0Font font)
            throws IOException {
        double scale = box.getWidth() / word.width();
        float size = (float) (scale * ShapedWord.SIZE);
        float baseline = box.getLowerLeftY() + box.getHeight() / 2 - 0.43f * size; // that of the bundled font
        stream.saveGraphicsState();
        stream.setNonStrokingColor(0.07f, 0.07f, 0.07f);
        float[] at = new float[6];
        AffineTransform toPage = new AffineTransform(scale, 0, 0, -scale, box.getLowerLeftX(), baseline);
        for (PathIterator path = word.outline().getPathIterator(toPage, 0.005); !path.isDone(); path.next()) {
            switch (path.currentSegment(at)) {
                case PathIterator.SEG_MOVETO -> stream.moveTo(at[0], at[1]);
                case PathIterator.SEG_LINETO -> stream.lineTo(at[0], at[1]);
                default -> stream.closePath();
            }
        }
        stream.fill();
        String text = word.visualOrder().replaceAll("[\\p{Cf}\uFE00-\uFE0F]", "");
        stream.beginText();
        stream.setFont(font, size);
        stream.setRenderingMode(RenderingMode.NEITHER);
        stream.setHorizontalScaling(100 * box.getWidth() / Math.max(1, font.getStringWidth(text) * size / 1000));
        stream.setTextMatrix(Matrix.getTranslateInstance(box.getLowerLeftX(), baseline));
        stream.showText(text);
        stream.endText();
        stream.restoreGraphicsState();
    }

    private Font loadForShaping(int index) {
        try {
            return fontSet.openForShaping(index);
        } catch (IOException | FontFormatException e) {
            throw new PrintException(Reason.FAILED, "Java cannot load font " + index + "; install fontconfig");
        }
    }

    /** Others draw the result without this process's limits: the node to make OFD, and each reader's program. */
    private static void requireCheapToDraw(PDDocument document) throws IOException {
        StringBuilder operators = new StringBuilder();
        long pixels = 0;
        for (PDPage page : document.getPages()) {
            requireSmall(
                    Math.max(page.getMediaBox().getWidth(), page.getMediaBox().getHeight()) <= MAX_PAGE_SIDE);
            try (InputStream content = page.getContents()) {
                operators.append(new String(content.readNBytes(MAX_OPERATOR_BYTES + 1), StandardCharsets.ISO_8859_1));
            }
            PDResources resources = Objects.requireNonNullElseGet(page.getResources(), PDResources::new);
            for (COSName name : resources.getXObjectNames()) {
                pixels += resources.getXObject(name) instanceof PDImageXObject image
                        ? (long) image.getWidth() * image.getHeight()
                        : 0;
            }
            requireSmall(operators.length() <= MAX_OPERATOR_BYTES && pixels <= MAX_PIXELS);
        }
        requireSmall(operators.toString().split(" Do\n").length <= MAX_DRAWN_IMAGES);
    }

    private static byte[][] drawPreviews(byte[] pdf) throws IOException {
        try (PDDocument document = Loader.loadPDF(pdf)) {
            byte[][] pictures = new byte[Math.min(MAX_PREVIEWS, document.getNumberOfPages())][];
            for (int page = 0; page < pictures.length; page++) {
                ByteArrayOutputStream png = new ByteArrayOutputStream();
                ImageIO.write(new PDFRenderer(document).renderImageWithDPI(page, PREVIEW_DPI), "png", png);
                pictures[page] = png.toByteArray();
            }
            return pictures;
        }
    }

    private static void requireSmall(boolean isSmall) {
        if (!isSmall) {
            throw new PrintException(Reason.TOO_LARGE, "");
        }
    }
}

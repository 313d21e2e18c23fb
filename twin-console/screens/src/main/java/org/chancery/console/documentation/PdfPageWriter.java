package org.chancery.console.documentation;

import java.awt.Shape;
import java.awt.geom.AffineTransform;
import java.awt.geom.PathIterator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.PDPageContentStream.AppendMode;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.apache.pdfbox.util.Matrix;
import org.chancery.console.documentation.GraphicPrimitive.Fill;
import org.chancery.console.documentation.GraphicPrimitive.Label;
import org.chancery.console.documentation.GraphicPrimitive.Line;

/** Draws the parts of a PDF that are not typeset: diagram pages and footers. Units are points. */
final class PdfPageWriter {

    private static final float MARGIN = 40;
    private static final float BOTTOM = 52;
    private static final float FOOTER_FONT_SIZE = 7.5f;

    /** Consecutive characters in the same font. */
    private record TextRun(PDType0Font font, StringBuilder text) {}

    private final PDDocument document;
    private final PdfFontSet fontSet;
    private final List<PDType0Font> fonts;

    PdfPageWriter(PDDocument document, PdfFontSet fontSet) throws IOException {
        this.document = document;
        this.fontSet = fontSet;
        this.fonts = fontSet.embedIn(document);
    }

    PDPage createPage(DiagramPage diagram, PDRectangle size) throws IOException {
        PDPage page = new PDPage(size);
        double scale = DiagramPage.WIDTH / diagram.viewport().getWidth();
        AffineTransform toPage = new AffineTransform(scale, 0, 0, -scale, MARGIN, BOTTOM + DiagramPage.HEIGHT);
        toPage.translate(-diagram.viewport().getX(), -diagram.viewport().getY());
        try (PDPageContentStream stream = new PDPageContentStream(document, page)) {
            drawText(
                    stream,
                    diagram.title(),
                    13,
                    0,
                    AffineTransform.getTranslateInstance(MARGIN, BOTTOM + DiagramPage.HEIGHT + 12));
            stream.addRect(MARGIN, BOTTOM, (float) DiagramPage.WIDTH, (float) DiagramPage.HEIGHT);
            stream.clip();
            stream.transform(new Matrix(toPage));
            stream.setLineJoinStyle(1);
            for (GraphicPrimitive primitive : diagram.primitives()) {
                switch (primitive) {
                    case Line line -> draw(stream, line);
                    case Label label -> {
                        AffineTransform at = new AffineTransform(1, 0, 0, -1, label.x(), label.y());
                        at.quadrantRotate(label.vertical() ? 1 : 0);
                        drawText(stream, label.text(), (float) label.size(), 0.5, at);
                    }
                }
            }
        }
        return page;
    }

    void addFooter(PDPage page, List<String> lines, String number) throws IOException {
        try (PDPageContentStream stream = new PDPageContentStream(document, page, AppendMode.APPEND, true, true)) {
            for (int i = 0; i < lines.size(); i++) {
                drawText(
                        stream,
                        lines.get(i),
                        FOOTER_FONT_SIZE,
                        0,
                        AffineTransform.getTranslateInstance(MARGIN, 34 - 10.0 * i));
            }
            drawText(
                    stream,
                    number,
                    FOOTER_FONT_SIZE,
                    1,
                    AffineTransform.getTranslateInstance(MARGIN + DiagramPage.WIDTH, 24));
        }
    }

    private static void draw(PDPageContentStream stream, Line line) throws IOException {
        stream.setLineWidth((float) line.width());
        stream.setLineDashPattern(line.dashed() ? new float[] {6, 4} : new float[0], 0);
        stream.setNonStrokingColor(line.fill() == Fill.WHITE ? 1f : 0f);
        appendPath(stream, line.shape());
        if (line.fill() == Fill.NONE) {
            stream.stroke();
        } else {
            stream.fillAndStroke();
        }
    }

    private static void appendPath(PDPageContentStream stream, Shape shape) throws IOException {
        float[] at = new float[6];
        for (PathIterator path = shape.getPathIterator(null); !path.isDone(); path.next()) {
            switch (path.currentSegment(at)) {
                case PathIterator.SEG_MOVETO -> stream.moveTo(at[0], at[1]);
                case PathIterator.SEG_CUBICTO -> stream.curveTo(at[0], at[1], at[2], at[3], at[4], at[5]);
                case PathIterator.SEG_CLOSE -> stream.closePath();
                default -> stream.lineTo(at[0], at[1]);
            }
        }
    }

    /** @param alignment the fraction of the text that lies before the origin: 0, 0.5 or 1 */
    private void drawText(PDPageContentStream stream, String text, float size, double alignment, AffineTransform origin)
            throws IOException {
        List<TextRun> runs = splitByFont(text);
        double width = 0;
        for (TextRun run : runs) {
            width += run.font().getStringWidth(run.text().toString()) * size / 1000;
        }
        origin.translate(-alignment * width, 0);
        stream.setNonStrokingColor(0f);
        stream.beginText();
        stream.setTextMatrix(new Matrix(origin));
        for (TextRun run : runs) {
            stream.setFont(run.font(), size);
            stream.showText(run.text().toString());
        }
        stream.endText();
    }

    private List<TextRun> splitByFont(String text) throws IOException {
        List<TextRun> runs = new ArrayList<>();
        for (int character : text.codePoints().toArray()) {
            int fontIndex = fontSet.indexOfFont(character);
            PDType0Font font = fonts.get(Math.max(0, fontIndex));
            if (runs.isEmpty() || runs.getLast().font() != font) {
                runs.add(new TextRun(font, new StringBuilder()));
            }
            runs.getLast().text().appendCodePoint(fontIndex < 0 ? ManualPdfRenderer.MISSING_GLYPH : character);
        }
        return runs;
    }
}

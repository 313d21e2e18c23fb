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
import org.chancery.console.documentation.Ink.Fill;
import org.chancery.console.documentation.Ink.Label;
import org.chancery.console.documentation.Ink.Line;

/** Draws the parts of a PDF that are not typeset: diagram pages and footers. Units are points. */
final class PdfSheets {

    private static final float MARGIN = 40;
    private static final float BOTTOM = 52;
    private static final float FOOT = 7.5f;

    /** Consecutive characters in the same font. */
    private record Run(PDType0Font font, StringBuilder text) {}

    private final PDDocument document;
    private final Typefaces typefaces;
    private final List<PDType0Font> fonts;

    PdfSheets(PDDocument document, Typefaces typefaces) throws IOException {
        this.document = document;
        this.typefaces = typefaces;
        this.fonts = typefaces.embedIn(document);
    }

    PDPage page(Sheet sheet, PDRectangle size) throws IOException {
        PDPage page = new PDPage(size);
        double scale = Sheet.WIDTH / sheet.view().getWidth();
        AffineTransform onPaper = new AffineTransform(scale, 0, 0, -scale, MARGIN, BOTTOM + Sheet.HEIGHT);
        onPaper.translate(-sheet.view().getX(), -sheet.view().getY());
        try (PDPageContentStream pen = new PDPageContentStream(document, page)) {
            write(pen, sheet.title(), 13, 0, AffineTransform.getTranslateInstance(MARGIN, BOTTOM + Sheet.HEIGHT + 12));
            pen.addRect(MARGIN, BOTTOM, (float) Sheet.WIDTH, (float) Sheet.HEIGHT);
            pen.clip();
            pen.transform(new Matrix(onPaper));
            pen.setLineJoinStyle(1);
            for (Ink ink : sheet.ink()) {
                switch (ink) {
                    case Line line -> draw(pen, line);
                    case Label label -> {
                        AffineTransform at = new AffineTransform(1, 0, 0, -1, label.x(), label.y());
                        at.quadrantRotate(label.upwards() ? 1 : 0);
                        write(pen, label.text(), (float) label.size(), 0.5, at);
                    }
                }
            }
        }
        return page;
    }

    void foot(PDPage page, List<String> lines, String number) throws IOException {
        try (PDPageContentStream pen = new PDPageContentStream(document, page, AppendMode.APPEND, true, true)) {
            for (int i = 0; i < lines.size(); i++) {
                write(pen, lines.get(i), FOOT, 0, AffineTransform.getTranslateInstance(MARGIN, 34 - 10.0 * i));
            }
            write(pen, number, FOOT, 1, AffineTransform.getTranslateInstance(MARGIN + Sheet.WIDTH, 24));
        }
    }

    private static void draw(PDPageContentStream pen, Line line) throws IOException {
        pen.setLineWidth((float) line.width());
        pen.setLineDashPattern(line.dashed() ? new float[] {6, 4} : new float[0], 0);
        pen.setNonStrokingColor(line.fill() == Fill.WHITE ? 1f : 0f);
        trace(pen, line.shape());
        if (line.fill() == Fill.NONE) {
            pen.stroke();
        } else {
            pen.fillAndStroke();
        }
    }

    private static void trace(PDPageContentStream pen, Shape shape) throws IOException {
        float[] at = new float[6];
        for (PathIterator path = shape.getPathIterator(null); !path.isDone(); path.next()) {
            switch (path.currentSegment(at)) {
                case PathIterator.SEG_MOVETO -> pen.moveTo(at[0], at[1]);
                case PathIterator.SEG_CUBICTO -> pen.curveTo(at[0], at[1], at[2], at[3], at[4], at[5]);
                case PathIterator.SEG_CLOSE -> pen.closePath();
                default -> pen.lineTo(at[0], at[1]);
            }
        }
    }

    /** @param before the fraction of the text that lies before the origin: 0, 0.5 or 1 */
    private void write(PDPageContentStream pen, String text, float size, double before, AffineTransform origin)
            throws IOException {
        List<Run> runs = runs(text);
        double width = 0;
        for (Run run : runs) {
            width += run.font().getStringWidth(run.text().toString()) * size / 1000;
        }
        origin.translate(-before * width, 0);
        pen.setNonStrokingColor(0f);
        pen.beginText();
        pen.setTextMatrix(new Matrix(origin));
        for (Run run : runs) {
            pen.setFont(run.font(), size);
            pen.showText(run.text().toString());
        }
        pen.endText();
    }

    private List<Run> runs(String text) throws IOException {
        List<Run> runs = new ArrayList<>();
        for (int character : text.codePoints().toArray()) {
            int having = typefaces.having(character);
            PDType0Font font = fonts.get(Math.max(0, having));
            if (runs.isEmpty() || runs.getLast().font() != font) {
                runs.add(new Run(font, new StringBuilder()));
            }
            runs.getLast().text().appendCodePoint(having < 0 ? Pdf.MISSING : character);
        }
        return runs;
    }
}

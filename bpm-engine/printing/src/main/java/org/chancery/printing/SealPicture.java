package org.chancery.printing;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.Shape;
import java.awt.geom.AffineTransform;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Path2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import javax.imageio.ImageIO;
import org.apache.fontbox.ttf.TrueTypeFont;

/** Draws a round red seal with a name around a star. It uses the glyphs' outlines, and so needs no system font. */
record SealPicture(FontSet fontSet, List<TrueTypeFont> fonts) {

    private static final int PIXELS = 400;
    private static final Color RED = new Color(0xD7, 0x19, 0x20);
    private static final double MAX_ARC = Math.toRadians(265);
    private static final double LETTER_ARC = Math.toRadians(27);
    private static final double BASELINE_RADIUS = 158;

    /** @param caption the line below the star */
    byte[] draw(String name, String caption) throws IOException {
        BufferedImage picture = new BufferedImage(PIXELS, PIXELS, BufferedImage.TYPE_INT_ARGB);
        Graphics2D canvas = picture.createGraphics();
        canvas.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        canvas.setColor(RED);
        canvas.translate(PIXELS / 2, PIXELS / 2);
        canvas.scale(PIXELS / 500.0, PIXELS / 500.0); // the lengths below are for a diameter of 500
        canvas.setStroke(new BasicStroke(12));
        canvas.draw(new Ellipse2D.Double(-240, -240, 480, 480));
        canvas.fill(star(72));
        canvas.setStroke(new BasicStroke(1.5f));
        int[] letters = name.codePoints().toArray();
        double step = Math.min(LETTER_ARC, MAX_ARC / letters.length);
        for (int i = 0; i < letters.length; i++) {
            AffineTransform place = AffineTransform.getRotateInstance(step * (i - (letters.length - 1) / 2.0));
            place.translate(0, -BASELINE_RADIUS);
            drawLetter(canvas, letters[i], place, Math.min(56, step * BASELINE_RADIUS), 72);
        }
        int[] line = caption.codePoints().toArray();
        for (int i = 0; i < line.length; i++) {
            drawLetter(
                    canvas,
                    line[i],
                    AffineTransform.getTranslateInstance(44 * (i - (line.length - 1) / 2.0), 165),
                    42,
                    50);
        }
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.setUseCache(false);
        ImageIO.write(picture, "png", png);
        return png.toByteArray();
    }

    /** Centres the letter on the origin of {@code place}, which is on its baseline. */
    private void drawLetter(Graphics2D canvas, int letter, AffineTransform place, double width, double height)
            throws IOException {
        TrueTypeFont font = fonts.get(Math.max(0, fontSet.findFont(Character.toString(letter))));
        int glyph = font.getUnicodeCmapLookup().getGlyphId(letter);
        place.scale(width / font.getUnitsPerEm(), -height / font.getUnitsPerEm());
        place.translate(-font.getAdvanceWidth(glyph) / 2.0, 0);
        Shape outline =
                place.createTransformedShape(font.getGlyph().getGlyph(glyph).getPath());
        canvas.fill(outline);
        canvas.draw(outline);
    }

    private static Path2D star(double radius) {
        Path2D star = new Path2D.Double();
        star.moveTo(0, -radius);
        for (int point = 1; point < 5; point++) {
            double angle = point * 4 * Math.PI / 5;
            star.lineTo(radius * Math.sin(angle), -radius * Math.cos(angle));
        }
        return star;
    }
}

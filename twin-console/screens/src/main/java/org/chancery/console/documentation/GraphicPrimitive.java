package org.chancery.console.documentation;

import java.awt.Shape;
import java.awt.geom.Rectangle2D;

/**
 * A drawing primitive in diagram units, with y pointing down. Rendered by {@link DiagramSvgWriter} and
 * {@link PdfPageWriter}.
 */
sealed interface GraphicPrimitive {

    Rectangle2D bounds();

    enum Fill {
        NONE,
        WHITE,
        BLACK
    }

    record Line(Shape shape, double width, boolean dashed, Fill fill) implements GraphicPrimitive {

        Line(Shape shape, double width, Fill fill) {
            this(shape, width, false, fill);
        }

        @Override
        public Rectangle2D bounds() {
            Rectangle2D box = shape.getBounds2D();
            return new Rectangle2D.Double(box.getX() - 2, box.getY() - 2, box.getWidth() + 4, box.getHeight() + 4);
        }
    }

    /**
     * One line of text; x and y are the centre of its baseline.
     *
     * @param vertical whether it reads from bottom to top, like lane names
     */
    record Label(String text, double x, double y, double size, boolean vertical) implements GraphicPrimitive {

        /** Estimates the width, since the font is unknown: a Chinese character is square, and a letter half as wide. */
        static double width(String text, double size) {
            return size
                    * text.codePoints().mapToDouble(c -> c >= 0x2E80 ? 1 : 0.53).sum();
        }

        @Override
        public Rectangle2D bounds() {
            double length = width(text, size) + size;
            return vertical
                    ? new Rectangle2D.Double(x - size, y - length / 2, 1.3 * size, length)
                    : new Rectangle2D.Double(x - length / 2, y - size, length, 1.3 * size);
        }
    }
}

package org.chancery.console.documentation;

import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;

/**
 * One page of a diagram.
 *
 * @param view the visible area of the drawing, with the aspect ratio of the printable area
 */
record Sheet(String title, Rectangle2D view, List<Ink> ink) {

    /** The printable area of an A4 landscape page, in points. */
    static final double WIDTH = 762;

    static final double HEIGHT = 480;

    /** The scale, in points per diagram unit, at which labels are 6.5 points high. */
    private static final double LEGIBLE = 6.5 / Lettering.SIZE;

    /** Wider than a task, so that each task appears in full on some page. */
    private static final double OVERLAP = 110;

    private static final int MOST_PARTS = 36;

    /** Returns an overview page and, if its labels would be illegible, the non-empty detail pages row by row. */
    static List<Sheet> of(String name, List<Ink> ink, Words words) {
        if (ink.isEmpty()) {
            return List.of();
        }
        Rectangle2D all = ink.getFirst().bounds();
        ink.forEach(one -> all.add(one.bounds()));
        double whole = Math.min(0.9, Math.min(WIDTH / all.getWidth(), HEIGHT / all.getHeight()));
        List<Sheet> sheets = new ArrayList<>();
        sheets.add(new Sheet(words.say("diagram.whole", name), view(all.getX(), all.getY(), whole), ink));
        double scale = LEGIBLE;
        while ((long) count(all.getWidth(), WIDTH / scale) * count(all.getHeight(), HEIGHT / scale) > MOST_PARTS) {
            scale *= 0.9;
        }
        if (whole < scale) {
            sheets.addAll(parts(name, ink, all, scale, words));
        }
        return sheets;
    }

    private static List<Sheet> parts(String name, List<Ink> ink, Rectangle2D all, double scale, Words words) {
        int rows = count(all.getHeight(), HEIGHT / scale);
        int columns = count(all.getWidth(), WIDTH / scale);
        List<Sheet> parts = new ArrayList<>();
        for (int row = 0; row < rows; row++) {
            for (int column = 0; column < columns; column++) {
                Rectangle2D view = view(
                        all.getX() + column * (all.getWidth() - WIDTH / scale) / Math.max(1, columns - 1),
                        all.getY() + row * (all.getHeight() - HEIGHT / scale) / Math.max(1, rows - 1),
                        scale);
                List<Ink> seen = ink.stream()
                        .filter(one -> one.bounds().intersects(view))
                        .toList();
                if (seen.stream().anyMatch(Ink.Label.class::isInstance)) {
                    parts.add(
                            new Sheet(words.say("diagram.part", name, row + 1, rows, column + 1, columns), view, seen));
                }
            }
        }
        return parts;
    }

    private static int count(double length, double onOnePage) {
        return Math.max(1, (int) Math.ceil((length - OVERLAP) / (onOnePage - OVERLAP)));
    }

    private static Rectangle2D view(double x, double y, double scale) {
        return new Rectangle2D.Double(x, y, WIDTH / scale, HEIGHT / scale);
    }
}

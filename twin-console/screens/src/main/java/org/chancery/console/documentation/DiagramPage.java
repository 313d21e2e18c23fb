package org.chancery.console.documentation;

import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;

/**
 * One page of a diagram.
 *
 * @param viewport the visible area of the drawing, with the aspect ratio of the printable area
 */
record DiagramPage(String title, Rectangle2D viewport, List<GraphicPrimitive> primitives) {

    /** The printable area of an A4 landscape page, in points. */
    static final double WIDTH = 762;

    static final double HEIGHT = 480;

    /** The scale, in points per diagram unit, at which labels are 6.5 points high. */
    private static final double MIN_LEGIBLE_SCALE = 6.5 / DiagramLabelLayout.FONT_SIZE;

    /** Wider than a task, so that each task appears in full on some page. */
    private static final double OVERLAP = 110;

    private static final int MAX_DETAIL_PAGES = 36;

    /** Returns an overview page and, if its labels would be illegible, the non-empty detail pages row by row. */
    static List<DiagramPage> paginate(String name, List<GraphicPrimitive> primitives, ManualMessages messages) {
        if (primitives.isEmpty()) {
            return List.of();
        }
        Rectangle2D bounds = primitives.getFirst().bounds();
        primitives.forEach(one -> bounds.add(one.bounds()));
        double overviewScale = Math.min(0.9, Math.min(WIDTH / bounds.getWidth(), HEIGHT / bounds.getHeight()));
        List<DiagramPage> pages = new ArrayList<>();
        pages.add(new DiagramPage(
                messages.message("diagram.whole", name),
                viewport(bounds.getX(), bounds.getY(), overviewScale),
                primitives));
        double scale = MIN_LEGIBLE_SCALE;
        while ((long) pageCount(bounds.getWidth(), WIDTH / scale) * pageCount(bounds.getHeight(), HEIGHT / scale)
                > MAX_DETAIL_PAGES) {
            scale *= 0.9;
        }
        if (overviewScale < scale) {
            pages.addAll(detailPages(name, primitives, bounds, scale, messages));
        }
        return pages;
    }

    private static List<DiagramPage> detailPages(
            String name, List<GraphicPrimitive> primitives, Rectangle2D bounds, double scale, ManualMessages messages) {
        int rows = pageCount(bounds.getHeight(), HEIGHT / scale);
        int columns = pageCount(bounds.getWidth(), WIDTH / scale);
        List<DiagramPage> parts = new ArrayList<>();
        for (int row = 0; row < rows; row++) {
            for (int column = 0; column < columns; column++) {
                Rectangle2D viewport = viewport(
                        bounds.getX() + column * (bounds.getWidth() - WIDTH / scale) / Math.max(1, columns - 1),
                        bounds.getY() + row * (bounds.getHeight() - HEIGHT / scale) / Math.max(1, rows - 1),
                        scale);
                List<GraphicPrimitive> visible = primitives.stream()
                        .filter(one -> one.bounds().intersects(viewport))
                        .toList();
                if (visible.stream().anyMatch(GraphicPrimitive.Label.class::isInstance)) {
                    parts.add(new DiagramPage(
                            messages.message("diagram.part", name, row + 1, rows, column + 1, columns),
                            viewport,
                            visible));
                }
            }
        }
        return parts;
    }

    private static int pageCount(double length, double pageLength) {
        return Math.max(1, (int) Math.ceil((length - OVERLAP) / (pageLength - OVERLAP)));
    }

    private static Rectangle2D viewport(double x, double y, double scale) {
        return new Rectangle2D.Double(x, y, WIDTH / scale, HEIGHT / scale);
    }
}

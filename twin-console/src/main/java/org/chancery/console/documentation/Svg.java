package org.chancery.console.documentation;

import java.awt.Shape;
import java.awt.geom.PathIterator;
import java.awt.geom.Rectangle2D;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.chancery.console.documentation.Ink.Label;
import org.chancery.console.documentation.Ink.Line;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;

/** Writes a diagram page as inline SVG. */
final class Svg {

    private Svg() {}

    static void draw(Sheet sheet, Element parent) {
        Rectangle2D view = sheet.view();
        Element svg = add(parent, "svg").attr("role", "img").attr("aria-label", sheet.title());
        // Element.attr would convert the name to lower case
        svg.attributes().put("viewBox", numbers(view.getX(), view.getY(), view.getWidth(), view.getHeight()));
        for (Ink ink : sheet.ink()) {
            switch (ink) {
                case Line line ->
                    add(svg, "path")
                            .attr("d", path(line.shape()))
                            .attr("stroke-width", numbers(line.width()))
                            .attr("stroke-dasharray", line.dashed() ? "6 4" : "none")
                            .attr("fill", line.fill().name().toLowerCase(Locale.ROOT));
                case Label label ->
                    add(svg, "text")
                            .attr("font-size", numbers(label.size()))
                            .attr(
                                    "transform",
                                    "translate(" + numbers(label.x(), label.y()) + ")"
                                            + (label.upwards() ? " rotate(-90)" : ""))
                            .text(label.text());
            }
        }
    }

    private static Element add(Element parent, String tag) {
        return parent.appendElement(tag, Parser.NamespaceSvg);
    }

    private static String path(Shape shape) {
        StringBuilder path = new StringBuilder();
        double[] at = new double[6];
        for (PathIterator pen = shape.getPathIterator(null); !pen.isDone(); pen.next()) {
            path.append(
                    switch (pen.currentSegment(at)) {
                        case PathIterator.SEG_MOVETO -> "M" + numbers(at[0], at[1]);
                        case PathIterator.SEG_CUBICTO -> "C" + numbers(at);
                        case PathIterator.SEG_CLOSE -> "Z";
                        default -> "L" + numbers(at[0], at[1]);
                    });
        }
        return path.toString();
    }

    private static String numbers(double... numbers) {
        return DoubleStream.of(numbers)
                .mapToObj(number -> String.valueOf(Math.round(number * 10) / 10.0))
                .collect(Collectors.joining(" "));
    }
}

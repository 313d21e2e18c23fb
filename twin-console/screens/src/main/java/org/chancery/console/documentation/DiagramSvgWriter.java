package org.chancery.console.documentation;

import java.awt.Shape;
import java.awt.geom.PathIterator;
import java.awt.geom.Rectangle2D;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.chancery.console.documentation.GraphicPrimitive.Label;
import org.chancery.console.documentation.GraphicPrimitive.Line;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;

/** Writes a diagram page as inline SVG. */
final class DiagramSvgWriter {

    private DiagramSvgWriter() {}

    static void draw(DiagramPage page, Element parent) {
        Rectangle2D viewport = page.viewport();
        Element svg = add(parent, "svg").attr("role", "img").attr("aria-label", page.title());
        // Element.attr would convert the name to lower case
        svg.attributes()
                .put("viewBox", format(viewport.getX(), viewport.getY(), viewport.getWidth(), viewport.getHeight()));
        for (GraphicPrimitive primitive : page.primitives()) {
            switch (primitive) {
                case Line line ->
                    add(svg, "path")
                            .attr("d", path(line.shape()))
                            .attr("stroke-width", format(line.width()))
                            .attr("stroke-dasharray", line.dashed() ? "6 4" : "none")
                            .attr("fill", line.fill().name().toLowerCase(Locale.ROOT));
                case Label label ->
                    add(svg, "text")
                            .attr("font-size", format(label.size()))
                            .attr(
                                    "transform",
                                    "translate(" + format(label.x(), label.y()) + ")"
                                            + (label.vertical() ? " rotate(-90)" : ""))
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
        for (PathIterator segments = shape.getPathIterator(null); !segments.isDone(); segments.next()) {
            path.append(
                    switch (segments.currentSegment(at)) {
                        case PathIterator.SEG_MOVETO -> "M" + format(at[0], at[1]);
                        case PathIterator.SEG_CUBICTO -> "C" + format(at);
                        case PathIterator.SEG_CLOSE -> "Z";
                        default -> "L" + format(at[0], at[1]);
                    });
        }
        return path.toString();
    }

    private static String format(double... numbers) {
        return DoubleStream.of(numbers)
                .mapToObj(number -> String.valueOf(Math.round(number * 10) / 10.0))
                .collect(Collectors.joining(" "));
    }
}

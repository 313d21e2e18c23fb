package org.chancery.console.documentation;

import java.awt.Shape;
import java.awt.geom.AffineTransform;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Path2D;
import java.util.Map;
import java.util.Optional;

/** The symbols inside BPMN events, gateways and tasks, each 20 units wide and centred on the origin. */
final class BpmnSymbols {

    private static final Shape ENVELOPE =
            join(polyline(-9, -6, 9, -6, 9, 6, -9, 6, -9, -6), polyline(-9, -6, 0, 1, 9, -6));
    private static final Shape PLUS = join(polyline(-10, 0, 10, 0), polyline(0, -10, 0, 10));
    private static final Shape CROSS = join(polyline(-7, -7, 7, 7), polyline(7, -7, -7, 7));
    private static final Shape REWIND = polyline(0, 0, 0, -6, -8, 0, 0, 6, 0, 0, 8, -6, 8, 6, 0, 0);

    /** Keyed by the name of the element or of its event definition. */
    private static final Map<String, Shape> ALL = Map.ofEntries(
            Map.entry("exclusiveGateway", CROSS),
            Map.entry("parallelGateway", PLUS),
            Map.entry("inclusiveGateway", circle(0, 11)),
            Map.entry("complexGateway", join(PLUS, CROSS)),
            Map.entry("eventBasedGateway", join(circle(0, 12), polyline(0, -7, 7, -2, 4, 6, -4, 6, -7, -2, 0, -7))),
            Map.entry("messageEventDefinition", ENVELOPE),
            Map.entry("timerEventDefinition", join(circle(0, 10), polyline(2, -7, 0, 0, 5, 1))),
            Map.entry("terminateEventDefinition", circle(0, 10)),
            Map.entry("errorEventDefinition", polyline(-8, 8, -3, -8, 3, 2, 8, -8, 3, 8, -3, -2, -8, 8)),
            Map.entry("signalEventDefinition", polyline(0, -9, 8, 6, -8, 6, 0, -9)),
            Map.entry("escalationEventDefinition", polyline(0, -9, 7, 8, 0, 1, -7, 8, 0, -9)),
            Map.entry("cancelEventDefinition", CROSS),
            Map.entry("compensateEventDefinition", REWIND),
            Map.entry("linkEventDefinition", polyline(-7, -3, 2, -3, 2, -7, 9, 0, 2, 7, 2, 3, -7, 3, -7, -3)),
            Map.entry(
                    "conditionalEventDefinition",
                    join(
                            polyline(-6, -8, 6, -8, 6, 8, -6, 8, -6, -8),
                            polyline(-4, -4, 4, -4),
                            polyline(-4, 0, 4, 0),
                            polyline(-4, 4, 4, 4))),
            Map.entry("userTask", join(circle(-4, 4), polyline(-8, 9, -7, 3, -3, 1, 3, 1, 7, 3, 8, 9, -8, 9))),
            Map.entry("serviceTask", join(circle(0, 6), PLUS, CROSS)),
            Map.entry("sendTask", ENVELOPE),
            Map.entry("receiveTask", ENVELOPE),
            Map.entry(
                    "businessRuleTask",
                    join(
                            polyline(-9, -7, 9, -7, 9, 7, -9, 7, -9, -7),
                            polyline(-9, -2, 9, -2),
                            polyline(-4, -2, -4, 7))),
            Map.entry("folded", join(polyline(-10, -10, 10, -10, 10, 10, -10, 10, -10, -10), PLUS)),
            Map.entry(
                    "multiInstanceLoopCharacteristics",
                    join(polyline(-6, -9, -6, 9), polyline(0, -9, 0, 9), polyline(6, -9, 6, 9))));

    private BpmnSymbols() {}

    static Optional<Shape> find(String name, double x, double y, double scale) {
        return Optional.ofNullable(ALL.get(name))
                .map(new AffineTransform(scale, 0, 0, scale, x, y)::createTransformedShape);
    }

    /** @param points alternating x and y coordinates */
    static Path2D polyline(double... points) {
        Path2D path = new Path2D.Double();
        path.moveTo(points[0], points[1]);
        for (int i = 2; i < points.length; i += 2) {
            path.lineTo(points[i], points[i + 1]);
        }
        return path;
    }

    private static Shape circle(double y, double radius) {
        return new Ellipse2D.Double(-radius, y - radius, 2 * radius, 2 * radius);
    }

    private static Shape join(Shape... shapes) {
        Path2D all = new Path2D.Double();
        for (Shape shape : shapes) {
            all.append(shape, false);
        }
        return all;
    }
}

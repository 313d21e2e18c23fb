package org.chancery.console.documentation;

import java.awt.geom.AffineTransform;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Rectangle2D;
import java.awt.geom.RoundRectangle2D;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.DoubleStream;
import org.chancery.console.documentation.Ink.Fill;
import org.chancery.console.documentation.Ink.Label;
import org.chancery.console.documentation.Ink.Line;

/** Renders one plane of a model's layout (BPMN 2.0 §12) in black and white, with step numbers. */
final class Drawing {

    /** Minimum label width, since models size labels for one language only. */
    private static final double LABEL_WIDTH = 84;

    private final Model model;
    private final Words words;
    private final List<Ink> lines = new ArrayList<>();
    private final List<Ink> labels = new ArrayList<>();

    private Drawing(Model model, Words words) {
        this.model = model;
        this.words = words;
    }

    /** Returns the primitives in painting order: larger shapes, smaller shapes, flows, labels. */
    static List<Ink> of(Model model, Part plane, Words words) {
        Drawing drawing = new Drawing(model, words);
        record Placed(Part shape, Rectangle2D box) {}
        Set<String> drawn = new HashSet<>();
        plane.children("BPMNShape")
                .filter(shape -> drawn.add(shape.get("bpmnElement")))
                .flatMap(shape -> box(shape).map(box -> new Placed(shape, box)).stream())
                .sorted(Comparator.comparingDouble(
                        one -> -one.box().getWidth() * one.box().getHeight()))
                .forEach(one -> model.find(one.shape().get("bpmnElement"))
                        .ifPresent(element -> drawing.shape(element, one.shape(), one.box())));
        plane.children("BPMNEdge")
                .filter(edge -> drawn.add(edge.get("bpmnElement")))
                .forEach(edge -> model.find(edge.get("bpmnElement")).ifPresent(flow -> drawing.edge(flow, edge)));
        drawing.lines.addAll(drawing.labels);
        return drawing.lines;
    }

    private void shape(Part element, Part shape, Rectangle2D box) {
        String kind = element.kind();
        if (kind.equals("participant") || kind.equals("lane")) {
            band(element, box, !shape.get("isHorizontal").equals("false"));
        } else if (kind.endsWith("Event")) {
            event(element, box);
            beside(element, shape, box.getCenterX(), box.getMaxY() + 4);
        } else if (kind.endsWith("Gateway")) {
            gateway(kind, box);
            beside(element, shape, box.getCenterX(), box.getMaxY() + 4);
        } else if (model.number(element).isPresent()) {
            activity(element, box, shape.get("isExpanded").equals("true"));
        } else {
            artifact(element, shape, box);
        }
        model.number(element)
                .ifPresent(number -> labels.add(new Label(
                        number.toString(), box.getX() - 5, box.getY() + (box.getHeight() > 60 ? -2 : 5), 11, false)));
    }

    private void band(Part band, Rectangle2D box, boolean horizontal) {
        lines.add(new Line(box, 0.8, Fill.NONE));
        if (!horizontal) {
            labels.addAll(Lettering.around(words.label(band), box.getCenterX(), box.getY() + 15, box.getWidth()));
            return;
        }
        double x = box.getX() + 15;
        for (String line : Lettering.lines(words.label(band), box.getHeight() - 6)) {
            labels.add(new Label(line, x, box.getCenterY(), Lettering.SIZE, true));
            x += Lettering.LEADING;
        }
    }

    private void event(Part event, Rectangle2D box) {
        boolean end = event.kind().equals("endEvent");
        boolean dashed = event.get("cancelActivity").equals("false")
                || event.get("isInterrupting").equals("false");
        lines.add(new Line(circle(box, 0), end ? 4 : 1.4, dashed, Fill.WHITE));
        if (!end && !event.kind().equals("startEvent")) {
            lines.add(new Line(circle(box, 3), 1.2, dashed, Fill.NONE));
        }
        event.trigger()
                .ifPresent(trigger -> sign(
                        trigger.kind(),
                        box.getCenterX(),
                        box.getCenterY(),
                        1,
                        trigger.kind().startsWith("terminate") ? Fill.BLACK : Fill.NONE));
    }

    private void gateway(String kind, Rectangle2D box) {
        double x = box.getCenterX();
        double y = box.getCenterY();
        lines.add(new Line(
                Symbols.line(x, box.getY(), box.getMaxX(), y, x, box.getMaxY(), box.getX(), y, x, box.getY()),
                1.6,
                Fill.WHITE));
        Symbols.at(kind, x, y, 1)
                .ifPresent(sign -> lines.add(new Line(sign, kind.startsWith("event") ? 1.2 : 3, Fill.NONE)));
    }

    private void activity(Part activity, Rectangle2D box, boolean expanded) {
        boolean call = activity.kind().equals("callActivity");
        lines.add(new Line(
                new RoundRectangle2D.Double(box.getX(), box.getY(), box.getWidth(), box.getHeight(), 18, 18),
                call ? 4 : 1.6,
                activity.get("triggeredByEvent").equals("true"),
                Fill.WHITE));
        sign(activity.kind(), box.getX() + 13, box.getY() + 12, 0.7, Fill.NONE);
        if (!expanded && (call || activity.kind().equals("subProcess"))) {
            sign("folded", box.getCenterX(), box.getMaxY() - 8, 0.6, Fill.NONE);
        }
        activity.child("multiInstanceLoopCharacteristics")
                .ifPresent(loop -> sign(loop.kind(), box.getCenterX() - 16, box.getMaxY() - 8, 0.6, Fill.NONE));
        double margin = model.eventsOn(activity).isEmpty() ? 8 : 32;
        double y = expanded ? box.getY() + 13 : box.getCenterY() + 4;
        labels.addAll(Lettering.around(words.label(activity), box.getCenterX(), y, box.getWidth() - margin));
    }

    /** Draws annotations, groups and data objects. */
    private void artifact(Part element, Part shape, Rectangle2D box) {
        lines.add(new Line(box, 0.8, !element.kind().startsWith("data"), Fill.NONE));
        element.child("text")
                .ifPresent(note -> labels.addAll(
                        Lettering.around(note.text(), box.getCenterX(), box.getCenterY(), box.getWidth())));
        beside(element, shape, box.getCenterX(), box.getMaxY() + 4);
    }

    private void edge(Part flow, Part edge) {
        double[] points = edge.children("waypoint")
                .flatMapToDouble(point -> DoubleStream.of(point.number("x"), point.number("y")))
                .toArray();
        int n = points.length;
        if (n < 4) {
            return;
        }
        boolean sequence = flow.kind().equals("sequenceFlow");
        lines.add(new Line(Symbols.line(points), 1.2, !sequence, Fill.NONE));
        if (!flow.kind().equals("association")) {
            AffineTransform tip = AffineTransform.getTranslateInstance(points[n - 2], points[n - 1]);
            tip.rotate(points[n - 2] - points[n - 4], points[n - 1] - points[n - 3]);
            lines.add(new Line(
                    tip.createTransformedShape(Symbols.line(-1, 0, -10, -4, -10, 4, -1, 0)),
                    1,
                    sequence ? Fill.BLACK : Fill.WHITE));
        }
        beside(flow, edge, (points[0] + points[2]) / 2, (points[1] + points[3]) / 2 - 16);
    }

    /** Draws the label at its layout position, or at the given point if it has none. */
    private void beside(Part element, Part layout, double x, double top) {
        Optional<Rectangle2D> box = layout.child("BPMNLabel").flatMap(Drawing::box);
        double width = Math.max(LABEL_WIDTH, box.map(Rectangle2D::getWidth).orElse(0.0));
        List<String> name = Lettering.lines(words.label(element), width);
        // a label above or to the right of a shape grows away from it
        double longest = name.stream()
                .mapToDouble(line -> Label.width(line, Lettering.SIZE))
                .max()
                .orElse(0);
        double middle = box.map(own -> own.getX() > x && layout.kind().equals("BPMNShape")
                        ? Math.max(own.getCenterX(), own.getX() + longest / 2)
                        : own.getCenterX())
                .orElse(x);
        double y = box.map(own -> own.getMaxY() < top - 20 && layout.kind().equals("BPMNShape")
                        ? own.getMaxY() - name.size() * Lettering.LEADING
                        : own.getY())
                .orElse(top);
        labels.addAll(Lettering.below(name, middle, y));
    }

    private void sign(String name, double x, double y, double scale, Fill fill) {
        Symbols.at(name, x, y, scale).ifPresent(sign -> lines.add(new Line(sign, 1.1, fill)));
    }

    private static Ellipse2D circle(Rectangle2D box, double inset) {
        return new Ellipse2D.Double(
                box.getX() + inset, box.getY() + inset, box.getWidth() - 2 * inset, box.getHeight() - 2 * inset);
    }

    private static Optional<Rectangle2D> box(Part layout) {
        return layout.child("Bounds")
                .map(at -> new Rectangle2D.Double(
                        at.number("x"), at.number("y"), at.number("width"), at.number("height")));
    }
}

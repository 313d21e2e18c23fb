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
import org.chancery.console.documentation.GraphicPrimitive.Fill;
import org.chancery.console.documentation.GraphicPrimitive.Label;
import org.chancery.console.documentation.GraphicPrimitive.Line;

/** Renders one plane of a model's layout (BPMN 2.0 §12) in black and white, with step numbers. */
final class BpmnDiagramRenderer {

    /** Minimum label width, since models size labels for one language only. */
    private static final double LABEL_WIDTH = 84;

    private final NumberedBpmnModel model;
    private final ManualMessages messages;
    private final List<GraphicPrimitive> lines = new ArrayList<>();
    private final List<GraphicPrimitive> labels = new ArrayList<>();

    private BpmnDiagramRenderer(NumberedBpmnModel model, ManualMessages messages) {
        this.model = model;
        this.messages = messages;
    }

    /** Returns the primitives in painting order: larger shapes, smaller shapes, flows, labels. */
    static List<GraphicPrimitive> render(NumberedBpmnModel model, LenientBpmnElement plane, ManualMessages messages) {
        BpmnDiagramRenderer renderer = new BpmnDiagramRenderer(model, messages);
        record BoundedShape(LenientBpmnElement shape, Rectangle2D box) {}
        Set<String> drawn = new HashSet<>();
        plane.children("BPMNShape")
                .filter(shape -> drawn.add(shape.attribute("bpmnElement")))
                .flatMap(shape -> bounds(shape).map(box -> new BoundedShape(shape, box)).stream())
                .sorted(Comparator.comparingDouble(
                        one -> -one.box().getWidth() * one.box().getHeight()))
                .forEach(one -> model.find(one.shape().attribute("bpmnElement"))
                        .ifPresent(element -> renderer.drawShape(element, one.shape(), one.box())));
        plane.children("BPMNEdge")
                .filter(edge -> drawn.add(edge.attribute("bpmnElement")))
                .forEach(edge ->
                        model.find(edge.attribute("bpmnElement")).ifPresent(flow -> renderer.drawEdge(flow, edge)));
        renderer.lines.addAll(renderer.labels);
        return renderer.lines;
    }

    private void drawShape(LenientBpmnElement element, LenientBpmnElement shape, Rectangle2D box) {
        String kind = element.kind();
        if (kind.equals("participant") || kind.equals("lane")) {
            drawLane(element, box, !shape.attribute("isHorizontal").equals("false"));
        } else if (kind.endsWith("Event")) {
            drawEvent(element, box);
            drawExternalLabel(element, shape, box.getCenterX(), box.getMaxY() + 4);
        } else if (kind.endsWith("Gateway")) {
            drawGateway(kind, box);
            drawExternalLabel(element, shape, box.getCenterX(), box.getMaxY() + 4);
        } else if (model.number(element).isPresent()) {
            drawActivity(element, box, shape.attribute("isExpanded").equals("true"));
        } else {
            drawArtifact(element, shape, box);
        }
        model.number(element)
                .ifPresent(number -> labels.add(new Label(
                        number.toString(), box.getX() - 5, box.getY() + (box.getHeight() > 60 ? -2 : 5), 11, false)));
    }

    private void drawLane(LenientBpmnElement lane, Rectangle2D box, boolean horizontal) {
        lines.add(new Line(box, 0.8, Fill.NONE));
        if (!horizontal) {
            labels.addAll(DiagramLabelLayout.centred(
                    messages.label(lane), box.getCenterX(), box.getY() + 15, box.getWidth()));
            return;
        }
        double x = box.getX() + 15;
        for (String line : DiagramLabelLayout.wrap(messages.label(lane), box.getHeight() - 6)) {
            labels.add(new Label(line, x, box.getCenterY(), DiagramLabelLayout.FONT_SIZE, true));
            x += DiagramLabelLayout.LINE_HEIGHT;
        }
    }

    private void drawEvent(LenientBpmnElement event, Rectangle2D box) {
        boolean end = event.kind().equals("endEvent");
        boolean dashed = event.attribute("cancelActivity").equals("false")
                || event.attribute("isInterrupting").equals("false");
        lines.add(new Line(circle(box, 0), end ? 4 : 1.4, dashed, Fill.WHITE));
        if (!end && !event.kind().equals("startEvent")) {
            lines.add(new Line(circle(box, 3), 1.2, dashed, Fill.NONE));
        }
        event.eventDefinition()
                .ifPresent(trigger -> drawSymbol(
                        trigger.kind(),
                        box.getCenterX(),
                        box.getCenterY(),
                        1,
                        trigger.kind().startsWith("terminate") ? Fill.BLACK : Fill.NONE));
    }

    private void drawGateway(String kind, Rectangle2D box) {
        double x = box.getCenterX();
        double y = box.getCenterY();
        lines.add(new Line(
                BpmnSymbols.polyline(x, box.getY(), box.getMaxX(), y, x, box.getMaxY(), box.getX(), y, x, box.getY()),
                1.6,
                Fill.WHITE));
        BpmnSymbols.find(kind, x, y, 1)
                .ifPresent(symbol -> lines.add(new Line(symbol, kind.startsWith("event") ? 1.2 : 3, Fill.NONE)));
    }

    private void drawActivity(LenientBpmnElement activity, Rectangle2D box, boolean expanded) {
        boolean call = activity.kind().equals("callActivity");
        lines.add(new Line(
                new RoundRectangle2D.Double(box.getX(), box.getY(), box.getWidth(), box.getHeight(), 18, 18),
                call ? 4 : 1.6,
                activity.attribute("triggeredByEvent").equals("true"),
                Fill.WHITE));
        drawSymbol(activity.kind(), box.getX() + 13, box.getY() + 12, 0.7, Fill.NONE);
        if (!expanded && (call || activity.kind().equals("subProcess"))) {
            drawSymbol("folded", box.getCenterX(), box.getMaxY() - 8, 0.6, Fill.NONE);
        }
        activity.child("multiInstanceLoopCharacteristics")
                .ifPresent(loop -> drawSymbol(loop.kind(), box.getCenterX() - 16, box.getMaxY() - 8, 0.6, Fill.NONE));
        double margin = model.boundaryEvents(activity).isEmpty() ? 8 : 32;
        double y = expanded ? box.getY() + 13 : box.getCenterY() + 4;
        labels.addAll(
                DiagramLabelLayout.centred(messages.label(activity), box.getCenterX(), y, box.getWidth() - margin));
    }

    /** Draws annotations, groups and data objects. */
    private void drawArtifact(LenientBpmnElement element, LenientBpmnElement shape, Rectangle2D box) {
        lines.add(new Line(box, 0.8, !element.kind().startsWith("data"), Fill.NONE));
        element.child("text")
                .ifPresent(note -> labels.addAll(
                        DiagramLabelLayout.centred(note.text(), box.getCenterX(), box.getCenterY(), box.getWidth())));
        drawExternalLabel(element, shape, box.getCenterX(), box.getMaxY() + 4);
    }

    private void drawEdge(LenientBpmnElement flow, LenientBpmnElement edge) {
        double[] points = edge.children("waypoint")
                .flatMapToDouble(point -> DoubleStream.of(point.coordinate("x"), point.coordinate("y")))
                .toArray();
        int n = points.length;
        if (n < 4) {
            return;
        }
        boolean sequence = flow.kind().equals("sequenceFlow");
        lines.add(new Line(BpmnSymbols.polyline(points), 1.2, !sequence, Fill.NONE));
        if (!flow.kind().equals("association")) {
            AffineTransform tip = AffineTransform.getTranslateInstance(points[n - 2], points[n - 1]);
            tip.rotate(points[n - 2] - points[n - 4], points[n - 1] - points[n - 3]);
            lines.add(new Line(
                    tip.createTransformedShape(BpmnSymbols.polyline(-1, 0, -10, -4, -10, 4, -1, 0)),
                    1,
                    sequence ? Fill.BLACK : Fill.WHITE));
        }
        drawExternalLabel(flow, edge, (points[0] + points[2]) / 2, (points[1] + points[3]) / 2 - 16);
    }

    /** Draws the label at its layout position, or at the given point if it has none. */
    private void drawExternalLabel(LenientBpmnElement element, LenientBpmnElement layout, double x, double top) {
        Optional<Rectangle2D> box = layout.child("BPMNLabel").flatMap(BpmnDiagramRenderer::bounds);
        double width = Math.max(LABEL_WIDTH, box.map(Rectangle2D::getWidth).orElse(0.0));
        List<String> name = DiagramLabelLayout.wrap(messages.label(element), width);
        // a label above or to the right of a shape grows away from it
        double longest = name.stream()
                .mapToDouble(line -> Label.width(line, DiagramLabelLayout.FONT_SIZE))
                .max()
                .orElse(0);
        double middle = box.map(bounds -> bounds.getX() > x && layout.kind().equals("BPMNShape")
                        ? Math.max(bounds.getCenterX(), bounds.getX() + longest / 2)
                        : bounds.getCenterX())
                .orElse(x);
        double y = box.map(
                        bounds -> bounds.getMaxY() < top - 20 && layout.kind().equals("BPMNShape")
                                ? bounds.getMaxY() - name.size() * DiagramLabelLayout.LINE_HEIGHT
                                : bounds.getY())
                .orElse(top);
        labels.addAll(DiagramLabelLayout.below(name, middle, y));
    }

    private void drawSymbol(String name, double x, double y, double scale, Fill fill) {
        BpmnSymbols.find(name, x, y, scale).ifPresent(symbol -> lines.add(new Line(symbol, 1.1, fill)));
    }

    private static Ellipse2D circle(Rectangle2D box, double inset) {
        return new Ellipse2D.Double(
                box.getX() + inset, box.getY() + inset, box.getWidth() - 2 * inset, box.getHeight() - 2 * inset);
    }

    private static Optional<Rectangle2D> bounds(LenientBpmnElement layout) {
        return layout.child("Bounds")
                .map(at -> new Rectangle2D.Double(
                        at.coordinate("x"), at.coordinate("y"), at.coordinate("width"), at.coordinate("height")));
    }
}

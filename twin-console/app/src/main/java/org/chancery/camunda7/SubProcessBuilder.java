package org.chancery.camunda7;

import static org.chancery.camunda7.ModelDocument.addParameter;
import static org.chancery.camunda7.ModelDocument.append;
import static org.chancery.camunda7.ModelDocument.appendIn;
import static org.chancery.camunda7.ModelDocument.qualify;
import static org.chancery.camunda7.ModelDocument.remove;
import static org.chancery.camunda7.ModelDocument.setExtension;

import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;

/**
 * Replaces an activity with a collapsed subprocess. The subprocess takes over the activity's id, so flows, boundary
 * events and the layout stay as they are. Its content is drawn on a grid in a diagram of its own.
 */
final class SubProcessBuilder {

    private static final String BPMN_DI = "http://www.omg.org/spec/BPMN/20100524/DI";
    private static final String DC = "http://www.omg.org/spec/DD/20100524/DC";
    private static final String DI = "http://www.omg.org/spec/DD/20100524/DI";
    private static final Set<String> OUTER_PARTS = Set.of(
            "incoming",
            "outgoing",
            "property",
            "dataInputAssociation",
            "dataOutputAssociation",
            "multiInstanceLoopCharacteristics");

    /** A node with its centre and half its size. */
    private record Shape(Element element, int x, int y, int dx, int dy) {}

    private final Element activity;
    private final Element subProcess;
    private final Element plane;
    private final String id;
    private int flows;

    SubProcessBuilder(Element activity) {
        this.activity = activity;
        id = activity.getAttribute("id");
        Element parent = (Element) activity.getParentNode();
        subProcess = append(parent, "subProcess", "id", id, "name", activity.getAttribute("name"));
        parent.replaceChild(subProcess, activity);
        Stream.of("default", "isForCompensation")
                .filter(activity::hasAttribute)
                .forEach(name ->
                        subProcess.setAttributeNode(activity.removeAttributeNode(activity.getAttributeNode(name))));
        BpmnDom.children(activity)
                .filter(part -> OUTER_PARTS.contains(part.getLocalName()))
                .toList()
                .forEach(subProcess::appendChild);
        Element root = parent.getOwnerDocument().getDocumentElement();
        boolean drawn = root.getElementsByTagNameNS(BPMN_DI, "BPMNDiagram").getLength() > 0;
        Element diagram = appendIn(BPMN_DI, root, "bpmndi:BPMNDiagram", "id", id + "_diagram");
        plane = append(diagram, "BPMNPlane", "id", id + "_plane", "bpmnElement", id);
        if (!drawn || BpmnDom.is(activity, "subProcess")) { // the content of a subprocess already has its place
            remove(diagram);
        }
    }

    /** Repeats the activity while the FEEL condition holds, in which {@code loopCounter} is the number of runs. */
    void buildLoop(String condition, boolean testBefore) {
        addParameter(subProcess, "inputParameter", "loopCounter", "0");
        Shape start = add("startEvent", "start", 0, testBefore ? 1 : 0);
        Shape body = copyActivity("body", 1, 0);
        Shape test = add("exclusiveGateway", "test", 2, 1);
        addParameter(body.element(), "outputParameter", "loopCounter", "loopCounter + 1");
        connect(start, testBefore ? test : body);
        connect(body, test);
        setCondition(connect(test, body), condition);
        test.element()
                .setAttribute(
                        "default", connect(test, add("endEvent", "end", 3, 1)).getAttribute("id"));
    }

    /** Offers the task to each group whose FEEL condition holds. The first completion cancels the other tasks. */
    void buildOffer(Map<String, String> conditionByGroup) {
        Shape split = add("inclusiveGateway", "split", 1, 0);
        Shape end = add("endEvent", "end", 3, 0);
        append(end.element(), "terminateEventDefinition");
        connect(add("startEvent", "start", 0, 0), split);
        int row = 0;
        for (Map.Entry<String, String> group : conditionByGroup.entrySet()) {
            Shape task = copyActivity(group.getKey(), 2, row++);
            setExtension(task.element(), "candidateGroups", group.getKey());
            BpmnDom.walk(task.element())
                    .skip(1)
                    .filter(part -> BpmnDom.MODEL.equals(part.getNamespaceURI()))
                    .forEach(part -> part.removeAttribute("id"));
            setCondition(connect(split, task), group.getValue());
            connect(task, end);
        }
    }

    private Shape copyActivity(String suffix, int column, int row) {
        return place((Element) subProcess.appendChild(activity.cloneNode(true)), suffix, column, row, 50, 40);
    }

    private Shape add(String kind, String suffix, int column, int row) {
        int radius = kind.endsWith("Event") ? 18 : 25;
        return place(append(subProcess, kind), suffix, column, row, radius, radius);
    }

    private Shape place(Element node, String suffix, int column, int row, int dx, int dy) {
        node.setAttributeNS(null, "id", id + "_" + suffix);
        Shape shape = new Shape(node, 200 + 160 * column, 120 + 120 * row, dx, dy);
        appendIn(
                DC,
                draw("BPMNShape", node),
                "dc:Bounds",
                "x",
                "" + (shape.x - dx),
                "y",
                "" + (shape.y - dy),
                "width",
                "" + 2 * dx,
                "height",
                "" + 2 * dy);
        return shape;
    }

    private Element connect(Shape from, Shape to) {
        Element flow = append(subProcess, "sequenceFlow", "id", id + "_flow" + ++flows);
        flow.setAttributeNS(null, "sourceRef", from.element.getAttribute("id"));
        flow.setAttributeNS(null, "targetRef", to.element.getAttribute("id"));
        int[] points = {from.x + from.dx, from.y, to.x - to.dx, to.y};
        if (from.y < to.y) {
            points = new int[] {from.x, from.y + from.dy, from.x, to.y, to.x - to.dx, to.y};
        } else if (from.x > to.x) {
            points = new int[] {from.x, from.y - from.dy, from.x, to.y, to.x + to.dx, to.y};
        } else if (from.y > to.y) {
            points = new int[] {from.x + from.dx, from.y, to.x, from.y, to.x, to.y + to.dy};
        }
        Element edge = draw("BPMNEdge", flow);
        for (int i = 0; i < points.length; i += 2) {
            appendIn(DI, edge, "di:waypoint", "x", "" + points[i], "y", "" + points[i + 1]);
        }
        return flow;
    }

    private Element draw(String kind, Element element) {
        return append(plane, kind, "id", element.getAttribute("id") + "_di", "bpmnElement", element.getAttribute("id"));
    }

    private static void setCondition(Element flow, String feel) {
        Element condition = append(flow, "conditionExpression", "language", "feel");
        condition.setAttributeNS(
                XMLConstants.W3C_XML_SCHEMA_INSTANCE_NS_URI, "xsi:type", qualify(flow, "tFormalExpression"));
        condition.setTextContent(feel);
    }
}

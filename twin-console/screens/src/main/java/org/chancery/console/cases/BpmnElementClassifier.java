package org.chancery.console.cases;

import java.io.StringReader;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Classifies process elements for describing a case. Users want to know who acts next and what was done, so running
 * timers and joining gateways are not shown as steps.
 *
 * @param kinds maps element ids to BPMN 2.0 names such as {@code userTask}, with {@code innerEvent} for the start and
 *     end events of subprocesses
 * @param passiveEvents ids of timer and conditional events, which fire only if nothing else happens first
 */
record BpmnElementClassifier(Map<String, String> kinds, Set<String> passiveEvents) {

    private static final Set<String> EVENTS = Set.of("intermediateCatchEvent", "boundaryEvent", "startEvent");
    private static final Set<String> PASSIVE_DEFINITIONS = Set.of("timerEventDefinition", "conditionalEventDefinition");
    private static final Set<String> INNER = Set.of("startEvent", "endEvent");
    private static final Set<String> TASKS = Set.of("serviceTask", "sendTask", "scriptTask", "receiveTask", "userTask");
    private static final Set<String> VISIBLE_EVENTS =
            Set.of("startEvent", "endEvent", "boundaryEvent", "intermediateCatchEvent");

    /** @return the classified elements; none if the XML is malformed */
    static BpmnElementClassifier parse(String bpmn) {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        Map<String, String> kinds = new HashMap<>();
        Set<String> passiveEvents = new HashSet<>();
        try {
            XMLStreamReader xml = factory.createXMLStreamReader(new StringReader(bpmn));
            String event = "";
            int depth = 0;
            while (xml.hasNext()) {
                int type = xml.next();
                if (type == XMLStreamConstants.END_ELEMENT) {
                    depth -= xml.getLocalName().equals("subProcess") ? 1 : 0;
                    event = EVENTS.contains(xml.getLocalName()) ? "" : event;
                } else if (type == XMLStreamConstants.START_ELEMENT) {
                    String kind = xml.getLocalName();
                    String id = String.valueOf(xml.getAttributeValue("", "id"));
                    kinds.put(id, depth > 0 && INNER.contains(kind) ? "innerEvent" : kind);
                    depth += kind.equals("subProcess") ? 1 : 0;
                    event = EVENTS.contains(kind) ? id : event;
                    if (PASSIVE_DEFINITIONS.contains(kind) && !event.isEmpty()) {
                        passiveEvents.add(event);
                    }
                }
            }
            return new BpmnElementClassifier(Map.copyOf(kinds), Set.copyOf(passiveEvents));
        } catch (XMLStreamException e) {
            return new BpmnElementClassifier(Map.of(), Set.of());
        }
    }

    /** Returns whether a token at this element is only waiting for a timer, a condition or other branches. */
    boolean isPassive(String id) {
        return passiveEvents.contains(id) || kinds.getOrDefault(id, "").endsWith("Gateway");
    }

    /** Returns whether the element's end is shown: a completed task, or an event that occurred. */
    boolean isEndVisible(String id) {
        String kind = kinds.getOrDefault(id, "");
        return TASKS.contains(kind) || VISIBLE_EVENTS.contains(kind);
    }

    /** Returns whether the element's start is shown, because a user now has to act. */
    boolean isStartVisible(String id) {
        return kinds.getOrDefault(id, "").equals("userTask");
    }

    /** Returns whether the element's cancellation is shown. A cancelled timer never fired, so it is omitted. */
    boolean isCancellationVisible(String id) {
        return TASKS.contains(kinds.getOrDefault(id, ""));
    }
}

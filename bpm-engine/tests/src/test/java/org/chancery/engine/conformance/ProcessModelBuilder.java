package org.chancery.engine.conformance;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Builds a test process model from shorthand text. Each line is one element: kind, id, then flags and
 * {@code name=value} pairs (an underscore in a value means a space). {@code a -> b : condition} is a flow and
 * {@code a => b} a default flow. Braces enclose the contents of a subprocess.
 */
final class ProcessModelBuilder {

    private static final String HEAD = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" \
            xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" \
            xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t">
            <message id="m" name="m"/><message id="m2" name="m2"/><signal id="sig" name="sig"/>
            <error id="err" name="err" errorCode="err"/><escalation id="esc" name="esc" escalationCode="esc"/>
            """;

    private final StringBuilder xml = new StringBuilder();
    private final Map<String, String> defaults = new LinkedHashMap<>();
    private final Deque<String> open = new ArrayDeque<>();

    private ProcessModelBuilder() {}

    /**
     * @param key the process key
     * @param facts comma-separated names of the public facts
     */
    static String of(String key, String facts, String text) {
        ProcessModelBuilder sketch = new ProcessModelBuilder();
        text.lines().map(String::strip).filter(line -> !line.isEmpty()).forEach(line -> {
            if (line.contains("=>")) {
                String[] ends = line.split("=>");
                sketch.defaults.put(ends[0].strip(), ends[1].strip());
            }
        });
        text.lines().map(String::strip).filter(line -> !line.isEmpty()).forEach(sketch::parseLine);
        return HEAD + "<process id='" + key + "' isExecutable='true' camunda:historyTimeToLive='P1D'>"
                + "<extensionElements><camunda:properties><camunda:property name='publicFacts' value='" + facts
                + "'/></camunda:properties></extensionElements>" + sketch.xml + "</process></definitions>";
    }

    private void parseLine(String line) {
        if (line.equals("}")) {
            xml.append("</").append(open.pop()).append('>');
        } else if (line.contains("->") || line.contains("=>")) {
            appendFlow(line);
        } else {
            appendElement(line.split("\\s+"));
        }
    }

    private void appendFlow(String line) {
        String[] parts = line.split(" : ", 2);
        String[] ends = parts[0].split("[-=]>");
        String from = ends[0].strip();
        String to = ends[1].strip();
        xml.append("<sequenceFlow id='" + id(from, to) + "' sourceRef='" + from + "' targetRef='" + to + "'>");
        if (parts.length == 2) {
            xml.append("<conditionExpression xsi:type='tFormalExpression' language='feel'>" + escape(parts[1])
                    + "</conditionExpression>");
        }
        xml.append("</sequenceFlow>");
    }

    static String id(String from, String to) {
        return from + "-" + to;
    }

    private void appendElement(String[] words) {
        Map<String, String> with = new LinkedHashMap<>();
        for (int i = 2; i < words.length; i++) {
            String[] pair = words[i].split("=", 2);
            with.put(pair[0], pair.length == 2 ? pair[1].replace('_', ' ') : "true");
        }
        String tag = switch (words[0]) {
            case "start" -> "startEvent";
            case "end" -> "endEvent";
            case "user" -> "userTask";
            case "task" -> "task";
            case "rule" -> "businessRuleTask";
            case "receive" -> "receiveTask";
            case "exclusive" -> "exclusiveGateway";
            case "parallel" -> "parallelGateway";
            case "inclusive" -> "inclusiveGateway";
            case "eventGateway" -> "eventBasedGateway";
            case "catch" -> "intermediateCatchEvent";
            case "throw" -> "intermediateThrowEvent";
            case "boundary" -> "boundaryEvent";
            case "sub", "eventsub" -> "subProcess";
            case "transaction" -> "transaction";
            case "call" -> "callActivity";
            case "association" -> "association";
            default -> throw new IllegalArgumentException(words[0]);
        };
        xml.append('<').append(tag).append(" id='").append(words[1]).append('\'');
        appendAttribute(words[0].equals("eventsub"), "triggeredByEvent='true'");
        appendAttribute(defaults.containsKey(words[1]), "default='" + id(words[1], defaults.get(words[1])) + "'");
        appendAttribute(with.containsKey("on"), "attachedToRef='" + with.get("on") + "'");
        appendAttribute(
                with.containsKey("non"),
                tag.equals("startEvent") ? "isInterrupting='false'" : "cancelActivity='false'");
        appendAttribute(with.containsKey("of"), "calledElement='" + with.get("of") + "'");
        appendAttribute(with.containsKey("groups"), "camunda:candidateGroups='" + with.get("groups") + "'");
        appendAttribute(
                with.containsKey("decision"),
                "camunda:decisionRef='" + with.get("decision")
                        + "' camunda:mapDecisionResult='singleEntry' camunda:resultVariable='" + with.get("into")
                        + "'");
        appendAttribute(with.containsKey("compensating"), "isForCompensation='true'");
        appendAttribute(with.containsKey("asyncBefore"), "camunda:asyncBefore='true'");
        appendAttribute(with.containsKey("asyncAfter"), "camunda:asyncAfter='true'");
        appendAttribute(
                with.containsKey("from"),
                "associationDirection='One' sourceRef='" + with.get("from") + "' targetRef='" + with.get("to") + "'");
        appendAttribute(tag.equals("receiveTask"), "messageRef='m'");
        xml.append('>');
        appendDefinitions(with);
        if (words[words.length - 1].equals("{")) {
            open.push(tag);
        } else {
            xml.append("</").append(tag).append('>');
        }
    }

    private void appendAttribute(boolean present, String text) {
        if (present) {
            xml.append(' ').append(text);
        }
    }

    private void appendDefinitions(Map<String, String> with) {
        with.forEach((name, value) -> xml.append(
                switch (name) {
                    case "timer" ->
                        "<timerEventDefinition><timeDuration>" + value + "</timeDuration></timerEventDefinition>";
                    case "cycle" -> "<timerEventDefinition><timeCycle>" + value + "</timeCycle></timerEventDefinition>";
                    case "message" -> "<messageEventDefinition messageRef='" + value + "'/>";
                    case "signal" -> "<signalEventDefinition signalRef='" + value + "'/>";
                    case "error" -> "<errorEventDefinition errorRef='" + value + "'/>";
                    case "escalation" -> "<escalationEventDefinition escalationRef='" + value + "'/>";
                    case "cancel" -> "<cancelEventDefinition/>";
                    case "terminate" -> "<terminateEventDefinition/>";
                    case "compensate" ->
                        value.equals("true")
                                ? "<compensateEventDefinition/>"
                                : "<compensateEventDefinition activityRef='" + value + "'/>";
                    case "link" -> "<linkEventDefinition name='" + value + "'/>";
                    case "condition" ->
                        "<conditionalEventDefinition><condition xsi:type='tFormalExpression'" + " language='feel'>"
                                + escape(value) + "</condition></conditionalEventDefinition>";
                    case "multi" ->
                        "<multiInstanceLoopCharacteristics isSequential='"
                                + with.containsKey("sequential") + "'><loopCardinality>" + value + "</loopCardinality>"
                                + (with.containsKey("until")
                                        ? "<completionCondition xsi:type='tFormalExpression'>"
                                                + escape(with.get("until")) + "</completionCondition>"
                                        : "")
                                + "</multiInstanceLoopCharacteristics>";
                    default -> "";
                }));
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }
}

package org.chancery.engine.model.lint;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds a BPMN file from one line of {@code models.txt}, whose header explains the notation. */
final class BpmnShorthandParser {

    private static final String HEAD = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="file" targetNamespace="t" \
            xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:di="http://www.omg.org/spec/BPMN/20100524/DI" \
            xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:t="t">""";

    private static final String DECLARED = """
            <message id="m" name="m"/><message id="m2" name="m2"/><message id="likeM" name="m"/><message id="nameless"/>
            <signal id="s" name="s"/><signal id="s2" name="s2"/>
            <error id="e" errorCode="e"/><error id="e2" errorCode="e2"/><error id="codeless"/>
            <escalation id="x" escalationCode="x"/>""";

    private static final Map<String, String> KINDS = Map.ofEntries(
            Map.entry("start", "startEvent"),
            Map.entry("end", "endEvent"),
            Map.entry("catch", "intermediateCatchEvent"),
            Map.entry("throw", "intermediateThrowEvent"),
            Map.entry("edge", "boundaryEvent"),
            Map.entry("xor", "exclusiveGateway"),
            Map.entry("or", "inclusiveGateway"),
            Map.entry("and", "parallelGateway"),
            Map.entry("race", "eventBasedGateway"),
            Map.entry("complex", "complexGateway"),
            Map.entry("task", "serviceTask camunda:type=external camunda:topic=it"),
            Map.entry("auto", "serviceTask camunda:expression=${1}"),
            Map.entry("undo", "serviceTask camunda:expression=${1} isForCompensation=true"),
            Map.entry("plain", "task"),
            Map.entry("service", "serviceTask"),
            Map.entry("send", "sendTask"),
            Map.entry("rule", "businessRuleTask"),
            Map.entry("receive", "receiveTask"),
            Map.entry(
                    "user", "userTask camunda:candidateGroups=amr camunda:formRef=f camunda:formRefBinding=deployment"),
            Map.entry("call", "callActivity calledElement=licence"),
            Map.entry("sub", "subProcess"),
            Map.entry("handler", "subProcess triggeredByEvent=true"),
            Map.entry("tx", "transaction"),
            Map.entry("adhoc", "adHocSubProcess"),
            Map.entry("data", "dataObject"),
            Map.entry("note", "textAnnotation"),
            Map.entry("other", "process isExecutable=true"),
            Map.entry("partner", "process isExecutable=false"),
            Map.entry("p", "process isExecutable=true"));

    private static final Pattern TOKEN =
            Pattern.compile("\\s*(?:(?<raw>\\^?`[^`]*`)|(?<sign>[;{}])|(?<arrow>~>|\\.\\.|>\\*?(?:\\?|\\[[^]]*])?)"
                    + "|(?<name>\\w+)(?:\\((?<with>(?:`[^`]*`|[^)`])*)\\))?)");
    private static final Pattern WORD = Pattern.compile("`([^`]*)`|([^\\s=]+)(?:=(?:'([^']*)'|(\\S*)))?");

    private static final class Part {
        final String tag;
        final Map<String, String> attributes = new LinkedHashMap<>();
        final List<Object> content = new ArrayList<>();
        final List<Object> artifacts = new ArrayList<>(); // the schema requires them last

        Part(String tag, String id) {
            this.tag = tag;
            attributes.put("id", id);
        }

        @Override
        public String toString() {
            StringBuilder xml = new StringBuilder("<" + tag);
            attributes.forEach((name, value) -> xml.append(" " + name + "='" + value + "'"));
            xml.append('>');
            Stream.concat(content.stream(), artifacts.stream()).forEach(xml::append);
            return xml + "</" + tag + ">";
        }
    }

    private final Map<String, Part> parts = new HashMap<>();
    private final List<Object> roots = new ArrayList<>();
    private final StringBuilder messages = new StringBuilder();
    private final StringBuilder first = new StringBuilder();
    private final StringBuilder last = new StringBuilder();
    private final Matcher tokens;

    private BpmnShorthandParser(String line) {
        tokens = TOKEN.matcher(line);
    }

    static String bpmn(String line) {
        BpmnShorthandParser model = new BpmnShorthandParser(line);
        model.read(model.findOrCreatePart("p", null));
        if (model.tokens.regionStart() < line.length()) {
            throw new IllegalArgumentException("not read: " + line.substring(model.tokens.regionStart()));
        }
        String pools = model.messages.isEmpty()
                ? ""
                : "<collaboration id='pools'><participant id='ours' processRef='p'/><participant id='theirs'"
                        + (model.parts.containsKey("partner") ? " processRef='partner'/>" : "/>")
                        + model.messages + "</collaboration>";
        return HEAD + model.first + DECLARED + pools
                + model.roots.stream().map(Object::toString).collect(Collectors.joining())
                + model.last + "</definitions>";
    }

    private void read(Part scope) {
        String before = null;
        String arrow = null;
        while (tokens.lookingAt()) {
            String raw = tokens.group("raw");
            String sign = tokens.group("sign");
            String name = tokens.group("name");
            String with = tokens.group("with");
            arrow = name == null ? tokens.group("arrow") : arrow;
            tokens.region(tokens.end(), tokens.regionEnd());
            if ("}".equals(sign)) {
                return;
            } else if ("{".equals(sign)) {
                read(parts.get(before));
            } else if (raw != null) {
                appendRaw(scope, raw);
            } else if (name != null) {
                configure(findOrCreatePart(name, scope), with == null ? "" : with);
                if (arrow != null) {
                    connect(scope, before, arrow, name);
                }
                before = name;
                arrow = null;
            }
        }
    }

    private void appendRaw(Part scope, String raw) {
        String xml = raw.substring(raw.indexOf('`') + 1, raw.length() - 1);
        if (raw.startsWith("^")) {
            (xml.startsWith("<di:") ? last : first).append(xml);
        } else {
            scope.content.add(xml);
        }
    }

    /** Creates the element on its first mention. A name of an unknown kind creates nothing. */
    private Part findOrCreatePart(String name, Part scope) {
        String kind = KINDS.get(name.replaceAll("\\d", ""));
        if (kind != null && !parts.containsKey(name)) {
            String[] words = (kind + " ").split(" ", 2);
            Part part = new Part(words[0], name);
            parts.put(name, part);
            configure(part, words[1]);
            (part.tag.equals("process") ? roots : name.startsWith("note") ? scope.artifacts : scope.content).add(part);
        }
        return parts.get(name);
    }

    private static void configure(Part part, String words) {
        WORD.matcher(words).results().forEach(word -> {
            String value = word.group(3) != null ? word.group(3) : word.group(4);
            if (word.group(1) != null) {
                part.content.add(word.group(1));
            } else {
                configure(part, word.group(2), value);
            }
        });
    }

    private static void configure(Part part, String word, String value) {
        switch (word) {
            case "on" -> part.attributes.put("attachedToRef", value);
            case "non" ->
                part.attributes.put(part.tag.equals("startEvent") ? "isInterrupting" : "cancelActivity", "false");
            case "message", "signal", "error", "escalation" -> {
                String named = value != null ? value : word.equals("escalation") ? "x" : word.substring(0, 1);
                addEventDefinition(part, word, named.isEmpty() ? "" : word + "Ref='" + named + "'", "");
            }
            case "sends" -> addEventDefinition(part, "message", "camunda:type='external' camunda:topic='it'", "");
            case "timer" -> addEventDefinition(part, word, "", element("timeDuration", value == null ? "P1D" : value));
            case "date" -> addEventDefinition(part, "timer", "", element("timeDate", value));
            case "cycle" -> addEventDefinition(part, "timer", "", element("timeCycle", value));
            case "when" ->
                addEventDefinition(part, "conditional", "", condition("condition", value == null ? "${a}" : value));
            case "link" -> addEventDefinition(part, word, "name='" + (value == null ? "L" : value) + "'", "");
            case "compensate" -> addEventDefinition(part, word, value == null ? "" : "activityRef='" + value + "'", "");
            case "cancel", "terminate" -> addEventDefinition(part, word, "", "");
            case "times" ->
                part.content.add(element("multiInstanceLoopCharacteristics", element("loopCardinality", value)));
            default -> part.attributes.compute(word, (name, old) -> value); // no value: removes the attribute
        }
    }

    private static void addEventDefinition(Part event, String trigger, String attributes, String content) {
        event.content.add(
                "<%1$sEventDefinition %2$s>%3$s</%1$sEventDefinition>".formatted(trigger, attributes, content));
    }

    private void connect(Part scope, String from, String arrow, String to) {
        String ends = " id='%1$s-%2$s' sourceRef='%1$s' targetRef='%2$s'".formatted(from, to);
        if (arrow.equals("~>")) {
            messages.append("<messageFlow" + ends + "/>");
        } else if (arrow.equals("..")) {
            scope.artifacts.add("<association associationDirection='One'" + ends + "/>");
        } else {
            if (arrow.startsWith(">*")) {
                parts.get(from).attributes.put("default", from + "-" + to);
            }
            String expression =
                    arrow.endsWith("]") ? arrow.substring(arrow.indexOf('[') + 1, arrow.length() - 1) : "${a}";
            boolean conditional = arrow.endsWith("]") || arrow.endsWith("?");
            scope.content.add("<sequenceFlow" + ends + ">"
                    + (conditional ? condition("conditionExpression", expression) : "") + "</sequenceFlow>");
        }
    }

    private static String condition(String tag, String text) {
        return "<%1$s xsi:type='tFormalExpression'%2$s><![CDATA[%3$s]]></%1$s>"
                .formatted(tag, text.startsWith("feel:") ? " language='feel'" : "", text.replaceFirst("^feel:", ""));
    }

    private static String element(String tag, String content) {
        return "<" + tag + ">" + content + "</" + tag + ">";
    }
}

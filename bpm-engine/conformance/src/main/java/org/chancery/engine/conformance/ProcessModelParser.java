package org.chancery.engine.conformance;

import static org.chancery.engine.conformance.ModelDom.attribute;
import static org.chancery.engine.conformance.ModelDom.child;
import static org.chancery.engine.conformance.ModelDom.children;
import static org.chancery.engine.conformance.ModelDom.extension;
import static org.chancery.engine.conformance.ModelDom.isSet;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.conformance.ProcessNode.Flow;
import org.chancery.engine.conformance.ProcessNode.Kind;
import org.chancery.engine.conformance.ProcessNode.MultiInstance;
import org.chancery.engine.model.graph.SchemaLocationGuard;
import org.operaton.bpm.model.bpmn.Bpmn;
import org.operaton.bpm.model.xml.instance.DomElement;

/** Reads the processes of a BPMN file. */
public final class ProcessModelParser {

    private static final Map<String, Kind> KINDS = Map.ofEntries(
            Map.entry("subProcess", Kind.SUBPROCESS),
            Map.entry("transaction", Kind.SUBPROCESS),
            Map.entry("callActivity", Kind.CALL),
            Map.entry("userTask", Kind.USER),
            Map.entry("businessRuleTask", Kind.RULE),
            Map.entry("task", Kind.TASK),
            Map.entry("manualTask", Kind.TASK),
            Map.entry("serviceTask", Kind.TASK),
            Map.entry("sendTask", Kind.TASK),
            Map.entry("receiveTask", Kind.TASK),
            Map.entry("scriptTask", Kind.TASK),
            Map.entry("exclusiveGateway", Kind.EXCLUSIVE),
            Map.entry("parallelGateway", Kind.PARALLEL),
            Map.entry("inclusiveGateway", Kind.INCLUSIVE),
            Map.entry("eventBasedGateway", Kind.EVENT_GATEWAY),
            Map.entry("startEvent", Kind.START),
            Map.entry("endEvent", Kind.END),
            Map.entry("intermediateCatchEvent", Kind.CATCH),
            Map.entry("intermediateThrowEvent", Kind.THROW),
            Map.entry("boundaryEvent", Kind.BOUNDARY),
            Map.entry("complexGateway", Kind.OTHER),
            Map.entry("adHocSubProcess", Kind.OTHER));

    private final Map<String, ProcessNode> nodes = new LinkedHashMap<>();
    private final Map<String, List<Flow>> incoming = new HashMap<>();
    private final Map<String, List<Flow>> outgoing = new HashMap<>();
    private final Map<String, String> compensated = new HashMap<>();

    private ProcessModelParser() {}

    /** Parses a file and returns its processes by key. */
    static Map<String, ProcessModel> parse(byte[] bpmn) {
        return parse(parseRoot(bpmn));
    }

    /** @throws org.operaton.bpm.model.xml.ModelException if the file is not valid BPMN */
    public static DomElement parseRoot(byte[] bpmn) {
        DomElement root = Bpmn.readModelFromStream(SchemaLocationGuard.check(bpmn))
                .getDocument()
                .getRootElement();
        ModelDom.removeForeignExtensions(root);
        return root;
    }

    /** Returns the processes under a root element, by key. */
    public static Map<String, ProcessModel> parse(DomElement root) {
        Map<String, ProcessModel> processes = new HashMap<>();
        children(root, "process").forEach(process -> {
            ProcessModel model = new ProcessModelParser().parseProcess(process);
            processes.put(model.process().id(), model);
        });
        return processes;
    }

    private static Set<String> names(DomElement process, String property) {
        return property(process, property)
                .flatMap(value -> Stream.of(value.split("[,\\s]+")))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
    }

    private ProcessModel parseProcess(DomElement process) {
        collectFlows(process);
        collectAssociations(process, boundaryHosts(process));
        collectElements(process);
        Set<String> facts = new HashSet<>(names(process, "checkedFacts"));
        facts.addAll(names(process, "publicFacts")); // its name in release 1.0.0
        Optional<Duration> retention = property(process, "retentionDays")
                .filter(days -> days.matches("[0-9]{1,6}")) // deployment rejects any other value
                .map(days -> Duration.ofDays(Long.parseLong(days)))
                .findFirst();
        boolean exOfficio =
                property(process, "exOfficio").limit(1).map(String::strip).anyMatch("true"::equals)
                        && children(process, "startEvent")
                                .allMatch(start -> extension(start, "formRef").isEmpty());
        return ProcessModel.of(
                parseNode(process, Kind.PROCESS, ""),
                nodes,
                facts,
                retention,
                names(process, "openedBy"),
                exOfficio,
                property(process, "published").limit(1).map(String::strip).anyMatch("true"::equals),
                VariableSources.parse(process, nodes.values()));
    }

    private static Stream<String> property(DomElement process, String name) {
        return ModelDom.extensions(process, "property")
                .filter(property -> attribute(property, "name").equals(name))
                .map(property -> attribute(property, "value"));
    }

    private void collectFlows(DomElement scope) {
        children(scope, "sequenceFlow").forEach(element -> {
            Flow flow = new Flow(
                    attribute(element, "id"),
                    attribute(element, "sourceRef"),
                    attribute(element, "targetRef"),
                    child(element, "conditionExpression").map(ModelDom::expression));
            outgoing.computeIfAbsent(flow.source(), id -> new ArrayList<>()).add(flow);
            incoming.computeIfAbsent(flow.target(), id -> new ArrayList<>()).add(flow);
        });
        scope.getChildElements().forEach(this::collectFlows);
    }

    /** Returns the host activity of each boundary event, by event id. */
    private static Map<String, String> boundaryHosts(DomElement scope) {
        Map<String, String> hosts = new HashMap<>();
        children(scope, "boundaryEvent")
                .forEach(element -> hosts.put(attribute(element, "id"), attribute(element, "attachedToRef")));
        scope.getChildElements().forEach(inner -> hosts.putAll(boundaryHosts(inner)));
        return hosts;
    }

    /**
     * Maps compensation handlers to the activities they compensate. The association that links a handler to its event
     * may be in a scope outside both.
     */
    private void collectAssociations(DomElement scope, Map<String, String> hosts) {
        children(scope, "association").forEach(element -> {
            if (hosts.containsKey(attribute(element, "sourceRef"))) {
                compensated.put(attribute(element, "targetRef"), hosts.get(attribute(element, "sourceRef")));
            }
        });
        scope.getChildElements().forEach(inner -> collectAssociations(inner, hosts));
    }

    private void collectElements(DomElement scope) {
        for (DomElement element : scope.getChildElements()) {
            Kind kind = KINDS.get(element.getLocalName());
            if (kind != null) {
                boolean byEvent = attribute(element, "triggeredByEvent").equals("true");
                ProcessNode node = parseNode(element, byEvent ? Kind.EVENT_SUBPROCESS : kind, attribute(scope, "id"));
                nodes.put(node.id(), node);
                if (node.isSubprocess()) {
                    collectElements(element);
                }
            }
        }
    }

    private ProcessNode parseNode(DomElement element, Kind kind, String parent) {
        String id = attribute(element, "id");
        boolean compensates = attribute(element, "isForCompensation").equals("true");
        return new ProcessNode(
                id,
                kind,
                parent,
                List.copyOf(incoming.getOrDefault(id, List.of())),
                List.copyOf(outgoing.getOrDefault(id, List.of())),
                attribute(element, "default"),
                EventDefinitionParser.parse(element, kind),
                compensates ? compensated.getOrDefault(id, "") : attribute(element, "attachedToRef"),
                compensates,
                child(element, "multiInstanceLoopCharacteristics").map(ProcessModelParser::parseMultiInstance),
                isSet(element, "asyncBefore") || isSet(element, "async"),
                isSet(element, "asyncAfter")
                        || attribute(element, "cancelActivity").equals("false")
                                && (isSet(element, "asyncBefore") || isSet(element, "async")),
                kind == Kind.USER || kind == Kind.TASK ? parseAssignment(element) : ProcessNode.Assignment.NONE,
                kind == Kind.RULE ? parseDecisionCall(element) : ProcessNode.DecisionCall.NONE,
                attribute(element, "calledElement"),
                parseBinding(element, kind == Kind.CALL ? "calledElement" : "decisionRef"),
                VariableMapping.parseAll(element),
                parseHandlerCall(element));
    }

    private static Optional<ProcessNode.HandlerCall> parseHandlerCall(DomElement element) {
        String call = extension(child(element, "messageEventDefinition").orElse(element), "delegateExpression");
        if (call.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> properties = new HashMap<>();
        ModelDom.extensions(element, "property")
                .forEach(property -> properties.putIfAbsent(
                        attribute(property, "name"),
                        attribute(property, "value").strip()));
        return Optional.of(new ProcessNode.HandlerCall(call.replaceAll("[$#{}\\s]", ""), properties));
    }

    private static MultiInstance parseMultiInstance(DomElement loop) {
        return new MultiInstance(
                attribute(loop, "isSequential").equals("true"),
                child(loop, "loopCardinality").map(ModelDom::expression),
                extension(loop, "collection").isEmpty()
                        ? child(loop, "loopDataInputRef").map(ModelDom::text).orElse("")
                        : extension(loop, "collection"),
                child(loop, "inputDataItem")
                        .map(item -> attribute(item, "name"))
                        .orElse(extension(loop, "elementVariable")),
                child(loop, "completionCondition").map(ModelDom::expression),
                isSet(loop, "asyncBefore") || isSet(loop, "asyncAfter") || isSet(loop, "async"));
    }

    private static ProcessNode.Binding parseBinding(DomElement element, String attributePrefix) {
        String kind = extension(element, attributePrefix + "Binding");
        return new ProcessNode.Binding(
                kind, extension(element, attributePrefix + (kind.equals("versionTag") ? "VersionTag" : "Version")));
    }

    private static ProcessNode.Assignment parseAssignment(DomElement element) {
        Set<String> groups = Stream.of(extension(element, "candidateGroups").split(","))
                .map(String::strip)
                .filter(group -> !group.isEmpty())
                .collect(Collectors.toSet());
        boolean persons = !extension(element, "candidateUsers").isEmpty()
                || child(element, "potentialOwner").isPresent()
                || child(element, "humanPerformer").isPresent();
        Set<String> separate = ModelDom.extensions(element, "property")
                .filter(property -> attribute(property, "name").equals("separateFrom"))
                .flatMap(property -> Stream.of(attribute(property, "value").split("[,\\s]+")))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
        boolean requiredOfParticipant = element.getLocalName().equals("userTask")
                && groups.isEmpty()
                && !findProperty(element, "optionalTask").equals("true");
        return new ProcessNode.Assignment(
                groups,
                extension(element, "assignee"),
                persons,
                separate,
                findProperty(element, "party"),
                requiredOfParticipant || !findProperty(element, "waitsFor").isEmpty(),
                Stream.iterate(element, Objects::nonNull, DomElement::getParentElement)
                        .map(owner -> findProperty(owner, "standardActions"))
                        .filter(value -> !value.isEmpty())
                        .findFirst()
                        .orElse(""),
                extension(element, "formRef"));
    }

    private static String findProperty(DomElement element, String name) {
        return ModelDom.extensions(element, "property")
                .filter(property -> attribute(property, "name").equals(name))
                .map(property -> attribute(property, "value"))
                .findFirst()
                .orElse("");
    }

    private static ProcessNode.DecisionCall parseDecisionCall(DomElement element) {
        return new ProcessNode.DecisionCall(
                extension(element, "decisionRef"),
                ModelDom.resultVariable(element),
                extension(element, "mapDecisionResult"));
    }
}

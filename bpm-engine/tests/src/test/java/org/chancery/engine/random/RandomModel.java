package org.chancery.engine.random;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.json.JsonCodec;

/**
 * A block-structured service and its inputs, determined by a seed. Every variable is set before it is read, and every
 * case can end. Ids that start with {@code opt} mark events that need not occur.
 */
final class RandomModel {

    enum Construct {
        TASK,
        MANUAL_TASK,
        USER_TASK,
        APPLICANT_TASK,
        EXTERNAL_TASK,
        SEND_TASK,
        RECEIVE_TASK,
        EXPRESSION_TASK,
        DECISION,
        TIMER,
        MESSAGE,
        SIGNAL,
        CONDITION,
        THROW,
        LINK,
        // the following contain further blocks
        EXCLUSIVE,
        PARALLEL,
        INCLUSIVE,
        EVENT_GATEWAY,
        LOOP,
        SUBPROCESS,
        CALL,
        EVENT_SUBPROCESS,
        BOUNDARY,
        WORKER_ERROR,
        ERROR,
        ESCALATION,
        TERMINATE,
        COMPENSATION,
        TRANSACTION,
        LOST_TOKEN,
        COUNTED_INSTANCES,
        COLLECTION
    }

    /** Ways of passing data. Every model ends with one of them. */
    enum DataConstruct {
        SUBPROCESS_MAPPING,
        CONDITIONAL_BOUNDARY,
        DYNAMIC_LIST,
        TEMPLATE,
        MAP_PARAMETER,
        CALL_WITH_ERROR,
        INSTANCE_INPUT
    }

    /** Less common forms of the constructs. Every model has one of them. */
    enum Variant {
        LISTENER,
        CASE_MESSAGE,
        LEGAL_CLOCK,
        THROWING_END,
        CONDITIONAL_SUBPROCESS,
        COMPENSATION_SUBPROCESS,
        REPEATED_COMPENSATION,
        CONDITIONAL_FLOWS,
        REPEATED_TASK,
        DUE_DATE,
        REQUIRED_DECISION
    }

    enum Feature {
        ASYNC_BEFORE,
        ASYNC_AFTER,
        SEQUENTIAL,
        COMPLETION_CONDITION,
        NON_INTERRUPTING,
        JUEL,
        FEEL,
        PERSONAL,
        OMITTED,
        LONG_NAME,
        INPUT_MAPPING,
        OUTPUT_MAPPING
    }

    enum Start {
        FORM,
        MESSAGE,
        SIGNAL,
        TIMER
    }

    private record Block(String entry, String exit) {
        Block(String only) {
            this(only, only);
        }
    }

    private record Variable(String name, RandomValueType type, boolean personal) {}

    private record Formula(String text, RandomValueType type, boolean personal) {}

    final String key;
    final Start start;
    final Map<String, String> files = new TreeMap<>();
    final Set<Enum<?>> used = new HashSet<>();
    /** What people and workers enter, by element id; the start form's values are under the service's key. */
    final Map<String, Map<String, Object>> inputs = new HashMap<>();
    /** The variables that the model computes from public facts. */
    final Set<String> computed = new HashSet<>();

    private Random random;
    private final StringBuilder declarations = new StringBuilder("<error id='no' errorCode='no'/>");
    private final Set<String> publicFacts = new TreeSet<>();
    private StringBuilder xml = new StringBuilder();
    private StringBuilder associations = new StringBuilder();
    private List<Variable> variables = new ArrayList<>();
    private int ids;
    private int budget = 14;

    RandomModel(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        key = "m" + seed + (chance(15, Feature.LONG_NAME) ? "k".repeat(50) : "");
        start = use(seed % 4 == 0 ? Start.values()[(int) (seed / 4 % 4)] : Start.FORM);
        String body = scope(
                start == Start.FORM ? form(key, 7) : "",
                switch (start) {
                    case FORM -> "";
                    case MESSAGE -> event("message", key + "-start");
                    case SIGNAL -> event("signal", key + "-start");
                    case TIMER -> timer("Duration", "PT1H");
                },
                () -> chain(
                        work("s"),
                        block(3),
                        block(2),
                        block(1),
                        withVariant(
                                seed,
                                branch(() -> dataBlock(
                                        DataConstruct.values()[(int) (seed % DataConstruct.values().length)])))));
        process(key, body);
        String facts = chance(80) ? property("publicFacts", String.join(",", publicFacts)) : "";
        files.put(key + ".bpmn", """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="urn:random"
                xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
            %s</definitions>""".formatted(declarations.toString().replace("FACTS", facts)));
    }

    private void process(String id, String body) {
        declarations.append(
                "<process id='%s' isExecutable='true'>%s%n%s</process>%n".formatted(id, extensions("FACTS"), body));
    }

    private Block block(int depth) {
        int simple = Construct.EXCLUSIVE.ordinal();
        boolean nests = depth > 0 && budget-- > 0 && chance(70);
        // constructs that this model lacks are preferred, so that few seeds cover all
        List<Construct> choices =
                List.of(Construct.values()).subList(nests ? simple : 0, nests ? Construct.values().length : simple);
        Construct first = pick(choices);
        Supplier<Block> inner =
                () -> branch(() -> chance(25) ? chain(block(depth - 1), block(depth - 1)) : block(depth - 1));
        return switch (use(used.contains(first) ? pick(choices) : first)) {
            case TASK -> node("task", async(), extensions(mappings()));
            case MANUAL_TASK -> node("manualTask", async(), "");
            case USER_TASK -> userTask(" camunda:candidateGroups='amr'");
            case APPLICANT_TASK ->
                userTask(start == Start.FORM ? " camunda:assignee='${applicant}'" : " camunda:candidateGroups='amr'");
            case EXTERNAL_TASK -> work("s");
            case SEND_TASK -> node("sendTask", external() + async(), "");
            case RECEIVE_TASK -> node("receiveTask", " messageRef='" + declare("message", id("e")) + "'" + async(), "");
            case EXPRESSION_TASK -> {
                Variable source = pick(variables);
                yield node(
                        "serviceTask",
                        " camunda:expression='${%s}' camunda:resultVariable='%s'"
                                .formatted(source.name(), compute(source.type(), source.personal())),
                        "");
            }
            case DECISION -> decision();
            case TIMER -> computedTimer();
            case MESSAGE -> node("intermediateCatchEvent", async(), event("message", id("e")));
            case SIGNAL -> node("intermediateCatchEvent", async(), event("signal", id("e")));
            case CONDITION -> conditionalEvent();
            case THROW -> node("intermediateThrowEvent", async(), chance(50) ? "" : event("signal", id("e")));
            case LINK -> {
                String link = "<linkEventDefinition name='" + id("l") + "'/>";
                yield new Block(
                        node("intermediateThrowEvent", "", link).entry(),
                        node("intermediateCatchEvent", "", link).exit());
            }
            case EXCLUSIVE -> split("exclusive", inner.get(), inner.get());
            case PARALLEL -> split("parallel", inner.get(), inner.get());
            case INCLUSIVE -> split("inclusive", inner.get(), inner.get(), inner.get());
            case EVENT_GATEWAY -> {
                Block gateway = node("eventBasedGateway", "", "");
                yield merge(
                        chain(gateway, node("intermediateCatchEvent", "", trigger(false)), inner.get()),
                        chain(gateway, node("intermediateCatchEvent", "", event("message", id("e"))), inner.get()));
            }
            case LOOP -> loop(inner);
            case SUBPROCESS -> subprocess(inner, "");
            case CALL -> call(inner);
            case EVENT_SUBPROCESS ->
                subprocess(
                        () -> {
                            boolean continues = chance(50, Feature.NON_INTERRUPTING);
                            node(
                                    "subProcess",
                                    " triggeredByEvent='true'" + async(),
                                    scope(" isInterrupting='" + !continues + "'", trigger(continues), inner));
                            return chain(work("s"), inner.get());
                        },
                        "");
            case BOUNDARY -> {
                boolean continues = chance(50, Feature.NON_INTERRUPTING);
                yield boundary(
                        branch(() -> switch (random.nextInt(4)) {
                            case 0 -> subprocess(inner, "");
                            case 1 -> call(inner);
                            case 2 -> instances("", "<loopCardinality>2</loopCardinality>", inner);
                            default -> work("s");
                        }),
                        trigger(continues),
                        continues,
                        inner.get());
            }
            case WORKER_ERROR ->
                boundary(branch(() -> work("fallible")), "<errorEventDefinition errorRef='no'/>", false, inner.get());
            case ERROR -> {
                String error = "<errorEventDefinition errorRef='no'/>";
                yield boundary(subprocess(() -> maybeEnd(inner.get(), error), ""), error, false, inner.get());
            }
            case ESCALATION -> {
                String escalation = escalation();
                yield boundary(
                        subprocess(() -> chain(inner.get(), node("intermediateThrowEvent", "", escalation)), ""),
                        escalation,
                        chance(50, Feature.NON_INTERRUPTING),
                        inner.get());
            }
            case TERMINATE ->
                subprocess(
                        () -> split("parallel", maybeEnd(inner.get(), "<terminateEventDefinition/>"), inner.get()), "");
            case COMPENSATION ->
                subprocess(
                        () -> chain(
                                compensable(),
                                inner.get(),
                                node("intermediateThrowEvent", "", "<compensateEventDefinition/>")),
                        "");
            case TRANSACTION -> {
                String cancel = "<cancelEventDefinition/>";
                yield boundary(
                        node(
                                "transaction",
                                "",
                                scope("", "", () -> maybeEnd(chain(compensable(), inner.get()), cancel))),
                        cancel,
                        false,
                        inner.get());
            }
            case LOST_TOKEN ->
                subprocess(() -> split("inclusive", inner.get(), maybeEnd(inner.get(), ""), inner.get()), "");
            case COUNTED_INSTANCES ->
                instances(
                        "",
                        "<loopCardinality>" + pick(List.of("0", "1", "2", "${1 + 2}")) + "</loopCardinality>",
                        inner);
            case COLLECTION -> {
                String list = compute(RandomValueType.LIST, false);
                String item = id("item");
                publicFacts.add(item);
                yield chain(
                        assign(list, pick(List.of("[]", "[0.1]", "[10.10, -3]"))),
                        instances(
                                " camunda:collection='${%s}' camunda:elementVariable='%s'".formatted(list, item),
                                "",
                                () -> {
                                    variables.add(new Variable(item, RandomValueType.NUMBER, false));
                                    return inner.get();
                                }));
            }
        };
    }

    private Block dataBlock(DataConstruct construct) {
        return switch (use(construct)) {
            case SUBPROCESS_MAPPING -> {
                String wait = compute(RandomValueType.DURATION, false);
                String content = scope("", "", () -> chain(compensable(), block(1)));
                String mappings = parameter("input", wait, "duration(\"PT1H\")")
                        + parameter("output", compute(RandomValueType.DURATION, false), wait + " * 2");
                Block subprocess = boundary(
                        node("subProcess", async(), inputOutput(mappings) + content),
                        timer("Duration", "${" + wait + "}"),
                        chance(50),
                        node("task", "", ""));
                yield chain(
                        subprocess,
                        node("intermediateThrowEvent", "", chance(50) ? "" : "<compensateEventDefinition/>"));
            }
            case CONDITIONAL_BOUNDARY -> {
                String flag = compute(RandomValueType.BOOLEAN, false);
                String event = whenSet(flag);
                yield chain(
                        assign(flag, "false"),
                        boundary(
                                subprocess(() -> chain(work("s"), assign(flag, "true"), work("s")), ""),
                                event,
                                chance(50),
                                node("task", "", "")));
            }
            case DYNAMIC_LIST -> {
                boolean personal = chance(50, Feature.PERSONAL);
                String rows = define(RandomValueType.LIST, personal);
                String task = id("u");
                files.put(key + "-rows.form", """
                        {"id":"%1$s-rows","components":[{"type":"dynamiclist","path":"%2$s",%3$s,"components":[
                          {"type":"number","key":"fee",%3$s},{"type":"datetime","key":"day",%3$s}]}]}""".formatted(
                                key, rows, "\"properties\":" + (personal ? "{}" : "{\"privacy\":\"public\"}")));
                inputs.put(
                        task,
                        Map.of(
                                rows,
                                List.of(Map.of(
                                        "fee",
                                        pick(RandomValueType.NUMBER.samples),
                                        "day",
                                        pick(RandomValueType.DATE.samples)))));
                yield chain(
                        node(
                                task,
                                "userTask",
                                " camunda:candidateGroups='amr' camunda:formRef='" + key
                                        + "-rows' camunda:formRefBinding='deployment'",
                                ""),
                        assign(
                                compute(RandomValueType.NUMBER, personal),
                                "sum(for row in " + rows + " return row.fee + row.day.year)"));
            }
            case TEMPLATE ->
                chain(
                        template(
                                "issue",
                                property("register", "permits")
                                        + property("numberIn", define(RandomValueType.STRING, false))),
                        template("notify", property("status", "REFUSED")));
            case MAP_PARAMETER -> {
                Variable source = pick(variables);
                yield node("task", async(), inputOutput("""
                        <camunda:outputParameter name='%s'><camunda:map><camunda:entry key='none'/><camunda:entry key='all'>
                          <camunda:list><camunda:value>${%s}</camunda:value><camunda:value>text</camunda:value></camunda:list>
                        </camunda:entry></camunda:map></camunda:outputParameter>""".formatted(
                                compute(RandomValueType.CONTEXT, source.personal()), source.name())));
            }
            case CALL_WITH_ERROR -> {
                String error = "<errorEventDefinition errorRef='no'/>";
                process(key + "-fails", scope("", "", () -> maybeEnd(work("s"), error)));
                yield boundary(
                        node(
                                "callActivity",
                                " calledElement='" + key + "-fails'" + async(),
                                extensions("<camunda:in variables='all'/><camunda:out variables='all'/>")),
                        error,
                        false,
                        node("task", "", ""));
            }
            case INSTANCE_INPUT -> {
                String list = compute(RandomValueType.LIST, false);
                yield chain(
                        assign(list, "[10.10, -3]"),
                        node(
                                "serviceTask",
                                external(),
                                inputOutput(parameter(
                                                "input", compute(RandomValueType.NUMBER, false), "each * loopCounter"))
                                        + "<multiInstanceLoopCharacteristics isSequential='%s' camunda:collection='%s' camunda:elementVariable='each'%s/>"
                                                .formatted(chance(50), list, async())));
            }
        };
    }

    /** Draws from a separate sequence, so that a new variant changes nothing else in a seed's model. */
    private Block withVariant(long seed, Block before) {
        Random main = random;
        random = new Random(new SplittableRandom(-seed).nextLong());
        Block block = chain(before, variant(use(Variant.values()[(int) (seed % Variant.values().length)])));
        random = main;
        return block;
    }

    private Block variant(Variant variant) {
        String compensate = "<compensateEventDefinition/>";
        return switch (variant) {
            case LISTENER ->
                staffTask(
                        "",
                        extensions("<camunda:executionListener event='%s' delegateExpression='${listen}'/>"
                                .formatted(chance(50) ? "start" : "end")));
            case CASE_MESSAGE -> {
                String recipient = compute(RandomValueType.STRING, false);
                String send =
                        " camunda:delegateExpression='${sendMessage}' messageRef='" + declare("message", id("e")) + "'";
                String settings = extensions(property("recipient", recipient));
                yield chain(
                        assign(recipient, "\"NOBODY\""),
                        chance(50)
                                ? node("sendTask", send + async(), settings)
                                : node(
                                        "intermediateThrowEvent",
                                        async(),
                                        settings + "<messageEventDefinition" + send + "/>"));
            }
            case LEGAL_CLOCK ->
                chain(
                        template(
                                "startLegalClock",
                                property("promised", "1") + property("statutory", "2") + property("office", "amr")),
                        boundary(
                                work("s"),
                                timer("Date", chance(50) ? "${promisedDue}" : "${statutoryDue}"),
                                chance(50),
                                node("task", "", "")));
            case THROWING_END ->
                subprocess(
                        () -> {
                            String event = pick(List.of(
                                    "<errorEventDefinition errorRef='no'/>", escalation(), event("signal", id("e"))));
                            eventSubprocess(event, event.startsWith("<error") || chance(50), () -> work("s"));
                            return subprocess(
                                    () -> chain(work("s"), divert("${true}", node("endEvent", async(), event))), "");
                        },
                        "");
            case CONDITIONAL_SUBPROCESS -> {
                String flag = compute(RandomValueType.BOOLEAN, false);
                yield chain(
                        assign(flag, "false"),
                        subprocess(
                                () -> {
                                    eventSubprocess(whenSet(flag), chance(50), () -> node("task", "", ""));
                                    return chain(work("s"), assign(flag, "true"), work("s"));
                                },
                                ""));
            }
            case COMPENSATION_SUBPROCESS ->
                subprocess(
                        () -> chain(
                                subprocess(
                                        () -> {
                                            eventSubprocess(
                                                    compensate,
                                                    true,
                                                    () -> node("intermediateThrowEvent", "", compensate));
                                            return compensable();
                                        },
                                        ""),
                                divert("${true}", node("endEvent", "", compensate))),
                        "");
            case REPEATED_COMPENSATION ->
                subprocess(
                        () -> chain(
                                subprocess(this::compensable, twice()), node("intermediateThrowEvent", "", compensate)),
                        "");
            case CONDITIONAL_FLOWS -> {
                String fallback = id("f");
                Block fork = node("serviceTask", external() + " default='" + fallback + "'" + async(), "");
                Block join = node("inclusiveGateway", async(), "");
                flow(fallback, fork, join, "");
                flow(id("f"), fork, chain(node("task", async(), ""), join), condition());
                flow(id("f"), fork, chain(branch(() -> work("s")), join), condition());
                yield new Block(fork.entry(), join.exit());
            }
            case REPEATED_TASK -> {
                process(key + "-each", scope("", "", () -> node("task", async(), "")));
                yield chance(50)
                        ? staffTask("", twice())
                        : node("callActivity", " calledElement='" + key + "-each'" + async(), twice());
            }
            case DUE_DATE -> {
                String due = compute(RandomValueType.DATE, false);
                yield chain(assign(due, "date(\"2028-02-29\")"), staffTask(" camunda:dueDate='${" + due + "}'", ""));
            }
            case REQUIRED_DECISION -> {
                Variable source = pick(variables);
                files.put(key + "-graph.dmn", """
    <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="d%1$s" name="d" namespace="urn:random">
      <decision id="%1$s-a" name="given"><variable name="given"/>
        <literalExpression><text>%2$s</text></literalExpression></decision>
      <decision id="%1$s-b" name="both"><variable name="both"/>
        <informationRequirement><requiredDecision href="#%1$s-a"/></informationRequirement>
        <literalExpression><text>{fee: 0.1 + 0.2, source: given}</text></literalExpression></decision>
    </definitions>""".formatted(key, source.name()));
                yield node(
                        "businessRuleTask",
                        " camunda:decisionRef='%s-b' camunda:resultVariable='%s' camunda:mapDecisionResult='%s'"
                                        .formatted(
                                                key,
                                                compute(RandomValueType.CONTEXT, source.personal()),
                                                pick(List.of(
                                                        "singleEntry", "singleResult", "collectEntries", "resultList")))
                                + async(),
                        "");
            }
        };
    }

    private Block staffTask(String attributes, String content) {
        String id = id("u");
        return branch(() ->
                node(id, "userTask", " camunda:candidateGroups='amr'" + attributes + form(id, 1) + async(), content));
    }

    private Block template(String handler, String properties) {
        return node(
                "serviceTask",
                " camunda:delegateExpression='${" + handler + "}'" + async(),
                extensions(properties.replace("</camunda:properties><camunda:properties>", "")));
    }

    private void eventSubprocess(String event, boolean interrupts, Supplier<Block> content) {
        node("subProcess", " triggeredByEvent='true'", scope(" isInterrupting='" + interrupts + "'", event, content));
    }

    private String twice() {
        return "<multiInstanceLoopCharacteristics isSequential='%s'><loopCardinality>2</loopCardinality></multiInstanceLoopCharacteristics>"
                .formatted(chance(50));
    }

    private String whenSet(String flag) {
        return "<conditionalEventDefinition camunda:variableName='" + flag + "'>" + expression("condition", flag)
                + "</conditionalEventDefinition>";
    }

    private String escalation() {
        String code = id("e");
        declarations.append("<escalation id='%s' escalationCode='%<s'/>".formatted(code));
        return "<escalationEventDefinition escalationRef='" + code + "'/>";
    }

    private static String inputOutput(String parameters) {
        return extensions("<camunda:inputOutput>" + parameters + "</camunda:inputOutput>");
    }

    /** Builds a block whose variables are not available afterwards. */
    private Block branch(Supplier<Block> content) {
        List<Variable> before = new ArrayList<>(variables);
        Block block = content.get();
        variables = before;
        return block;
    }

    private String scope(String startAttributes, String startEvent, Supplier<Block> content) {
        StringBuilder outer = xml;
        StringBuilder outerAssociations = associations;
        xml = new StringBuilder("\n");
        associations = new StringBuilder();
        chain(
                node(id("opt"), "startEvent", startAttributes + async(), startEvent),
                branch(content),
                node("endEvent", async(), ""));
        String body = xml.append(associations).toString();
        xml = outer;
        associations = outerAssociations;
        return body;
    }

    private Block subprocess(Supplier<Block> content, String loop) {
        return node("subProcess", async(), loop + scope("", "", content));
    }

    private Block instances(String attributes, String count, Supplier<Block> content) {
        String loop = "<multiInstanceLoopCharacteristics isSequential='%s'%s>%s%s</multiInstanceLoopCharacteristics>"
                .formatted(
                        chance(50, Feature.SEQUENTIAL),
                        attributes + async(),
                        count,
                        chance(30, Feature.COMPLETION_CONDITION)
                                ? "<completionCondition>${nrOfCompletedInstances == 1}</completionCondition>"
                                : "");
        return chance(30) ? node("serviceTask", external() + async(), loop) : subprocess(content, loop);
    }

    private Block call(Supplier<Block> content) {
        String called = key + "-" + ++ids;
        process(called, scope("", "", content));
        Variable result = pick(variables);
        String in = chance(50)
                ? "<camunda:in variables='all'/>"
                : Stream.concat(Stream.of("applicant"), variables.stream().map(Variable::name))
                        .map("<camunda:in source='%s' target='%<s'/>"::formatted)
                        .collect(Collectors.joining());
        String out = "<camunda:out source='%s' target='%s'/>"
                .formatted(result.name(), compute(result.type(), result.personal()));
        return node("callActivity", " calledElement='" + called + "'" + async(), extensions(in + out));
    }

    /** The first branch is the default. */
    private Block split(String kind, Block... branches) {
        String fallback = id("f");
        boolean conditional = !kind.equals("parallel");
        Block fork = node(kind + "Gateway", (conditional ? " default='" + fallback + "'" : "") + async(), "");
        Block join = node(kind + "Gateway", async(), "");
        for (Block branch : branches) {
            boolean first = branch == branches[0];
            flow(
                    first ? fallback : id("f"),
                    fork,
                    branch,
                    first || !conditional ? "" : kind.equals("inclusive") && chance(50) ? "${true}" : condition());
            chain(branch, join);
        }
        return new Block(fork.entry(), join.exit());
    }

    private Block merge(Block main, Block other) {
        Block merge = node("exclusiveGateway", "", "");
        chain(other, merge);
        return chain(main, merge);
    }

    /** Returns a gateway that leads to the target if the condition is true, and otherwise continues. */
    private Block divert(String condition, Block target) {
        String fallback = id("f");
        Block gateway = node("exclusiveGateway", " default='" + fallback + "'", "");
        Block next = node("task", "", "");
        flow(id("f"), gateway, target, condition);
        flow(fallback, gateway, next, "");
        return new Block(gateway.entry(), next.exit());
    }

    private Block maybeEnd(Block before, String event) {
        return chain(before, divert(condition(), node("endEvent", "", event)));
    }

    private Block loop(Supplier<Block> content) {
        String counter = compute(RandomValueType.NUMBER, false);
        Block again = node("exclusiveGateway", "", "");
        return chain(
                assign(counter, "0"),
                again,
                work("s"),
                content.get(),
                assign(counter, counter + " + 1"),
                divert(counter + " < 2", again));
    }

    private Block boundary(Block host, String event, boolean continues, Block handler) {
        Block path = chain(
                node(
                        id("opt"),
                        "boundaryEvent",
                        " attachedToRef='%s' cancelActivity='%s'".formatted(host.entry(), !continues)
                                + (event.startsWith("<cancel") ? "" : async()),
                        event),
                handler);
        if (continues) {
            chain(path, node("endEvent", "", ""));
        }
        return continues ? host : merge(host, path);
    }

    private Block compensable() {
        Block task = branch(() -> work("s"));
        Block event = node("boundaryEvent", " attachedToRef='" + task.entry() + "'", "<compensateEventDefinition/>");
        Block handler = node("serviceTask", external() + " isForCompensation='true'", "");
        associations.append("<association id='%s' associationDirection='One' sourceRef='%s' targetRef='%s'/>"
                .formatted(id("a"), event.exit(), handler.entry()));
        return task;
    }

    private Block conditionalEvent() {
        String flag = compute(RandomValueType.BOOLEAN, false);
        Block waiting = node(
                "intermediateCatchEvent",
                "",
                "<conditionalEventDefinition>" + expression("condition", chance(50) ? flag : "${" + flag + "}")
                        + "</conditionalEventDefinition>");
        return chain(
                assign(flag, "false"),
                split("parallel", waiting, chain(branch(() -> work("s")), assign(flag, "true"))));
    }

    private Block computedTimer() {
        boolean date = chance(50);
        String name = compute(date ? RandomValueType.DATE : RandomValueType.DURATION, false);
        return chain(
                assign(name, date ? "date(\"2027-01-05\")" : "duration(\"P1DT1S\")"),
                node("intermediateCatchEvent", async(), timer(date ? "Date" : "Duration", "${" + name + "}")));
    }

    private String trigger(boolean repeats) {
        if (chance(50)) {
            return event(chance(50) ? "message" : "signal", id("e"));
        }
        return repeats
                ? timer("Cycle", pick(List.of("R2/PT1H", "0 0 9 * * ?", "R/2020-01-31T09:00/P1M", "R1/2020-01-01/P1D")))
                : chance(50) ? timer("Duration", "P1W") : timer("Date", "2027-01-06T09:00:00");
    }

    private static String timer(String kind, String value) {
        return "<timerEventDefinition><time%1$s>%2$s</time%1$s></timerEventDefinition>".formatted(kind, value);
    }

    private String event(String kind, String id) {
        return "<%sEventDefinition %<sRef='%s'/>".formatted(kind, declare(kind, id));
    }

    private String declare(String kind, String id) {
        declarations.append("<%s id='%s' name='it-%s'/>%n".formatted(kind, id, id.startsWith(key) ? id : key + id));
        return id;
    }

    private static String external() {
        return " camunda:type='external' camunda:topic='it-work'";
    }

    private Block work(String prefix) {
        String id = id(prefix);
        RandomValueType type = pick(Stream.of(RandomValueType.values())
                .filter(any -> !any.samples.isEmpty() && !any.isTemporal())
                .toList());
        String mappings = variables.isEmpty() || chance(50) ? "" : mappings();
        String result = define(type, false);
        inputs.put(id, Map.of(result, Map.of("value", pick(type.samples))));
        return node(id, "serviceTask", external() + async(), extensions(property("workerResults", result) + mappings));
    }

    private Block userTask(String assignment) {
        String id = id("u");
        return node(id, "userTask", assignment + form(id, 2) + async(), "");
    }

    private String form(String owner, int size) {
        List<Object> fields = new ArrayList<>();
        Map<String, Object> values = new TreeMap<>();
        for (int i = 0; i < size; i++) {
            RandomValueType type = pick(Stream.of(RandomValueType.values())
                    .filter(any -> !any.component.isEmpty())
                    .toList());
            boolean personal = chance(30, Feature.PERSONAL);
            String name = define(type, personal);
            Map<String, Object> field = new TreeMap<>(Map.of(
                    "key",
                    name,
                    "type",
                    type.component,
                    "properties",
                    personal ? Map.of() : Map.of("privacy", "public")));
            if (type.isTemporal()) {
                field.putAll(Map.of("type", "datetime", "subtype", type.component));
            } else if (type == RandomValueType.LIST) {
                field.put("values", List.of(Map.of("label", "a", "value", "a"), Map.of("label", "b", "value", "b")));
            }
            fields.add(field);
            if (!chance(15, Feature.OMITTED)) {
                values.put(name, pick(type.samples));
            }
        }
        inputs.put(owner, values);
        String id = key + "-" + ++ids;
        files.put(id + ".form", JsonCodec.write(Map.of("id", id, "components", fields)));
        return " camunda:formRef='" + id + "' camunda:formRefBinding='deployment'";
    }

    private Block decision() {
        String id = key + "-" + ++ids;
        Variable input = pick(variables);
        String test = pick(input.type().conditions.stream()
                .filter(text -> !text.startsWith("$"))
                .toList());
        String result = compute(RandomValueType.NUMBER, input.personal());
        files.put(id + ".dmn", """
            <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="d%1$s" name="d" namespace="urn:random">
              <decision id="%1$s" name="fee"><decisionTable id="t" %2$s>
                <input id="i"><inputExpression id="e" typeRef="boolean"><text>%3$s</text></inputExpression></input>
                <output id="o" name="%4$s" typeRef="double"/>
                <rule id="r1"><inputEntry><text>true</text></inputEntry><outputEntry><text>10.10</text></outputEntry></rule>
                <rule id="r2"><inputEntry><text>-</text></inputEntry><outputEntry><text>20.20</text></outputEntry></rule>
              </decisionTable></decision>
            </definitions>""".formatted(
                        id,
                        chance(50) ? "hitPolicy='FIRST'" : "hitPolicy='COLLECT' aggregation='SUM'",
                        escape(test.replace("X", input.name())),
                        result));
        return node(
                "businessRuleTask",
                " camunda:decisionRef='%s' camunda:decisionRefBinding='deployment' camunda:resultVariable='%s' camunda:mapDecisionResult='singleEntry'"
                                .formatted(id, result)
                        + async(),
                "");
    }

    private String condition() {
        Variable variable = pick(variables);
        return pick(variable.type().conditions).replace("X", variable.name());
    }

    private Formula formula() {
        Variable source = pick(variables);
        RandomValueType type = chance(25)
                ? pick(List.of(RandomValueType.DURATION, RandomValueType.PERIOD, RandomValueType.CONTEXT))
                : source.type();
        String text = type == source.type() && chance(30) ? pick(List.of("X", "${X}")) : pick(type.mappings);
        return new Formula(text.replace("X", source.name()), type, source.personal() && text.contains("X"));
    }

    private String mappings() {
        Formula formula = formula();
        String input = "";
        String text = formula.text();
        if (chance(40, Feature.INPUT_MAPPING)) {
            text = compute(formula.type(), formula.personal());
            variables.removeLast(); // it is local
            input = parameter("input", text, formula.text());
        }
        use(Feature.OUTPUT_MAPPING);
        return "<camunda:inputOutput>" + input + parameter("output", compute(formula.type(), formula.personal()), text)
                + "</camunda:inputOutput>";
    }

    private Block assign(String name, String text) {
        return node("task", "", inputOutput(parameter("output", name, text)));
    }

    private String parameter(String kind, String name, String text) {
        return "<camunda:%1$sParameter name='%2$s'>%3$s</camunda:%1$sParameter>"
                .formatted(
                        kind,
                        name,
                        isFeel(text)
                                ? "<camunda:script scriptFormat='feel'>" + escape(text) + "</camunda:script>"
                                : escape(text));
    }

    private String expression(String tag, String text) {
        return "<%1$s xsi:type='tFormalExpression'%2$s>%3$s</%1$s>"
                .formatted(tag, isFeel(text) ? " language='feel'" : "", escape(text));
    }

    private boolean isFeel(String text) {
        return use(text.startsWith("$") ? Feature.JUEL : Feature.FEEL) == Feature.FEEL;
    }

    private String compute(RandomValueType type, boolean personal) {
        String name = define(type, personal);
        if (!personal) {
            computed.add(name);
        }
        return name;
    }

    private String define(RandomValueType type, boolean personal) {
        String name = id("v");
        variables.add(new Variable(name, use(type), personal));
        if (!personal) {
            publicFacts.add(name);
        }
        return name;
    }

    private static String property(String name, String value) {
        return "<camunda:properties><camunda:property name='%s' value='%s'/></camunda:properties>"
                .formatted(name, value);
    }

    private static String extensions(String content) {
        return "<extensionElements>" + content + "</extensionElements>";
    }

    private static String escape(String text) {
        return text.replace("<", "&lt;");
    }

    private String async() {
        return (chance(12, Feature.ASYNC_BEFORE) ? " camunda:asyncBefore='true'" : "")
                + (chance(12, Feature.ASYNC_AFTER) ? " camunda:asyncAfter='true'" : "");
    }

    private Block node(String tag, String attributes, String content) {
        return node(id("n"), tag, attributes, content);
    }

    private Block node(String id, String tag, String attributes, String content) {
        String name = chance(3, Feature.LONG_NAME) ? " name='" + "名".repeat(chance(99) ? 255 : 300) + "'" : "";
        xml.append("<%1$s id='%2$s'%3$s>%4$s</%1$s>%n".formatted(tag, id, attributes + name, content));
        return new Block(id);
    }

    private Block chain(Block... blocks) {
        for (int i = 1; i < blocks.length; i++) {
            flow(id("f"), blocks[i - 1], blocks[i], "");
        }
        return new Block(blocks[0].entry(), blocks[blocks.length - 1].exit());
    }

    private void flow(String id, Block from, Block to, String condition) {
        xml.append("<sequenceFlow id='%s' sourceRef='%s' targetRef='%s'>%s</sequenceFlow>%n"
                .formatted(
                        id,
                        from.exit(),
                        to.entry(),
                        condition.isEmpty() ? "" : expression("conditionExpression", condition)));
    }

    private String id(String prefix) {
        return prefix + ++ids + (chance(4, Feature.LONG_NAME) ? "_".repeat(53) : "");
    }

    private boolean chance(int percent, Feature... features) {
        boolean hit = random.nextInt(100) < percent;
        if (hit) {
            used.addAll(List.of(features));
        }
        return hit;
    }

    private <T extends Enum<?>> T use(T item) {
        used.add(item);
        return item;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}

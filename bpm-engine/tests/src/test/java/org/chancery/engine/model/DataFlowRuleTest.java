package org.chancery.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.ANALYST;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.OfficeFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.engine.conformance.CaseConformance;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each mistake gets its finding. With the message's advice applied, the model has none and a case runs to its end. */
class DataFlowRuleTest {

    private static final String FORM = """
            {"id":"f","components":[
            {"key":"n","type":"number","validate":{"required":true},"properties":{"privacy":"public"}},
            {"key":"spare","type":"number","properties":{"privacy":"public"}},
            {"key":"text","type":"textfield","properties":{"privacy":"public"}},
            {"key":"income","type":"number","validate":{"required":true}}]}""";

    private static final String TABLE = """
            <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="dd" name="d" namespace="t">
            <decision id="d" name="d"><decisionTable id="t"><input id="i"><inputExpression id="e" typeRef="number">
            <text>x</text></inputExpression></input><output id="o" name="y" typeRef="number"/><rule id="r">
            <inputEntry id="a"><text>-</text></inputEntry><outputEntry id="b"><text>1</text></outputEntry></rule>
            </decisionTable></decision><decision id="two" name="two"><decisionTable id="t2">
            <input id="i2"><inputExpression id="e2" typeRef="number"><text>n</text></inputExpression></input>
            <output id="o1" name="a" typeRef="number"/><output id="o2" name="b" typeRef="number"/><rule id="r2">
            <inputEntry id="c"><text>-</text></inputEntry><outputEntry id="c1"><text>1</text></outputEntry>
            <outputEntry id="c2"><text>2</text></outputEntry></rule></decisionTable></decision></definitions>""";

    private static final String DECIDE =
            "<businessRuleTask id='@' camunda:decisionRef='d' camunda:decisionRefBinding='deployment' camunda:resultVariable='y' camunda:mapDecisionResult='singleEntry'/>";
    private static final String SET_X = set("x", "${1}");
    private static final String READ_X = set("y", "${x + 1}");
    private static final String NOTHING = "<intermediateThrowEvent id='@'/>";
    private static final String PASS_X = "<camunda:in source='n' target='x'/>";

    private static OfficeFixture office;

    /** In the steps, {@code «wrong¦right»} marks the mistake and the advised change. */
    private record Mistake(String code, String... steps) {

        @Override
        public String toString() {
            return code;
        }
    }

    @BeforeAll
    static void open(@TempDir Path directory) throws Exception {
        office = new OfficeFixture(directory);
        office.node.organisation().enrol(List.of(AMR_LI, new Actor("p-program", "it", Set.of(), Set.of("it-worker"))));
        office.deploy(Map.of(
                "child.bpmn",
                definitions("<process id='adder' isExecutable='true'><startEvent id='c'/>" + chain("c", "end", READ_X)
                        + "<endEvent id='end'/></process>")));
    }

    @AfterAll
    static void close() throws Exception {
        office.close();
    }

    static Stream<Mistake> mistakes() {
        return Stream.of(
                new Mistake(
                        "data.never-set",
                        set("«z¦x»", "${1}"),
                        set("x", "${1}</camunda:outputParameter><camunda:outputParameter name='y'>${x}")
                                .replace("output", "input")),
                new Mistake("data.never-set", set("y", "${«m¦n» + 1}")),
                new Mistake("data.never-set", set("y", feel("for i in [{a: 1}][a > 0] return i.a + «m¦n»"))),
                new Mistake("data.never-set", set("«z¦x»", "${1}"), DECIDE),
                new Mistake("data.never-set", SET_X.replace("output", "«input¦output»"), READ_X),
                new Mistake("data.never-set", worker("it-a", "workerResults", "«z¦x»"), READ_X),
                new Mistake("data.never-set", call("«¦" + PASS_X + "»")),
                new Mistake("data.never-set", call(PASS_X + "«¦<camunda:out source='y' target='x'/>»"), READ_X),
                new Mistake(
                        "data.unset",
                        SET_X,
                        call("<camunda:in variables='all'/>«¦<camunda:out variables='all'/>»"),
                        set("z", "${y}")),
                new Mistake("data.unset", set("«z¦x»", "${0}"), choice("${n > 5}", SET_X), READ_X),
                new Mistake(
                        "data.unset",
                        choice("${n > 5}", SET_X),
                        choice("«${¦»x != null and x > 0«}¦»", NOTHING)
                                .replace(
                                        "<conditionExpression",
                                        "<conditionExpression xsi:type='tFormalExpression'«¦ language='feel'»")),
                new Mistake("data.unset", choice("${n > 5}", SET_X), set("y", feel("«¦x != null and »x > 0"))),
                new Mistake("data.unset", parallel(SET_X, set("y", "${«x¦n»}")), READ_X),
                new Mistake("data.unset", guarded("«" + duration("PT1H") + "¦<errorEventDefinition/>»")),
                new Mistake("data.never-set", worker("it-a", "workerResults", "«¦x»"), READ_X),
                new Mistake("data.never-set", worker("it-a", "workerResults", "«¦x»"), DECIDE),
                new Mistake(
                        "data.never-set",
                        call(PASS_X + "<camunda:out source='y' target='x'« local='true'¦»/>"),
                        READ_X),
                new Mistake(
                        "data.empty-loop",
                        set("«z¦x»", "${0}"),
                        parallel(SET_X, NOTHING)
                                .replace("<startEvent", repeat("${n}").replaceAll("</?task.*?>", "") + "<startEvent"),
                        READ_X),
                new Mistake(
                        "data.unset",
                        set("«z¦x»", "${0}"),
                        afterParallelBlock(choice("${n > 5}", SET_X).replace("exclusive", "inclusive")),
                        READ_X),
                new Mistake(
                        "data.unset",
                        set("«z¦x»", "${0}"),
                        afterParallelBlock(choice("${n > 5}", SET_X)
                                .replace(flow("@t", "@j"), flow("@t", "@z") + "<endEvent id='@z'/>")
                                .replace("exclusiveGateway id='@j'", "task id='@j'")),
                        READ_X),
                new Mistake(
                        "data.unset",
                        block(
                                "<parallelGateway id='@s'/><task id='@j'/><endEvent id='@z'>«<terminateEventDefinition/>¦»</endEvent>"
                                        + flow("@s", "@z") + chain("@s", "@j", SET_X)),
                        READ_X),
                new Mistake(
                        "data.unset", parallel(SET_X, set("y", "${«x¦n»}")).replace("parallel", "inclusive"), READ_X),
                new Mistake("data.handler-name", set("«notify¦x»", "${true}"), set("y", "${«notify¦x» ? 1 : 2}")),
                new Mistake(
                        "model.tenant",
                        call(PASS_X).replace("'adder'", "'adder'« camunda:calledElementTenantId='t'¦»")),
                new Mistake("data.always-empty", set("y", feel("«txet¦text» = null"))),
                new Mistake("data.optional", repeat("${«spare¦n»}")),
                new Mistake("data.optional", timer("PT${«spare¦n»}H")),
                new Mistake("data.optional", set("y", "${«¦spare != null ? »spare * 2«¦ : 0»}")),
                new Mistake("data.type", set("x", "${«text¦n»}"), READ_X),
                new Mistake("data.type", set("x", "${«text¦n»}"), set("y", feel("x * 2"))),
                new Mistake("data.type", set("x", "${«true¦1»}"), DECIDE),
                new Mistake("data.type", call("<camunda:in source='«text¦n»' target='x'/>")),
                new Mistake("data.result", choice("${n «+¦>» 1}", NOTHING)),
                new Mistake("data.personal", repeat("${«income¦n»}")),
                new Mistake("data.personal", set("x", "${«income¦n»}"), DECIDE, repeat("${y}")),
                new Mistake("data.personal", set("fact", "${income «+¦>» 1}"), NOTHING),
                new Mistake(
                        "data.personal", set("«z¦fact»", "${income > 1}"), worker("it-a", "workerInputs", "«z¦fact»")),
                new Mistake(
                        "data.several-outputs", DECIDE.replace("'d'", "'two'").replace("Entry", "«Entry¦Result»")),
                new Mistake("data.personal", set("«z¦fact»", "${income > 1}"), timer("${«z¦fact» ? 'PT1H' : 'PT2H'}")),
                new Mistake("data.personal", task("amr", "Check ${«income¦n»}")),
                new Mistake(
                        "data.personal-trigger",
                        set("x", "${income}"),
                        "<intermediateCatchEvent id='@'><conditionalEventDefinition><condition>${«income¦x» > 1}</condition></conditionalEventDefinition></intermediateCatchEvent>"),
                new Mistake(
                        "data.own-parameter",
                        SET_X,
                        choice("${x > 0}", NOTHING)
                                .replace(
                                        "<exclusiveGateway id='@s' default='@else'/>",
                                        "«" + SET_X.replace("'@'", "'@s' default='@else'")
                                                + "¦<exclusiveGateway id='@s' default='@else'/>»")),
                new Mistake(
                        "data.last-output",
                        block(
                                "<intermediateThrowEvent id='@s' camunda:asyncAfter='«true¦false»'>"
                                        + SET_X.replaceAll("</?task.*?>", "")
                                        + "<linkEventDefinition name='l'/></intermediateThrowEvent><intermediateCatchEvent id='@j'><linkEventDefinition name='l'/></intermediateCatchEvent>")),
                new Mistake("model.unknown-group", task("«arm¦amr»", "Check")),
                new Mistake("model.no-worker", worker("«¦it-»a", "anything", "1")),
                new Mistake("model.unknown-property", worker("it-a", "workerResult«¦s»", "x")),
                new Mistake("model.unknown-property", step("task", "", property("«¦custom:»colour", "red"))),
                new Mistake("model.process-property", step("task", "", "«" + property("publicFacts", "fact") + "¦»")),
                new Mistake(
                        "model.worker-property",
                        step(
                                "«task¦serviceTask»",
                                "«¦camunda:type='external' camunda:topic='it-a'»",
                                property("workerInputs", "n"))),
                new Mistake(
                        "model.message-payload",
                        step(
                                "sendTask",
                                "messageRef='m' camunda:delegateExpression='${sendMessage}'",
                                property(
                                        "recipient",
                                        "caseNumber'/><camunda:property name='messageFields' value='«¦n»")),
                        step("receiveTask", "messageRef='m'", property("messageFields", "n"))));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void adviceFixesTheMistake(Mistake mistake) {
        assertThat(findings(files("$1", mistake.steps())))
                .extracting(Finding::code)
                .containsExactly(mistake.code());

        Map<String, String> fixed = files("$2", mistake.steps());
        assertThat(findings(fixed)).isEmpty();
        office.deploy(fixed);
        String number = office.start("p", Map.of("n", 2, "income", 3));
        var engine = office.node.processEngine();
        engine.getExternalTaskService()
                .fetchAndLock(1, "w")
                .topic("it-a", 1_000)
                .execute()
                .forEach(task -> engine.getExternalTaskService().complete(task.getId(), "w", Map.of("x", 1)));
        engine.getTaskService()
                .createTaskQuery()
                .list()
                .forEach(task -> office.node.tasks().complete(AMR_LI, task.getId(), Map.of("n", 2, "income", 3)));
        office.clock.set(office.clock.instant().plus(Duration.ofHours(3)));
        engine.getManagementService()
                .createJobQuery()
                .list()
                .forEach(job -> engine.getManagementService().executeJob(job.getId()));
        office.node.runBackgroundTasks();
        assertThat(office.visited(number)).contains("end");
        assertThat(office.check(number).verdict())
                .as("%s", office.check(number))
                .isEqualTo(CaseConformance.Verdict.CONFORMANT);
    }

    @Test
    void deploymentIsRefusedWithTheExpressionAndTheElement() {
        assertThatThrownBy(() -> office.deploy(files("", READ_X, task("arm", "Check"))))
                .isInstanceOfSatisfying(EngineException.ModelRefused.class, refused -> {
                    assertThat(refused.findings()).extracting(Finding::element).containsExactly("s1", "s0");
                    assertThat(refused.findings().getLast().details())
                            .containsEntry("expression", "${x + 1}")
                            .containsEntry("name", "x");
                });
    }

    @Test
    void callMustSupplyTheDeclaredInputs() throws IOException {
        assertThatThrownBy(() -> office.deploy(OfficeFixture.sample(19, "3-call-does-not-fit")))
                .isInstanceOfSatisfying(
                        EngineException.ModelRefused.class,
                        refused -> assertThat(refused.findings())
                                .extracting(Finding::element)
                                .containsExactly("t"));
    }

    @Test
    void newVersionOfACalledProcessMustFitItsCallers() {
        office.deploy(callee("", NOTHING));
        String call = call("«¦" + PASS_X + "»").replace("adder", "callee");
        office.deploy(files("$1", call));
        assertThatThrownBy(() -> office.deploy(callee("", READ_X))).hasMessageContaining("data.caller");

        office.deploy(files("$2", call));
        office.deploy(callee("", READ_X));
        assertThat(office.visited(office.start("p", Map.of("n", 2, "income", 3))))
                .contains("end");

        Map<String, String> bound = new HashMap<>(
                files("$1", call.replace("'callee'", "'callee' camunda:calledElementBinding='deployment'")));
        bound.putAll(callee("", NOTHING));
        office.deploy(bound);
        office.deploy(callee("", READ_X));
    }

    @Test
    void deployedProcessWithoutAPlainStartCannotBeCalled() {
        office.deploy(callee(
                "<timerEventDefinition><timeCycle>R1/2020-01-01T00:00/P1D</timeCycle></timerEventDefinition>",
                NOTHING));
        assertThat(findings(files("", call("").replace("adder", "callee"))))
                .extracting(Finding::code)
                .containsExactly("bpmn.called-start");
    }

    @Test
    void computedPrioritiesAndLongTaskNamesWork() throws Exception {
        office.deploy(files("", worker("it-a' camunda:taskPriority='${n}", "a", "b"), task("amr", "Check ${text}")));
        String number = office.start("p", Map.of("n", 2, "income", 3, "text", "a".repeat(255)));
        assertThat(office.fetch(number, "it-a").at("/0/priority").asInt()).isEqualTo(2);
        assertThat(office.work(number, "it-a", "{}").body()).isEmpty();
        var task = office.node
                .processEngine()
                .getTaskService()
                .createTaskQuery()
                .processInstanceBusinessKey(number)
                .singleResult();
        assertThat(task.getName()).startsWith("Check aa").endsWith("…");
        office.node.tasks().complete(AMR_LI, task.getId(), Map.of("n", 2, "income", 3));
    }

    static Stream<Mistake> runtimeMistakes() {
        return Stream.of(
                new Mistake("value.wrong-type", task("amr' camunda:priority='${n / 3}", "Check")),
                new Mistake(
                        "value.wrong-type",
                        step("task", "camunda:asyncBefore='true' camunda:jobPriority='${spare}'", "")),
                new Mistake("value.wrong-type", worker("it-${text}", "a", "b")),
                new Mistake("value.wrong-type", step("receiveTask", "messageRef='computed'", "")),
                new Mistake(
                        "value.no-version",
                        call(PASS_X)
                                .replace(
                                        "'adder'",
                                        "'adder' camunda:calledElementBinding='version' camunda:calledElementVersion='9'")),
                new Mistake(
                        "value.no-version",
                        SET_X,
                        DECIDE.replace("'deployment'", "'versionTag' camunda:decisionRefVersionTag='z'")));
    }

    @ParameterizedTest
    @MethodSource("runtimeMistakes")
    void settingThatFailsAtRunTimeIsExplained(Mistake mistake) {
        office.deploy(files("", mistake.steps()));
        assertThatThrownBy(() -> office.start("p", Map.of("n", 2, "income", 3, "text", "a".repeat(255))))
                .isInstanceOf(EngineException.NotPermitted.class)
                .hasMessageContaining(mistake.code());
    }

    @Test
    void sampleCasesHaveNoDataFlowErrors() throws IOException {
        try (Stream<Path> samples = Files.list(Path.of("src/test/resources/samples"))) {
            for (Path sample : samples.filter(
                            path -> path.getFileName().toString().compareTo("19") < 0)
                    .toList()) {
                int number = Integer.parseInt(sample.getFileName().toString().substring(0, 2));
                Map<String, String> files =
                        OfficeFixture.sample(number, sample.toFile().list());
                assertThat(findings(files))
                        .as("%s", sample)
                        .filteredOn(finding -> !DataFlowRule.isWarning(finding))
                        .noneMatch(finding -> finding.code().matches("data.*|.*-property"));
            }
        }
    }

    @Test
    void exponentiallyManyCallsAreRefused() {
        String processes = IntStream.range(0, 40)
                .mapToObj(i -> {
                    String next = "<callActivity id='@' calledElement='p" + (i + 1) % 40 + "'/>";
                    return ("<process id='p#' isExecutable='true'><startEvent id='s#_'/>"
                                    + chain("s#_", "e#", next, next) + "<endEvent id='e#'/></process>")
                            .replace("#", "" + i);
                })
                .collect(Collectors.joining());
        assertThat(findings(Map.of("p.bpmn", definitions(processes))))
                .extracting(Finding::code)
                .contains("data.too-complex");
    }

    @Test
    void taskThatNobodyCanTakeHasAnIncidentUntilSomeoneCan() {
        Actor admin =
                new Actor("p-admin", "office", Set.of(Actor.Role.ADMINISTRATOR, Actor.Role.PROCESS_OPERATOR), Set.of());
        ProcessAdminService operations = office.node.service(ProcessAdminService.class);
        office.deploy(files("", task("amr", "Check")));
        String number = office.start("p", Map.of("n", 2, "income", 3));
        office.clock.set(office.clock.instant().plus(Duration.ofMinutes(5)));
        for (boolean onDuty : List.of(true, false, true)) {
            office.node.organisation().assignPosition(admin, AMR_LI.personId(), "", onDuty);
            office.node.runBackgroundTasks();
            long records = office.ledger.head().size();
            office.node.runBackgroundTasks();
            assertThat(office.ledger.head().size()).isEqualTo(records);
            assertThat(operations.causes(admin))
                    .extracting(ProcessAdminService.Cause::source)
                    .isEqualTo(onDuty ? List.of() : List.of(ProcessAdminService.Source.TASK));
        }
        assertThat(office.check(number).findings())
                .noneMatch(finding -> finding.kind() == CheckerFinding.Kind.DEVIATION);
    }

    private static List<Finding> findings(Map<String, String> files) {
        ModelCheckService.Result result =
                office.node.service(ModelCheckService.class).check(ANALYST, ModelFiles.of(files));
        return Stream.concat(
                        result.errors().stream(),
                        result.warnings().stream()
                                .filter(warning -> warning.code().matches("(data|model)\\..*")))
                .toList();
    }

    private static Map<String, String> files(String variant, String... steps) {
        String process = "<process id='p' isExecutable='true'><extensionElements>" + property("publicFacts", "fact")
                + "</extensionElements><startEvent id='s' camunda:formRef='f' camunda:formRefBinding='deployment'/>"
                + chain("s", "end", steps) + "<endEvent id='end'/></process>";
        return Map.of(
                "p.bpmn", definitions(process.replaceAll("«(.*?)¦(.*?)»", variant)), "f.form", FORM, "d.dmn", TABLE);
    }

    private static Map<String, String> callee(String trigger, String step) {
        return Map.of(
                "callee.bpmn",
                definitions("<process id='callee' isExecutable='true'><startEvent id='c'>" + trigger + "</startEvent>"
                        + chain("c", "end", step) + "<endEvent id='end'/></process>"));
    }

    private static String afterParallelBlock(String block) {
        return block.replace(
                flow("@b", "@s"),
                "<parallelGateway id='@p'/><parallelGateway id='@q'/>" + flow("@b", "@p") + flow("@p", "@q")
                        + chain("@p", "@q", NOTHING) + flow("@q", "@s"));
    }

    private static String definitions(String processes) {
        return "<definitions xmlns='%s' xmlns:camunda='%s' xmlns:xsi='http://www.w3.org/2001/XMLSchema-instance' targetNamespace='t'><error id='error' errorCode='no'/><message id='m' name='m'/><message id='computed' name='it-${text}'/>%s</definitions>"
                .formatted(BpmnDom.MODEL, BpmnDom.EXTENSIONS, processes);
    }

    /** Connects the steps in a row, and replaces each one's {@code @} with its id. */
    private static String chain(String from, String to, String... steps) {
        StringBuilder xml = new StringBuilder();
        for (int i = 0; i < steps.length; i++) {
            xml.append(flow(i == 0 ? from : from + (i - 1), from + i)).append(steps[i].replace("@", from + i));
        }
        return xml + flow(from + (steps.length - 1), to);
    }

    private static String flow(String from, String to) {
        return "<sequenceFlow id='%1$s-%2$s' sourceRef='%1$s' targetRef='%2$s'/>".formatted(from, to);
    }

    /** Returns a subprocess whose content leads from {@code @s} to {@code @j}. */
    private static String block(String content) {
        return "<subProcess id='@'><startEvent id='@b'/>" + flow("@b", "@s") + content + flow("@j", "@e")
                + "<endEvent id='@e'/></subProcess>";
    }

    private static String choice(String condition, String step) {
        return block(
                "<exclusiveGateway id='@s' default='@else'/><exclusiveGateway id='@j'/><sequenceFlow id='@else' sourceRef='@s' targetRef='@j'/><sequenceFlow id='@if' sourceRef='@s' targetRef='@t'><conditionExpression>"
                        + condition + "</conditionExpression></sequenceFlow>" + step.replace("@", "@t")
                        + flow("@t", "@j"));
    }

    private static String parallel(String left, String right) {
        return block("<parallelGateway id='@s'/><parallelGateway id='@j'/>" + chain("@s", "@j", left) + flow("@s", "@r")
                + right.replace("@", "@r") + flow("@r", "@j"));
    }

    /** A subprocess sets x and throws an error; the path from its boundary event reads x. */
    private static String guarded(String trigger) {
        return block("<subProcess id='@s'><startEvent id='@i'/>" + chain("@i", "@x", SET_X)
                + "<endEvent id='@x'><errorEventDefinition errorRef='error'/></endEvent></subProcess><boundaryEvent id='@c' attachedToRef='@s'>"
                + trigger
                + "</boundaryEvent>«<boundaryEvent id='@d' attachedToRef='@s'><errorEventDefinition/></boundaryEvent>"
                + flow("@d", "@j") + "¦»" + chain("@c", "@j", READ_X) + flow("@s", "@j")
                + "<exclusiveGateway id='@j'/>");
    }

    private static String step(String kind, String attributes, String extensions) {
        return "<%1$s id='@' %2$s><extensionElements>%3$s</extensionElements></%1$s>"
                .formatted(kind, attributes, extensions);
    }

    private static String set(String name, String value) {
        return step(
                "task",
                "",
                "<camunda:inputOutput><camunda:outputParameter name='%s'>%s</camunda:outputParameter></camunda:inputOutput>"
                        .formatted(name, value));
    }

    private static String feel(String text) {
        return "<camunda:script scriptFormat='feel'>" + text + "</camunda:script>";
    }

    private static String property(String name, String value) {
        return "<camunda:properties><camunda:property name='%s' value='%s'/></camunda:properties>"
                .formatted(name, value);
    }

    private static String worker(String topic, String property, String value) {
        return step("serviceTask", "camunda:type='external' camunda:topic='" + topic + "'", property(property, value));
    }

    private static String task(String group, String name) {
        return step(
                "userTask",
                "name='%s' camunda:candidateGroups='%s' camunda:formRef='f' camunda:formRefBinding='deployment'"
                        .formatted(name, group),
                "");
    }

    private static String call(String mappings) {
        return step("callActivity", "calledElement='adder'", mappings);
    }

    private static String repeat(String count) {
        return "<task id='@'><multiInstanceLoopCharacteristics><loopCardinality>" + count
                + "</loopCardinality></multiInstanceLoopCharacteristics></task>";
    }

    private static String timer(String text) {
        return "<intermediateCatchEvent id='@'>" + duration(text) + "</intermediateCatchEvent>";
    }

    private static String duration(String text) {
        return "<timerEventDefinition><timeDuration>" + text + "</timeDuration></timerEventDefinition>";
    }
}

package org.chancery.engine.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.chancery.engine.fixtures.TestActors.ANALYST;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.camunda.feel.api.FeelEngineBuilder;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.conformance.EvaluationFacts;
import org.chancery.engine.conformance.FeelEvaluator;
import org.chancery.engine.conformance.ModelExpression;
import org.chancery.engine.conformance.ProcessModelParser;
import org.chancery.engine.expression.FeelExpression;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.fixtures.TestFiles;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.scripting.CommandBudget;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.operaton.bpm.engine.impl.pvm.runtime.ExecutionImpl;
import org.operaton.bpm.engine.runtime.Incident;
import org.operaton.bpm.engine.variable.Variables;

/** Tests that no model can exhaust the engine (I10), call Java or make it open a connection. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ExpressionLimitsTest {

    private static final String EXCEEDED = "model.budget-exceeded";

    private static final String DECISION = """
            <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="d" name="d" namespace="n">%s
              <decision id="echo" name="echo"><decisionTable id="t">
                <input id="i"><inputExpression id="ie"><text>citizen</text></inputExpression></input>
                <output id="o" name="o"/>
                <rule id="r"><inputEntry id="e"><text>-</text></inputEntry>
                  <outputEntry id="oe"><text>citizen</text></outputEntry></rule>
              </decisionTable></decision>
            </definitions>""";

    private static final String PROCESS = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="t"
                xmlns:camunda="http://camunda.org/schema/1.0/bpmn" %s>
              <process id="costly" isExecutable="true">
                <startEvent id="s"/><sequenceFlow id="f1" sourceRef="s" targetRef="step"/>
                <task id="step" camunda:asyncBefore="true"><extensionElements><camunda:inputOutput>
                  <camunda:inputParameter name="x"><camunda:script scriptFormat="feel">%s</camunda:script>
                  </camunda:inputParameter></camunda:inputOutput></extensionElements></task>
                <sequenceFlow id="f2" sourceRef="step" targetRef="e"/><endEvent id="e"/>
              </process>
            </definitions>""";

    private static SharedEngine fixture;

    @BeforeAll
    static void open() {
        fixture = SharedEngine.borrow();
    }

    @AfterAll
    static void close() {
        fixture.close();
    }

    /** Bypasses the checks at deployment. */
    private static Object evaluate(String feel) {
        var variables = Variables.putValue("text", "a".repeat(4_000)).putValue("object", new StringBuilder("x"));
        return FeelExpression.parse(feel).evaluate(variables::get, ZoneOffset.UTC, CommandBudget.FEEL::spend);
    }

    private static void deploy(String name, String content) {
        fixture.models().deploy(ANALYST, name, TestFiles.files(name, content));
    }

    @Test
    void regularExpressionsDoNotBacktrack() {
        String arguments = "(\"" + "a".repeat(60) + "!\", \"^(.*a){25}$\"";
        assertThat(evaluate("matches" + arguments + ")")).isEqualTo(false);
        assertThat(evaluate("extract" + arguments + ")")).isEqualTo(List.of());
        assertThat(evaluate("count(split" + arguments + "))")).isEqualTo(BigDecimal.ONE);
        assertThat(evaluate("string length(replace" + arguments + ", \"\"))")).isEqualTo(BigDecimal.valueOf(61));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "matches(\"FooBar\", \"^foo bar$\", \"ix\")",
                "matches(pattern: \"^[\\u4e00-\\u9fa5]+$\", input: \"天山\")",
                "matches(null, \"a\")",
                "replace(\"0123456789\", \"(\\d{3})(\\d{3})(\\d{4})\", \"($1) $2-$3\")",
                "replace(\"abc\", \"x*\", \"-\")",
                "split(\";a;b;;\", \";\")",
                "split(\"abc\", \"\")",
                "extract(\"12 and 345\", \"[0-9]+\")",
                "sum(for i in 1..30, j in 1..12 return i * j)",
                "{f: function(n) n * 2, r: f(3)}.r",
                "sort([3, 1, 2], function(x, y) x < y)[item > 1]",
                "string join([\"a\", string(decimal(1 / 3, 2))], \", \")",
                "5 in (? > 3)",
                "get entries(context merge([context put({a: {}}, [\"a\", \"b\"], 1), context([{key: \"c\", value: 2}])]))",
            })
    void ordinaryExpressionsGiveCamundasResult(String feel) {
        assertThat(evaluate(feel))
                .isEqualTo(CaseValues.normalize(FeelEngineBuilder.forJava()
                        .build()
                        .evaluateExpression(feel, Map.of())
                        .result()));
    }

    static Stream<String> costlyExpressions() {
        return Stream.of(
                "for i in 1..2000000000 return i",
                "some a in 1..999, b in 1..999, c in 1..999 satisfies false",
                "every a in 1..999 satisfies every b in 1..999 satisfies every c in 1..999 satisfies true",
                "for i in 1..99 return if i = 1 then text else partial[-1] + partial[-1]",
                "string(for i in 1..99 return partial)",
                "string join(for i in 1..999 return \"\", text)",
                "replace(text, \"\", text)",
                "extract(text, \"a*b|a.{0,900}c|a\")",
                "decimal(1, 6000)",
                "exp(999999999)",
                "product(for i in 1..99 return 10 ** 900)",
                "{f: function(n) f(n), r: f(1)}.r",
                "= ".repeat(40) + "1",
                "a.".repeat(400) + "a",
                "floor(10 ** 999999999)",
                "odd(number(\"1e999999999\"))",
                "sort([1, 2], function(x, y) count(for i in 1..2000000000 return i) > 0)",
                "(".repeat(900) + "1 +");
    }

    @ParameterizedTest
    @MethodSource("costlyExpressions")
    void costlyExpressionIsStopped(String feel) {
        assertThatThrownBy(() -> evaluate(feel)).hasMessageContaining(EXCEEDED);
    }

    static Stream<String> invalidCostlyExpressions() {
        return Stream.of(
                "decimal(1, 999999999)",
                "sum(n999999999: 1)",
                "string(\"%999999999s\", 1)",
                "stddev([1, \"1e999999999\"])",
                "range(\"[date([1][true])..2]\")",
                "(".repeat(30) + "1 +",
                "(".repeat(30) + "1" + " between 1 and 2)".repeat(30));
    }

    @ParameterizedTest
    @MethodSource("invalidCostlyExpressions")
    void invalidExpressionFailsBeforeItCosts(String feel) {
        assertThatThrownBy(() -> evaluate(feel)).hasMessageContaining("model.feel-");
    }

    @Test
    void expressionsOfOneCommandShareABudget() {
        String feel = "count(for i in 1..500 return string length(text))";
        assertThat(evaluate(feel)).isEqualTo(BigDecimal.valueOf(500));
        assertThatThrownBy(() -> new CommandTransactionRunner(fixture.configuration)
                        .run(connection ->
                                Stream.generate(() -> evaluate(feel)).limit(100).toList()))
                .hasMessageContaining(EXCEEDED);
    }

    @Test
    void exceededBudgetRaisesAnIncident() {
        deploy("costly.bpmn", PROCESS.formatted("", "count(for i in 1..5000 return i) = 1"));
        String instance = fixture.engine
                .getRuntimeService()
                .startProcessInstanceByKey("costly")
                .getId();
        var jobs = fixture.engine.getManagementService();
        String job =
                jobs.createJobQuery().processInstanceId(instance).singleResult().getId();
        jobs.setJobRetries(job, 1);

        assertThatThrownBy(() -> jobs.executeJob(job));

        assertThat(fixture.engine.getRuntimeService().createIncidentQuery().list())
                .map(Incident::getIncidentMessage)
                .singleElement()
                .asString()
                .contains(EXCEEDED);
    }

    @Test
    void juelCannotMultiplyAVariableWithoutLimit() {
        var text = fixture.configuration.getExpressionManager().createExpression("${a}".repeat(240));
        var variables = new ExecutionImpl();
        variables.setVariableLocal("a", "a".repeat(4_000));
        assertThatThrownBy(() -> new CommandTransactionRunner(fixture.configuration)
                        .run(connection -> Stream.generate(() -> text.getValue(variables))
                                .limit(20)
                                .toList()))
                .hasMessageContaining(EXCEEDED);
    }

    @Test
    void loopWithoutAWaitStateIsStopped() {
        deploy("loop.bpmn", PROCESS.formatted("", "").replaceFirst("(?s)<task .*</task>", """
                <task id="step"><multiInstanceLoopCharacteristics isSequential="true">
                  <loopCardinality>#{2000000000}</loopCardinality></multiInstanceLoopCharacteristics></task>"""));
        assertThatThrownBy(() -> fixture.engine.getRuntimeService().startProcessInstanceByKey("costly"))
                .hasStackTraceContaining(EXCEEDED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "string({f: function(x) external {java: {class: \"java.lang.Math\", method signature: \"abs(int)\"}}, r: f(-1)}.r)",
                "object.class.name",
                "object.length()",
                "text.class.name",
                "[text].bytes",
                "(function() 1).evaluationContext",
                "string(now())",
            })
    void javaAndTheClockAreRefusedAtRunTime(String feel) {
        assertThatThrownBy(() -> evaluate(feel)).hasMessageContaining("model.feel");
    }

    /** RE2/J would exhaust the memory on the first, and never finish compiling the next two. */
    @ParameterizedTest
    @ValueSource(strings = {"(((a{999}){999}){999}){999}", "(?i)\u1c80", "(?i)[b-\u4e00]", "a(?=b)"})
    void unsupportedPatternIsRefusedAtDeploymentAndAtRunTime(String pattern) {
        assertThatThrownBy(() -> deploy("costly.bpmn", PROCESS.formatted("", "matches(\"a\", \"" + pattern + "\")")))
                .isInstanceOf(EngineException.ModelRefused.class);
        assertThatThrownBy(() -> evaluate("matches(\"a\", \"\" + \"" + pattern + "\")"))
                .hasMessageContaining("model.feel");
    }

    static Stream<String> costlyForAWitness() {
        return Stream.of(
                "floor(1, 99999999)", "(]1..2] or ".repeat(40), "exp(99999999)", "for i in 1..9999999 return i");
    }

    @ParameterizedTest
    @MethodSource("costlyForAWitness")
    void witnessLeavesACostlyExpressionUnchecked(String feel) {
        var facts = new EvaluationFacts(Map.of(), name -> false);
        assertThat(new FeelEvaluator(() -> ZoneOffset.UTC)
                        .evaluate(new ModelExpression(feel, "feel"), facts)
                        .known())
                .isFalse();
    }

    @Test
    void decisionEvaluatedOutsideACaseIsNotStored() {
        deploy("echo.dmn", DECISION.formatted(""));

        var result = fixture.engine
                .getDecisionService()
                .evaluateDecisionByKey("echo")
                .variables(Map.of("citizen", "650102199003074516"))
                .evaluate();

        assertThat(result.<String>getSingleEntry()).isEqualTo("650102199003074516");
        assertThat(fixture.engine
                        .getHistoryService()
                        .createHistoricDecisionInstanceQuery()
                        .count())
                .isZero();
    }

    @Test
    void schemaThatAModelNamesIsNeverFetched() throws IOException {
        List<String> fetched = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            fetched.add(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(404, -1);
            exchange.close();
        });
        server.start();
        String hint = "xmlns:xsi='http://www.w3.org/2001/XMLSchema-instance' xsi:schemaLocation='%s http://localhost:"
                + server.getAddress().getPort() + "/%s'";
        String dmn = DECISION.formatted(
                "<extensionElements><x xmlns='urn:x' " + hint.formatted("urn:x", "dmn") + "/></extensionElements>");
        String bpmn = PROCESS.formatted(hint.formatted("http://camunda.org/schema/1.0/bpmn", "bpmn"), "true");
        String usual =
                PROCESS.formatted(hint.formatted("http://www.omg.org/spec/BPMN/20100524/MODEL", "usual"), "true");
        try {
            deploy("costly.bpmn", usual);
            ProcessModelParser.parseRoot(usual.getBytes(StandardCharsets.UTF_8));
            deploy("echo.dmn", dmn);
            List<Throwable> refusals = Arrays.asList(
                    catchThrowable(() -> deploy("costly.bpmn", bpmn)),
                    catchThrowable(() -> ProcessModelParser.parseRoot(bpmn.getBytes(StandardCharsets.UTF_8))));

            assertThat(fetched).isEmpty();
            assertThat(refusals).doesNotContainNull();
        } finally {
            server.stop(0);
        }
    }
}

package org.chancery.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.model.ModelCheckFixture.condition;
import static org.chancery.engine.model.ModelCheckFixture.decisionFindings;
import static org.chancery.engine.model.ModelCheckFixture.findings;
import static org.chancery.engine.model.ModelCheckFixture.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.expression.FeelExpression;
import org.chancery.engine.expression.JuelTemplate;
import org.chancery.engine.model.lint.BpmnLinter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kie.dmn.feel.runtime.functions.BuiltInFunctions;

/**
 * Tests that expressions, conditions and decisions that access Java, the engine or the clock are rejected, and that the
 * element is reported.
 */
class HostileExpressionsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "${''.getClass().forName('java.lang.Runtime')}",
                "${''.class.forName('java.lang.Runtime').getMethod('getRuntime').invoke(null)}",
                "#{''.getClass()}",
                "${execution}",
                "${execution.processEngineServices.runtimeService}",
                "${execution.getProcessEngineServices()}",
                "${task.name}",
                "${authenticatedUserId}",
                "${caseExecution}",
                "${externalTask.id}",
                "${name.toString()}",
                "${name.class}",
                "${name['class']}",
                "${list[0]}",
                "${issueCode.run(execution)}",
                "${dateTime().plusDays(1)}",
                "${now()}",
                "${currentUser()}",
                "${fn:length(name)}",
                "${true ? ''.getClass() : 1}",
                "${1 + (''.bytes[0])}",
                "hello ${name} and ${''.getClass()}",
                "${empty name.class}",
                "${not (name.x eq 1)}",
                "${name(1)}",
                "${",
                "${name.'class'}",
            })
    void expressionBeyondVariablesAndOperatorsIsRejected(String expression) {
        assertThat(JuelTemplate.findForbidden(expression)).as(expression).isPresent();
        assertThat(findings(condition("", expression)))
                .as(expression)
                .extracting(Finding::code, Finding::element)
                .contains(tuple("model.expression", "toEnd"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "plain text",
                "${approved}",
                "${approved == true && amount > 500 || not late}",
                "${empty reason ? 'none' : reason}",
                "Case ${caseNumber}: ${-amount % 7}",
                "${(approved)}",
            })
    void variablesLiteralsAndOperatorsAreAllowed(String expression) {
        assertThat(findings(condition("", expression))).as(expression).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "now() > filed",
                "filed < today ( )",
                "date(NOW()) = filed",
                "random number() > 0.5",
                "function(x) external { java: { class: \"java.lang.Runtime\", method signature: \"exec(java.lang.String)\" } }",
                "execution.processEngineServices = null",
                "task.id = \"1\"",
                "if approved then today() else filed",
                "${source}",
                "#{source}",
                "now/**/() > filed",
                "now /* a */ /* b */ ( ) > filed",
                "now //x\n () > filed",
                "today\t() > filed",
                "`now`() > filed",
                "`today` () > filed",
                "`random number`() > 0.5",
                "`a\"b` = now() or c = \"d\"",
                "filed in [filed..today()]",
                "now\u00a0() > filed",
                "now\u2028() > filed",
                "uuid() = filed",
            })
    void feelThatWouldNotReplayOrLeavesItIsRejected(String feel) {
        assertThat(findings(condition("language=\"feel\"", feel)))
                .as(feel)
                .extracting(Finding::code, Finding::element)
                .containsExactly(tuple("model.feel", "toEnd"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "random/**/number() > 0.5",
                "approved andnow() > filed",
                "if approved thentoday() else filed",
                "if approved thenuuid () else filed"
            })
    void disguisedCallThatDoesNotParseIsRejected(String feel) throws Exception {
        String model = condition("language=\"feel\"", feel)
                .replace(
                        "<startEvent",
                        "<sequenceFlow id='other' sourceRef='s' targetRef='e'/><exclusiveGateway default='other'");
        ModelFile file = ModelFile.read("hostile.bpmn", ModelCheckFixture.bytes(model));
        assertThat(new BpmnLinter(file.name(), file.graph()).errors())
                .extracting(Finding::code, Finding::element)
                .contains(tuple("unrunnable.feel", "toEnd"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "approved",
                "outcome = \"now()\"",
                "amount > 5 // today() is not used",
                "snow = 2",
                "`now` > 1",
                "`a//b` = 1",
                "a.external = \"`now`()\""
            })
    void otherFeelIsAllowed(String feel) {
        assertThat(findings(condition("language=\"feel\"", feel))).as(feel).isEmpty();
    }

    @Test
    void conditionInAScriptLanguageOrFromAFileIsRejected() {
        assertThat(findings(condition("language=\"groovy\"", "true")))
                .extracting(Finding::code)
                .contains("model.language");
        assertThat(findings(condition("language=\"feel\" camunda:resource=\"deployment://x\"", "true")))
                .extracting(Finding::code)
                .contains("model.script");
    }

    @Test
    void decisionsAreInFeelOnly() {
        String table = """
                <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="d" name="d" namespace="n">
                  <decision id="quota" name="quota"><decisionTable id="t">
                    <input id="i"><inputExpression id="ie" %s><text>%s</text></inputExpression></input>
                    <output id="o" name="o"/>
                    <rule id="r"><inputEntry id="e"><text>%s</text></inputEntry><outputEntry id="oe"><text>1</text></outputEntry></rule>
                  </decisionTable></decision>
                </definitions>""";
        assertThat(decisionFindings(table.formatted("", "amount", "> 5"))).isEmpty();
        assertThat(decisionFindings(table.formatted("expressionLanguage='feel'", "amount", "> 5")))
                .isEmpty();
        assertThat(decisionFindings(table.formatted("expressionLanguage='groovy'", "amount", "> 5")))
                .extracting(Finding::code, Finding::element)
                .containsExactly(tuple("model.language", "ie"));
        assertThat(decisionFindings(table.formatted("expressionLanguage='juel'", "amount", "> 5")))
                .hasSize(1);
        assertThat(decisionFindings(table.formatted("", "amount", "&lt; today()")))
                .extracting(Finding::code, Finding::element)
                .containsExactly(tuple("model.feel", "e"));
    }

    /** Covers maximum-length nesting without brackets, since the parser recurses on a job thread's stack. */
    @ParameterizedTest
    @ValueSource(
            strings = {"-", "if true then ", "for x in [1] return ", "some x in [true] satisfies ", "1 + ", "1 ** "})
    void longestTextThatIsReadDoesNotEndTheStack(String part) throws Exception {
        String text = part.repeat((JuelTemplate.MAX_LENGTH - 1) / part.length()) + "1";

        AtomicReference<Throwable> ended = new AtomicReference<>();
        Thread job = new Thread(() -> {
            try {
                FeelExpression.parse(text).evaluate(name -> null, ZoneOffset.UTC);
            } catch (EngineException e) {
                assertThat(e.code()).isIn(FeelExpression.TOO_COSTLY, FeelExpression.TYPE_ERROR);
            }
        });
        job.setUncaughtExceptionHandler((thread, e) -> ended.set(e));
        job.start();
        job.join();
        assertThat(ended).hasNullValue();
    }

    @Test
    void lengthAndDepthEndInAFindingAndNeverTheStack() {
        assertThat(findings(condition("language=\"feel\"", "name = \"" + "x".repeat(200_000) + "\" or now() = filed")))
                .extracting(Finding::code)
                .containsExactly("model.expression-long", "model.feel");
        assertThat(findings(condition("language=\"feel\"", "(".repeat(31) + "1" + ")".repeat(31) + " = 1")))
                .extracting(Finding::code, Finding::element)
                .containsExactly(tuple("model.expression-long", "toEnd"));
        assertThat(findings(condition("language=\"feel\"", "(".repeat(30) + "1" + ")".repeat(30) + " = 1")))
                .isEmpty();
        assertThat(findings(condition("", "${" + "(".repeat(50_000) + "1" + ")".repeat(50_000) + "}")))
                .extracting(Finding::code, Finding::element)
                .containsExactly(tuple("model.expression-long", "toEnd"));
        assertThat(findings(condition("", "${1" + "+1".repeat(100_000) + "}")))
                .extracting(Finding::code)
                .containsExactly("model.expression-long");
        int deep = 20_000;
        assertThat(findings(process("<subProcess>".repeat(deep) + "</subProcess>".repeat(deep))))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.code()).isEqualTo("model.too-deep");
                    assertThat(finding.details()).containsEntry("max", ModelFile.MAX_DEPTH);
                });
        assertThat(findings(process("<subProcess>".repeat(80) + "</subProcess>".repeat(80))))
                .isEmpty();
    }

    /** Fails when FEEL gains a function, so that it is reviewed for whether the parser must reject it. */
    @Test
    void feelFunctionsMatchTheReviewedList() throws IOException {

        Set<String> names = new TreeSet<>();
        Stream.of(BuiltInFunctions.getFunctions()).forEach(function -> names.add(function.getName()));
        List<String> known;
        try (InputStream list = HostileExpressionsTest.class.getResourceAsStream("feel-functions.txt")) {
            known = new String(list.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        }
        assertThat(names).containsExactlyElementsOf(known);
        assertThat(names)
                .filteredOn(name -> catchThrowable(() -> FeelExpression.parse(name + "(1)")) != null)
                .containsExactly("decision table", "now", "today");
    }
}

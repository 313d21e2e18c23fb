package org.chancery.engine.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.model.ModelCheckFixture.bytes;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The form and the table return yes, no or later. A gateway without a default flow must cover all three. */
class GatewayCoverageRuleTest {

    private static final String FORM = """
            {"id":"f","components":[{"type":"radio","key":"a","properties":{"privacy":"public"},
              "values":[{"value":"yes"},{"value":"no"},{"value":"later"}]}]}""";

    private static final String TABLE = """
            <definitions xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/'><decision id='d'><decisionTable>
              <output name='verdict'/><output name='why'/>%s%s%s</decisionTable></decision></definitions>""".formatted(row("yes"), row("no"), row("later"));

    private static final String CLERK = "<userTask id='step' camunda:formRef='f'/>";

    @Test
    void optionOfTheFormBeforeItThatNoFlowTakesIsRejected() {
        assertThat(uncoveredValues(CLERK, "", "a = \"yes\"", "a = \"no\"")).containsExactly("g later");
        assertThat(uncoveredValues(CLERK, "", "${a == 'later'}", "${a == 'no'}"))
                .containsExactly("g yes");
        assertThat(uncoveredValues(CLERK, "", "a = \"yes\"", "a in (\"no\", \"later\")"))
                .isEmpty();
        assertThat(uncoveredValues(CLERK, "default='other'", "a = \"yes\"", "a = \"no\""))
                .isEmpty();
    }

    @Test
    void decisionResultThatNoFlowTakesIsRejected() {
        String whole = "<businessRuleTask id='step' camunda:decisionRef='d' camunda:resultVariable='a'/>";
        assertThat(uncoveredValues(whole, "", "a = \"yes\"", "a = \"no\"")).containsExactly("g later");
        assertThat(uncoveredValues(mapping("decisionResult[1].verdict"), "", "a = \"yes\"", "a = \"no\""))
                .containsExactly("g later");
        assertThat(uncoveredValues(mapping("${decisionResult.singleResult.why}"), "", "a = \"yes\"", "a = \"no\""))
                .containsExactly("g because");
    }

    @Test
    void uncertainValuesProduceNoFinding() {
        assertThat(uncoveredValues(CLERK, "", "a = \"yes\"", "a != \"yes\"")).isEmpty();
        assertThat(uncoveredValues(CLERK, "", "a = \"yes\"", "a in (\"no\", b)"))
                .isEmpty();
        assertThat(uncoveredValues(CLERK, "", "b = \"yes\"", "b = \"no\"")).isEmpty();
        assertThat(uncoveredValues(mapping("lower case(b)"), "", "a = \"yes\"", "a = \"no\""))
                .isEmpty();
    }

    private static List<String> uncoveredValues(String step, String gateway, String one, String other) {
        String flow =
                "<sequenceFlow id='%s' sourceRef='g'><conditionExpression>%s</conditionExpression></sequenceFlow>";
        String process = ModelCheckFixture.process(step + "<sequenceFlow id='in' sourceRef='step' targetRef='g'/>"
                + "<exclusiveGateway id='g' " + gateway + "/>" + flow.formatted("one", one)
                + flow.formatted("other", other));
        return ModelCheckFixture.CHECK
                .check(Map.of("p.bpmn", bytes(process), "f.form", bytes(FORM), "d.dmn", bytes(TABLE)), key -> false)
                .stream()
                .filter(found -> found.code().equals("model.answer-without-flow"))
                .map(found -> found.element() + " " + found.details().get("value"))
                .toList();
    }

    private static String mapping(String expression) {
        return """
                <businessRuleTask id='step' camunda:decisionRef='d'><extensionElements><camunda:inputOutput>
                <camunda:outputParameter name='a'>%s</camunda:outputParameter>
                </camunda:inputOutput></extensionElements></businessRuleTask>""".formatted(expression);
    }

    private static String row(String verdict) {
        String entry = "<outputEntry><text>\"%s\"</text></outputEntry>";
        return "<rule>" + entry.formatted(verdict) + entry.formatted("because") + "</rule>";
    }
}

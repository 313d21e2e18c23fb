package org.chancery.engine.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.comparison.DecisionChangesTest.TABLE;
import static org.chancery.engine.comparison.ProcessChangesTest.PROCESS;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests semantic changes that an attacker disguises to get them approved unnoticed. */
class DisguisesTest {

    private static final String FORM = """
            {"id":"f","components":[
             {"type":"checkbox","key":"debts","label":"Has debts","validate":{"required":true}},
             {"type":"radio","key":"verdict","values":[{"value":"y","label":"Grant"},{"value":"n","label":"Refuse"}]},
             {"type":"text","id":"note","text":"Tick if true."}]}""";

    private static void assertGrave(List<String> told) {
        assertThat(told).isNotEmpty().noneMatch(line -> line.startsWith("COSMETIC"));
    }

    @Test
    void theWordsByWhichPeopleAnswerAFormChangeOutcomes() {
        assertGrave(Told.of("f.form", FORM, "Grant", "@", "Refuse", "Grant", "@", "Refuse"));
        assertGrave(Told.of("f.form", FORM, "Has debts", "Has no debts"));
        assertGrave(Told.of("f.form", FORM, "if true", "if false"));
        assertGrave(Told.of("f.form", FORM, "true.\"}", "true.\"},{\"type\":\"text\",\"text\":\"Or not.\"}"));
    }

    @Test
    void soDoTheTextsThatStandInTheirPlace() {
        for (String key : List.of("field.debts", "help.debts", "option.verdict.y", "text.note")) {
            Map<String, String> none = Map.of("f.form", FORM, "p_en.properties", "");
            Map<String, String> one = Map.of("f.form", FORM, "p_en.properties", key + "=Yes");
            Map<String, String> twice = Map.of("f.form", FORM, "p_en.properties", key + "=Yes\n" + key + "=No");
            assertGrave(Told.between(none, one));
            assertGrave(Told.between(one, none));
            assertGrave(Told.between(one, twice));
        }
    }

    @Test
    void aRuleOfAFieldCannotBeTakenAwayBehindAMemberThatLooksLikeIt() {
        assertGrave(Told.of("f.form", FORM, "\"validate\":{\"required\":true}", "\"validate/validate.required\":true"));
        assertGrave(Told.of("f.form", FORM, "true}", "true},\"validate\":{}"));
        assertGrave(Told.of("f.form", FORM, "true}", "true},\"options\":[1]"));
    }

    @Test
    void theNamespaceOfDecisionsIsNotThatOfProcesses() {
        assertGrave(Told.of("p.bpmn", PROCESS, "schema/1.0/bpmn", "schema/1.0/dmn"));
        assertGrave(Told.of(
                "p.bpmn",
                PROCESS,
                "c:candidateGroups=\"amr\"",
                "c:candidateGroups='tax' xmlns:z='http://camunda.org/schema/1.0/dmn' z:candidateGroups='amr'"));
        assertGrave(Told.of(
                "p.bpmn",
                PROCESS,
                "<conditionExpression ",
                "<conditionExpression xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/' "));
        assertGrave(Told.of("q.dmn", TABLE, "id=\"d\"", "id='d' expressionLanguage='http://www.w3.org/1999/XPath'"));
    }

    @Test
    void whatTheEngineMightReadIsNoDrawing() {
        assertGrave(Told.of(
                        "p.bpmn",
                        PROCESS,
                        "</di:BPMNPlane>",
                        "<property xmlns='http://operaton.org/schema/1.0/bpmn' name='a' value='b'/></di:BPMNPlane>")
                .subList(0, 1));
    }

    @Test
    void aNewFileOrDecisionIsToldWithAllThatIsInIt() {
        assertThat(Told.between(
                        Map.of(), Map.of("p.bpmn", PROCESS, "q.dmn", TABLE, "f.form", FORM, "t.properties", "a=b")))
                .contains(
                        "CHANGES The file q.dmn is new.",
                        "CHANGES The flow from “Fit?” to “Granted” is new. [condition: score > 50]",
                        "CHANGES Row 3 of “Quota” is new. [when size: 3, when risk: 9, then monthly: 50]",
                        "CHANGES The texts in t.properties, text “a”: was not set, is “b”.")
                .anyMatch(line -> line.contains("“Has debts”") && line.contains("required: true"));
        String none = TABLE.replaceAll("(?s)<decision .*</decision>", "");
        assertThat(Told.between(Map.of("q.dmn", none), Map.of("q.dmn", TABLE)))
                .contains("CHANGES Row 1 of “Quota” is new. [when size: 1, then monthly: 10]");
        assertThat(Told.between(Map.of(), Map.of("q.dmn", "<"))).anyMatch(line -> line.contains("cannot be read"));
    }

    @Test
    void theEndOfALongExpressionIsNotHiddenBehindItsBeginning() {
        String padding = " and 1 = 1".repeat(100);
        String padded = Told.edited(PROCESS, "> 50", "> 50" + padding + " and fit");
        assertThat(Told.of("p.bpmn", padded, "> 50", "> 51", "and fit", "or bribed"))
                .singleElement()
                .asString()
                .contains("> 51", "or bribed");
        String condition = "<conditionExpression>true" + padding + " or bribed</conditionExpression>";
        assertThat(Told.of("p.bpmn", PROCESS, "\"refused\"/>", "\"refused\">" + condition + "</sequenceFlow>"))
                .singleElement()
                .asString()
                .contains("or bribed");
    }

    @Test
    void commentsDoNotHideAPieceOfAnExpressionAndWhatCannotBeSeenIsSpeltOut() {
        assertThat(Told.of("p.bpmn", PROCESS, "> 50", "> 50<!-- --><![CDATA[0]]>"))
                .singleElement()
                .asString()
                .endsWith("is “score > 500”.");
        assertThat(Told.of("p.bpmn", PROCESS, "\"amr\"", "\"a&#x200B;mr&#x202E;\""))
                .containsExactly("BREAKS The task “Check”, department: was “amr”, is “a[U+200B]mr[U+202E]”.");
    }
}

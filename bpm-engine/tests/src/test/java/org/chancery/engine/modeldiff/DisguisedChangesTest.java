package org.chancery.engine.modeldiff;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.modeldiff.BpmnDiffTest.PROCESS;
import static org.chancery.engine.modeldiff.DmnDiffTest.TABLE;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests semantic changes that an attacker disguises to get them approved unnoticed. */
class DisguisedChangesTest {

    private static final String FORM = """
            {"id":"f","components":[
             {"type":"checkbox","key":"debts","label":"Has debts","validate":{"required":true}},
             {"type":"radio","key":"verdict","values":[{"value":"y","label":"Grant"},{"value":"n","label":"Refuse"}]},
             {"type":"text","id":"note","text":"Tick if true."}]}""";

    private static void assertNotCosmetic(List<String> changes) {
        assertThat(changes).isNotEmpty().noneMatch(line -> line.startsWith("COSMETIC"));
    }

    @Test
    void wordsByWhichPeopleAnswerAFormChangeOutcomes() {
        assertNotCosmetic(ModelDiffFixture.of("f.form", FORM, "Grant", "@", "Refuse", "Grant", "@", "Refuse"));
        assertNotCosmetic(ModelDiffFixture.of("f.form", FORM, "Has debts", "Has no debts"));
        assertNotCosmetic(ModelDiffFixture.of("f.form", FORM, "if true", "if false"));
        assertNotCosmetic(
                ModelDiffFixture.of("f.form", FORM, "true.\"}", "true.\"},{\"type\":\"text\",\"text\":\"Or not.\"}"));
    }

    @Test
    void translationsOfFormTextsChangeOutcomes() {
        for (String key : List.of("field.debts", "help.debts", "option.verdict.y", "text.note")) {
            Map<String, String> none = Map.of("f.form", FORM, "p_en.properties", "");
            Map<String, String> one = Map.of("f.form", FORM, "p_en.properties", key + "=Yes");
            Map<String, String> twice = Map.of("f.form", FORM, "p_en.properties", key + "=Yes\n" + key + "=No");
            assertNotCosmetic(ModelDiffFixture.between(none, one));
            assertNotCosmetic(ModelDiffFixture.between(one, none));
            assertNotCosmetic(ModelDiffFixture.between(one, twice));
        }
    }

    @Test
    void ruleOfAFieldCannotBeTakenAwayBehindAMemberThatLooksLikeIt() {
        assertNotCosmetic(ModelDiffFixture.of(
                "f.form", FORM, "\"validate\":{\"required\":true}", "\"validate/validate.required\":true"));
        assertNotCosmetic(ModelDiffFixture.of("f.form", FORM, "true}", "true},\"validate\":{}"));
        assertNotCosmetic(ModelDiffFixture.of("f.form", FORM, "true}", "true},\"options\":[1]"));
    }

    @Test
    void namespaceOfDecisionsIsNotThatOfProcesses() {
        assertNotCosmetic(ModelDiffFixture.of("p.bpmn", PROCESS, "schema/1.0/bpmn", "schema/1.0/dmn"));
        assertNotCosmetic(ModelDiffFixture.of(
                "p.bpmn",
                PROCESS,
                "c:candidateGroups=\"amr\"",
                "c:candidateGroups='tax' xmlns:z='http://camunda.org/schema/1.0/dmn' z:candidateGroups='amr'"));
        assertNotCosmetic(ModelDiffFixture.of(
                "p.bpmn",
                PROCESS,
                "<conditionExpression ",
                "<conditionExpression xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/' "));
        assertNotCosmetic(ModelDiffFixture.of(
                "q.dmn", TABLE, "id=\"d\"", "id='d' expressionLanguage='http://www.w3.org/1999/XPath'"));
    }

    @Test
    void executableContentIsNotTreatedAsLayout() {
        assertNotCosmetic(ModelDiffFixture.of(
                        "p.bpmn",
                        PROCESS,
                        "</di:BPMNPlane>",
                        "<property xmlns='http://operaton.org/schema/1.0/bpmn' name='a' value='b'/></di:BPMNPlane>")
                .subList(0, 1));
    }

    @Test
    void newFileOrDecisionIsReportedWithAllThatIsInIt() {
        assertThat(ModelDiffFixture.between(
                        Map.of(), Map.of("p.bpmn", PROCESS, "q.dmn", TABLE, "f.form", FORM, "t.properties", "a=b")))
                .contains(
                        "CHANGES The file q.dmn is new.",
                        "CHANGES The flow from “Fit?” to “Granted” is new. [condition: score > 50]",
                        "CHANGES Row 3 of “Quota” is new. [when size: 3, when risk: 9, then monthly: 50]",
                        "CHANGES The texts in t.properties, text “a”: was not set, is “b”.")
                .anyMatch(line -> line.contains("“Has debts”") && line.contains("required: true"));
        String none = TABLE.replaceAll("(?s)<decision .*</decision>", "");
        assertThat(ModelDiffFixture.between(Map.of("q.dmn", none), Map.of("q.dmn", TABLE)))
                .contains("CHANGES Row 1 of “Quota” is new. [when size: 1, then monthly: 10]");
        assertThat(ModelDiffFixture.between(Map.of(), Map.of("q.dmn", "<")))
                .anyMatch(line -> line.contains("cannot be read"));
    }

    @Test
    void endOfALongExpressionIsNotHiddenBehindItsBeginning() {
        String padding = " and 1 = 1".repeat(100);
        String padded = ModelDiffFixture.applyEdits(PROCESS, "> 50", "> 50" + padding + " and fit");
        assertThat(ModelDiffFixture.of("p.bpmn", padded, "> 50", "> 51", "and fit", "or bribed"))
                .singleElement()
                .asString()
                .contains("> 51", "or bribed");
        String condition = "<conditionExpression>true" + padding + " or bribed</conditionExpression>";
        assertThat(ModelDiffFixture.of(
                        "p.bpmn", PROCESS, "\"refused\"/>", "\"refused\">" + condition + "</sequenceFlow>"))
                .singleElement()
                .asString()
                .contains("or bribed");
    }

    @Test
    void commentsAndInvisibleCharactersCannotHideChanges() {
        assertThat(ModelDiffFixture.of("p.bpmn", PROCESS, "> 50", "> 50<!-- --><![CDATA[0]]>"))
                .singleElement()
                .asString()
                .endsWith("is “score > 500”.");
        assertThat(ModelDiffFixture.of("p.bpmn", PROCESS, "\"amr\"", "\"a&#x200B;mr&#x202E;\""))
                .containsExactly("BREAKS The task “Check”, department: was “amr”, is “a[U+200B]mr[U+202E]”.");
    }
}

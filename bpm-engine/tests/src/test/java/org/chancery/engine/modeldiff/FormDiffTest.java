package org.chancery.engine.modeldiff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FormDiffTest {

    private static final String PHONE = """
            {"type":"textfield","id":"c1","key":"phone","label":"Phone","validate":{"maxLength":11},
             "properties":{"privacy":"personal","subject":"agent"}}""";
    private static final String KIND = """
            {"type":"select","key":"kind","label":"Kind","values":[{"value":"a","label":"A"},{"value":"b","label":"B"}]}""";
    private static final String FORM = """
            {"id":"apply","components":[%s,%s,{"type":"group","id":"g","label":"More","components":[]},
             {"type":"group","id":"h","label":"Hidden","conditional":{"hide":"=true"},"components":[ ]}]}""".formatted(PHONE, KIND);

    private static List<String> diff(String... edits) {
        return ModelDiffFixture.of("apply.form", FORM, edits);
    }

    @Test
    void changedRuleOfAFieldIsOneNamedChange() {
        assertThat(diff(":11", ":20"))
                .containsExactly("CHANGES The field “Phone” of the form “apply”, maximum length: was “11”, is “20”.");
    }

    @Test
    void dataSubjectChangesOutcomes() {
        assertThat(diff("\"personal\",\"subject\":\"agent\"", "\"public\""))
                .containsExactly(
                        "CHANGES The field “Phone” of the form “apply”, personal or public: was “personal”, is “public”.",
                        "CHANGES The field “Phone” of the form “apply”, data subject: was “agent”, is no longer set.");
    }

    @Test
    void newFieldIsReportedWithItsRules() {
        assertThat(
                        diff(
                                KIND,
                                KIND
                                        + ",{\"type\":\"number\",\"key\":\"n\",\"label\":\"Staff\",\"validate\":{\"required\":true}}"))
                .containsExactly("CHANGES The field “Staff” of the form “apply” is new. "
                        + "[type: number, key: n, label: Staff, required: true]");
    }

    @Test
    void optionsCountAndSoDoTheirLabels() {
        assertThat(diff("\"value\":\"b\"", "\"value\":\"c\"", "\"A\"", "\"Ay\""))
                .containsExactly(
                        "CHANGES The field “Kind” of the form “apply”, label of the option “a”: was “A”, is “Ay”.",
                        "CHANGES The field “Kind” of the form “apply”, option “b”: removed.",
                        "CHANGES The field “Kind” of the form “apply”, label of the option “b”: was “B”, is no longer set.",
                        "CHANGES The field “Kind” of the form “apply”, option “c”: added.",
                        "CHANGES The field “Kind” of the form “apply”, label of the option “c”: was not set, is “B”.");
    }

    @Test
    void moveIsCosmeticUnlessTheNewPlaceHasRulesOrWordsOfItsOwn() {
        assertThat(diff(PHONE + "," + KIND, KIND + "," + PHONE))
                .singleElement()
                .asString()
                .startsWith("COSMETIC");
        assertThat(diff(PHONE + ",", "", "[]", "[" + PHONE + "]"))
                .containsExactly("CHANGES The field “Phone” of the form “apply” was moved from “apply” into “More”.");
        assertThat(diff(PHONE + ",", "", "[ ]", "[" + PHONE + "]"))
                .containsExactly("CHANGES The field “Phone” of the form “apply” was moved from “apply” into “Hidden”.");
    }

    @Test
    void defaultsAddedByTheEditorAreNoChange() {
        assertThat(diff(
                        "{\"id\":\"apply\",",
                                "{\"id\":\"apply\",\"schemaVersion\":19,\"exporter\":{\"name\":\"form-js\"},",
                        "\"key\":\"kind\"",
                                "\"id\":\"Field_1\",\"layout\":{\"row\":\"Row_1\",\"columns\":null},\"key\":\"kind\"",
                        "{\"maxLength\"", "{\"required\":false,\"maxLength\""))
                .isEmpty();
    }
}

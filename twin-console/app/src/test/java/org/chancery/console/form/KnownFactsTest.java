package org.chancery.console.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class KnownFactsTest {

    private static final String FORM = """
            {"id": "f", "components": [
              {"type": "group", "id": "company", "components": [
                {"type": "text", "id": "heading", "text": "Your company"},
                {"type": "textfield", "key": "firm", "properties": {"fromAccount": "company"}}]},
              {"type": "group", "id": "person", "components": [
                {"type": "textfield", "key": "who", "validate": {"maxLength": 5}, "properties": {"fromAccount": "name"}},
                {"type": "textfield", "key": "number", "properties": {"fromAccount": "identifier", "check": "citizen-id"}},
                {"type": "textfield", "key": "mobile", "properties": {"fromAccount": "phone"}},
                {"type": "textfield", "key": "tel", "validate": {"validationType": "phone"}, "properties": {"fromAccount": "phone"}}]}]}""";

    @Test
    void fixedValuesLeaveTheFormWithAnyGroupThatOnlyTheyFilled() {
        KnownFacts known = KnownFacts.of(FORM, Map.of("company", "云杉", "name", "Ann", "identifier", "USA-123456789"));

        assertThat(known.values()).isEqualTo(Map.of("firm", "云杉", "who", "Ann", "number", "USA-123456789"));
        assertThat(known.facts()).extracting(KnownFacts.Fact::neighbour).containsExactly("", "mobile", "mobile");
        assertThat(JsonMapper.shared().readTree(known.schema()).findValuesAsString("key"))
                .containsExactly("mobile", "tel");
        assertThat(known.schema()).doesNotContain("Your company");
    }

    @Test
    void valueThatItsFieldWouldRefuseStaysAQuestion() {
        KnownFacts known = KnownFacts.of(FORM, Map.of("company", "", "name", "Annabel", "identifier", "A1234"));

        assertThat(known.facts()).isEmpty();
        assertThat(known.schema()).isEqualTo(FORM);
    }

    @Test
    void savedNumberGetsItsCountryCodeWhereAFieldNeedsIt() {
        assertThat(AccountPrefill.fill(FORM, Map.of("phone", "13909912345")))
                .isEqualTo(Map.of("mobile", "13909912345", "tel", "+8613909912345"));
    }
}

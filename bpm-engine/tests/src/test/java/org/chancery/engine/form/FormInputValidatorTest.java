package org.chancery.engine.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.InvalidInput.Problem;
import org.chancery.engine.api.bundle.FieldValidator;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.form.LongTextSplitter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class FormInputValidatorTest {

    private static final String FORM = """
            {"id":"apply","type":"default","components":[
              {"type":"text","text":"# Apply"},
              {"type":"group","components":[
                {"type":"textfield","key":"company","label":"Name",
                 "validate":{"required":true,"minLength":2,"maxLength":60},
                 "properties":{"privacy":"public","title":"true"}},
                {"type":"textfield","key":"citizen","properties":{"check":"even"}}]},
              {"type":"textfield","key":"postcode","validate":{"pattern":"^[0-9]{6}$"},"properties":{"privacy":"public"}},
              {"type":"number","key":"capital","validate":{"min":1,"max":1000}},
              {"type":"number","key":"share"},
              {"type":"number","key":"staff","decimalDigits":0},
              {"type":"number","key":"percent","decimalDigits":2},
              {"type":"datetime","subtype":"datetime","key":"at"},
              {"type":"datetime","subtype":"time","key":"from"},
              {"type":"taglist","key":"tags"},
              {"type":"checkbox","key":"agreed"},
              {"type":"select","key":"kind","values":[{"label":"A","value":"a"},{"label":"B","value":"b"}]},
              {"type":"datetime","subtype":"date","key":"opens"},
              {"type":"textfield","key":"code","readonly":true},
              {"type":"dynamiclist","path":"holders","components":[
                {"type":"textfield","key":"id","validate":{"required":true},"properties":{"check":"even"}}]}]}""";

    private final FormInputValidator input = new FormInputValidator(Map.of(
            "even", value -> value.length() % 2 == 0 ? Optional.empty() : Optional.of("citizen-id.check-digit")));

    @Test
    void valuesComeBackTypedAndInFormOrder() throws Exception {
        Map<String, Object> values = input.validate(
                FormSchema.parse(FORM),
                Map.of(
                        "kind", "b",
                        "company", "天山乳业",
                        "capital", "12.50",
                        "staff", "2.0",
                        "percent", 33.50,
                        "agreed", true,
                        "opens", "2026-11-23",
                        "citizen", " 12 ",
                        "code", "sent back by the screen",
                        "holders", List.of(Map.of("id", "1234"))));
        assertThat(values)
                .containsExactly(
                        entry("company", "天山乳业"),
                        entry("citizen", "12"),
                        entry("capital", new BigDecimal("12.5")),
                        entry("staff", BigDecimal.TWO),
                        entry("percent", new BigDecimal("33.5")),
                        entry("agreed", true),
                        entry("kind", "b"),
                        entry("opens", LocalDate.of(2026, 11, 23)),
                        entry("holders", List.of(Map.of("id", "1234"))));
    }

    @Test
    void whateverItsKindAFieldIsPersonalUnlessTheFormSaysOtherwise() throws Exception {
        FormSchema form = FormSchema.parse(FORM);
        assertThat(form.fields().stream().filter(field -> !field.personal()).map(FormField::key))
                .containsExactly("company", "postcode");
        assertThat(form.fields()).extracting(FormField::kind).contains(FormField.Kind.values());
    }

    @Test
    void publicListHoldsNothingPersonal() throws Exception {
        String item = "{\"type\":\"textfield\",\"key\":\"id\",\"properties\":{\"privacy\":\"public\"}}";
        String list = "{\"id\":\"f\",\"components\":[{\"type\":\"dynamiclist\",\"path\":\"holders\","
                + "\"properties\":{\"privacy\":\"public\"},\"components\":[{\"type\":\"group\",\"components\":[" + item
                + "]}]}]}";
        assertThat(FormSchema.parse(list).fields())
                .extracting(FormField::personal)
                .containsExactly(false);
        for (String other : new String[] {
            list.replace("\"public\"}}]", "\"personal\"}}]"),
            list.replace(",\"properties\":{\"privacy\":\"public\"}}]", "}]")
        }) {
            assertThat(other).isNotEqualTo(list);
            assertThatThrownBy(() -> FormSchema.parse(other)).hasMessage("form.personal-in-public 'id'");
        }
    }

    @Test
    void storedValueIsTheValidatedOne() throws Exception {
        FieldValidator upper = new FieldValidator() {
            @Override
            public String normalize(String entered) {
                return entered.strip().toUpperCase(Locale.ROOT);
            }

            @Override
            public Optional<String> validate(String value) {
                return value.equals("AB") ? Optional.empty() : Optional.of("field.pattern");
            }
        };
        FormSchema form = FormSchema.parse(FORM.replaceFirst("\"required\":true,\"minLength\"", "\"minLength\""));
        FormInputValidator checking = new FormInputValidator(Map.of("even", upper));
        assertThat(checking.validate(form, Map.of("citizen", " ab", "holders", List.of(Map.of("id", "aB ")))))
                .containsExactly(entry("citizen", "AB"), entry("holders", List.of(Map.of("id", "AB"))));
    }

    @Test
    void fieldWithAnUnavailableCheckIsRejected() throws Exception {
        FormSchema form = FormSchema.parse(FORM);
        Map<String, Object> entered =
                Map.of("company", "Tianshan", "citizen", "12", "holders", List.of(Map.of("id", "12")));
        assertThatThrownBy(() -> new FormInputValidator(Map.of()).validate(form, entered))
                .isInstanceOfSatisfying(
                        InvalidInput.class,
                        rejection -> assertThat(rejection.problems())
                                .containsExactly(
                                        new Problem("citizen", "field.check-missing", Map.of("check", "even")),
                                        new Problem("holders[0].id", "field.check-missing", Map.of("check", "even"))));
    }

    @Test
    void sharesInSeveralListsMustReachTheirTotalTogether() throws Exception {
        FormSchema form = FormSchema.parse("""
                {"id": "shares", "components": [
                  {"type": "dynamiclist", "path": "people", "components": [
                    {"type": "number", "key": "share", "properties": {"total": "100"}}]},
                  {"type": "dynamiclist", "path": "firms", "components": [
                    {"type": "number", "key": "stake", "properties": {"total": "100"}}]}]}""");
        List<?> people = List.of(Map.of("share", "33.33"), Map.of("share", 33.33));

        assertThat(input.validate(form, Map.of("people", people, "firms", List.of(Map.of("stake", "33.34")))))
                .containsKeys("people", "firms");
        assertThatThrownBy(() -> input.validate(form, Map.of("people", people)))
                .isInstanceOfSatisfying(
                        InvalidInput.class,
                        rejection -> assertThat(rejection.problems())
                                .containsExactly(new Problem(
                                        "people[1].share",
                                        "field.total",
                                        Map.of("sum", new BigDecimal("66.66"), "total", new BigDecimal("100")))));
    }

    @Test
    void longTextContinuesInTheNextFieldsAndLosesNothing() throws Exception {
        FormSchema form = FormSchema.parse("""
                {"id": "policy", "components": [{"type": "textarea", "key": "text"},
                  {"type": "textarea", "key": "text2"}, {"type": "textarea", "key": "text3"}]}""");
        String first = "a".repeat(3000);
        String second = "b".repeat(3000);
        String third = "c".repeat(3000);

        assertThat(input.validate(form, Map.of("text", first + "\n" + second, "text2", third)))
                .isEqualTo(Map.of("text", first, "text2", second, "text3", third));
        assertThat(input.validate(form, Map.of("text", "a".repeat(3999) + "𠮷")))
                .isEqualTo(Map.of("text", "a".repeat(3999), "text2", "𠮷"));
        assertThat(problems(form, Map.of("text", "a".repeat(12_001))))
                .extracting(Problem::code)
                .containsExactly("field.too-long");
    }

    @Test
    void continuedTextIsEditedAsOneButAnotherQuestionIsNot() throws Exception {
        FormSchema form = FormSchema.parse("""
                {"id": "policy", "components": [{"type": "textarea", "key": "text"},
                  {"type": "textarea", "key": "text2", "conditional": {"hide": "=text2 = \\"\\""}},
                  {"type": "textfield", "key": "line"}, {"type": "textfield", "key": "line2"}]}""");

        assertThat(LongTextSplitter.join(form, Map.of("text", "a", "text2", "b", "line", "c", "line2", "d")))
                .isEqualTo(Map.of("text", "a\nb", "line", "c", "line2", "d"));
    }

    @Test
    void maximumFollowsEarlierAnswersHoweverTheyAreTyped() throws Exception {
        String schema = """
                {"id": "claim", "components": [
                  {"type": "number", "key": "rent"},
                  {"type": "number", "key": "amount", "properties": {"computedMax": "12 * rent"}}]}""";
        FormSchema form = FormSchema.parse(schema);

        assertThat(input.validate(form, Map.of("rent", 1500, "amount", 18000))).containsKey("amount");
        assertThat(problems(form, Map.of("rent", "1,500", "amount", "18000.01")))
                .containsExactly(new Problem("amount", "field.max", Map.of("max", new BigDecimal("18000"))));
        assertThat(problems(form, Map.of("rent", "much", "amount", 1)))
                .containsExactly(new Problem("rent", "field.number", Map.of()));
        assertThatThrownBy(() -> FormSchema.parse(schema.replace("12 * rent", "12 * rant")))
                .isInstanceOf(FormSchema.MalformedException.class);
    }

    @Test
    void requiredBoxHasToBeTicked() throws Exception {
        FormSchema form = FormSchema.parse(
                FORM.replace("\"key\":\"agreed\"", "\"key\":\"agreed\",\"validate\":{\"required\":true}"));
        assertThat(problems(form, Map.of("company", "Tianshan", "agreed", false)))
                .containsExactly(new Problem("agreed", "field.required", Map.of()));
        assertThat(input.validate(form, Map.of("company", "Tianshan", "agreed", true)))
                .containsEntry("agreed", true);
        assertThat(input.validate(FormSchema.parse(FORM), Map.of("company", "Tianshan", "agreed", false)))
                .containsEntry("agreed", false);
    }

    @Test
    void ofManyUnknownFieldsTheFirstAreReportedAndTheRestCounted() throws Exception {
        Map<String, Object> entered = new LinkedHashMap<>(Map.of("company", "Tianshan"));
        for (int i = 0; i < 10_000; i++) {
            entered.put("x" + i, i);
        }
        List<Problem> problems = problems(FormSchema.parse(FORM), entered);
        assertThat(problems).hasSize(21);
        assertThat(problems.get(19)).isEqualTo(new Problem("x19", "field.unknown", Map.of()));
        assertThat(problems.get(20)).isEqualTo(new Problem("x20", "field.unknown-more", Map.of("more", 9_980)));
    }

    @Test
    void overlongListReportsItsLimit() throws Exception {
        String list =
                "{\"id\":\"f\",\"components\":[{\"type\":\"dynamiclist\",\"path\":\"list\",\"properties\":{\"privacy\":\"%1$s\"},"
                        + "\"components\":[{\"type\":\"textfield\",\"key\":\"a\",\"properties\":{\"privacy\":\"%1$s\"}}]}]}";
        Map<String, Object> entered = Map.of("list", Collections.nCopies(50, Map.of("a", "x".repeat(100))));
        FormSchema encrypted = FormSchema.parse(list.formatted("personal"));
        FormSchema clear = FormSchema.parse(list.formatted("public"));
        assertThat(CaseValues.toText(input.validate(encrypted, entered).get("list")))
                .hasSize(5_451);
        assertThat(problems(clear, entered))
                .containsExactly(new Problem("list", "field.list-too-long", Map.of("max", 4_000, "length", 5_451)));
    }

    private List<Problem> problems(FormSchema form, Map<String, Object> entered) {
        try {
            input.validate(form, entered);
            return List.of();
        } catch (InvalidInput e) {
            return e.problems();
        }
    }

    private static String personsForm(String properties, String itemProperties) {
        return """
                {"id":"f","components":[
                  {"type":"textfield","key":"rep","properties":{"subject":"legalRep"}},
                  {"type":"textfield","key":"plans"},
                  {"type":"dynamiclist","path":"holders","properties":{%s},"components":[
                    {"type":"textfield","key":"id","properties":{%s}}]}]}""".formatted(properties, itemProperties);
    }

    @Test
    void personalFieldSaysWhomItIsAbout() throws Exception {
        FormSchema form = FormSchema.parse(personsForm("\"subject\":\"each\"", ""));
        assertThat(form.fields()).extracting(FormField::subject).containsExactly("legalRep", "applicant", "each");
        assertThat(form.fields()).extracting(FormField::isPersonList).containsExactly(false, false, true);
        assertThatThrownBy(() -> input.validate(
                        form,
                        Map.of("holders", Collections.nCopies(FormInputValidator.MAX_PERSONS + 1, Map.of("id", "1")))))
                .isInstanceOfSatisfying(
                        InvalidInput.class,
                        rejection -> assertThat(rejection.problems())
                                .extracting(Problem::code)
                                .containsExactly("field.too-many"));
    }

    @Test
    void onlyPersonalFieldsAreReportedAsCleared() throws Exception {
        FormSchema each = FormSchema.parse(personsForm("\"subject\":\"each\"", ""));
        assertThat(input.validate(each, Map.of("holders", List.of(), "plans", "")))
                .containsOnly(entry("holders", List.of()), entry("plans", FormInputValidator.CLEARED));
        assertThat(input.validate(each, Map.of("holders", ""))).isEmpty();
        assertThat(input.validate(each, Map.of())).isEmpty();
        assertThat(input.validate(FormSchema.parse(personsForm("", "")), Map.of("holders", List.of())))
                .containsExactly(entry("holders", FormInputValidator.CLEARED));
        assertThat(input.validate(FormSchema.parse(FORM), Map.of("company", "天山乳业", "postcode", "", "citizen", " ")))
                .containsOnly(entry("company", "天山乳业"), entry("citizen", FormInputValidator.CLEARED));
    }

    @Test
    void numberOfAPersonOrAnOrganisationIdentifiesThem() {
        assertThat(Stream.of("citizen-id", "credit-code", "company-name", "even")
                        .filter(FormInputValidatorTest::isIdentifying))
                .containsExactly("citizen-id", "credit-code");
    }

    private static boolean isIdentifying(String check) {
        try {
            return FormSchema.parse(personsForm("\"subject\":\"each\"", "\"check\":\"" + check + "\""))
                    .fields()
                    .getLast()
                    .items()
                    .getFirst()
                    .identifies();
        } catch (FormSchema.MalformedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void subjectMustBeWellFormed() {
        assertThatThrownBy(() -> FormSchema.parse(personsForm("\"subject\":[\"spouse\"]", "")))
                .hasMessage("form.subject-name 'holders'");
        assertThatThrownBy(() -> FormSchema.parse(personsForm("\"subject\":\"each\",\"privacy\":\"public\"", "")))
                .hasMessage("form.subject-of-public 'holders'");
        assertThatThrownBy(() -> FormSchema.parse(personsForm("\"subject\":\"\"", "")))
                .hasMessage("form.subject-name 'holders'");
        assertThatThrownBy(() -> FormSchema.parse(personsForm("", "\"subject\":\"each\"")))
                .hasMessageContaining("form.subject-each");
        assertThatThrownBy(() -> FormSchema.parse(personsForm("", "\"subject\":\"holder\"")))
                .hasMessage("form.subject-in-list 'holders'");
        String longKey = "h".repeat(57);
        assertThatThrownBy(() ->
                        FormSchema.parse(personsForm("\"subject\":\"each\"", "").replace("holders", longKey)))
                .hasMessageContaining("form.list-key");
    }

    static Stream<Arguments> badInput() {
        return Stream.of(
                Arguments.of("company", null, "field.required"),
                Arguments.of("company", "  ", "field.required"),
                Arguments.of("company", "x", "field.too-short"),
                Arguments.of("company", "x".repeat(61), "field.too-long"),
                Arguments.of("company", "x".repeat(5 * 1024 * 1024), "field.too-long"),
                Arguments.of("citizen", "y".repeat(5 * 1024 * 1024), "field.too-long"),
                Arguments.of("company", "nul\u0000", "field.characters"),
                Arguments.of("company", "half \ud83d", "field.characters"),
                Arguments.of("company", 7, "field.text"),
                Arguments.of("citizen", "123", "citizen-id.check-digit"),
                Arguments.of("postcode", "83000", "field.pattern"),
                Arguments.of("capital", 0, "field.min"),
                Arguments.of("capital", 1001, "field.max"),
                Arguments.of("capital", "many", "field.number"),
                Arguments.of("capital", "1e999999999999", "field.number"),
                Arguments.of("capital", List.of(1), "field.number"),
                Arguments.of("capital", "-1e999999999", "field.min"),
                Arguments.of("share", "1e999999999", "field.number"),
                Arguments.of("staff", 2.5, "field.decimals"),
                Arguments.of("staff", "1e-999999999", "field.decimals"),
                Arguments.of("percent", "33.333", "field.decimals"),
                Arguments.of("agreed", "yes", "field.boolean"),
                Arguments.of("kind", "c", "field.option"),
                Arguments.of("opens", "2026-02-30", "field.date"),
                Arguments.of("holders", "none", "field.list"),
                Arguments.of("holders", List.of("none"), "field.list"),
                Arguments.of("unknown", "x", "field.unknown"),
                Arguments.of("x".repeat(5_000), "x", "field.unknown"));
    }

    @ParameterizedTest
    @MethodSource
    void badInput(String field, Object value, String code) throws Exception {
        Map<String, Object> entered = new HashMap<>(Map.of("company", "Tianshan"));
        entered.put(field, value);
        FormSchema form = FormSchema.parse(FORM);
        assertThatThrownBy(() -> input.validate(form, entered))
                .isInstanceOfSatisfying(
                        InvalidInput.class,
                        rejection -> assertThat(rejection.problems())
                                .extracting(Problem::code)
                                .containsExactly(code));
    }

    @Test
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void patternThatBacktracksWithoutEndRejectsTheText() throws Exception {
        FormSchema form = FormSchema.parse(FORM.replace("^[0-9]{6}$", "^(.*a){30}$|[a-z]+@"));
        assertThatThrownBy(() -> input.validate(form, Map.of("company", "Tianshan", "postcode", "a".repeat(60) + "!")))
                .isInstanceOfSatisfying(
                        InvalidInput.class,
                        rejection -> assertThat(rejection.problems())
                                .extracting(Problem::code)
                                .containsExactly("field.pattern"));
        String slow =
                "b".repeat(FormInputValidator.MAX_TEXT_LENGTH - 3) + " b@"; // the matcher rescans from every character
        assertThat(input.validate(form, Map.of("company", "Tianshan", "postcode", slow)))
                .containsEntry("postcode", slow);
    }

    @Test
    void wrongCheckDigitInAListNamesItsEntry() throws Exception {
        FormSchema form = FormSchema.parse(FORM);
        Map<String, Object> entered =
                Map.of("company", "Tianshan", "holders", List.of(Map.of("id", "12"), Map.of("id", "123")));
        assertThatThrownBy(() -> input.validate(form, entered))
                .isInstanceOfSatisfying(
                        InvalidInput.class,
                        rejection -> assertThat(rejection.problems())
                                .containsExactly(new Problem("holders[1].id", "citizen-id.check-digit", Map.of())));
    }

    @Test
    void refusalRequiresAReason() throws Exception {
        FormSchema form = FormSchema.parse(decisionForm("decision=refuse"));
        assertThat(input.validate(form, Map.of("decision", "grant"))).containsOnlyKeys("decision");
        assertThat(input.validate(form, Map.of("decision", "refuse", "ground", "art-20")))
                .containsOnlyKeys("decision", "ground");
        assertThatThrownBy(() -> input.validate(form, Map.of("decision", "refuse", "ground", " ")))
                .isInstanceOfSatisfying(
                        InvalidInput.class,
                        rejection -> assertThat(rejection.problems())
                                .extracting(Problem::field, Problem::code)
                                .containsExactly(tuple("ground", "field.required")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"decision", "decision=perhaps", "other=refuse", "decision=refuse=grant", "ground=art-20", ""})
    void requiredIfMustReferToAChoiceOfItsForm(String condition) {
        assertThatThrownBy(() -> FormSchema.parse(decisionForm(condition)))
                .isInstanceOf(FormSchema.MalformedException.class)
                .hasMessage("form.required-if 'ground'");
    }

    private static String decisionForm(String condition) {
        return """
                {"id": "f", "components": [
                  {"type": "radio", "key": "decision", "values": [{"value": "grant"}, {"value": "refuse"}],
                   "properties": {"privacy": "public"}},
                  {"type": "textfield", "key": "ground",
                   "properties": {"privacy": "public", "requiredIf": "%s"}}]}
                """.formatted(condition);
    }

    @Test
    void conditionsOfAllEntriesShareOneBudget() throws Exception {
        FormSchema form = FormSchema.parse("""
                {"id":"f","components":[{"type":"dynamiclist","path":"rows","components":[
                  {"type":"textfield","key":"note","conditional":{"hide":"=count(rows) > 3"}}]}]}""");

        assertThatThrownBy(() -> input.validate(form, Map.of("rows", Collections.nCopies(1_000, Map.of()))))
                .hasMessageContaining("model.budget-exceeded");
    }
}

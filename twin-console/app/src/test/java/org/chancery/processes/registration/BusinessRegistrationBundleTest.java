package org.chancery.processes.registration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.bundle.FieldValidator;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.model.FormIncludes;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.workbench.OfflineWorkbench;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.rules.CitizenId;
import org.chancery.rules.IdentityDocumentNumber;
import org.chancery.rules.TestCalendar;
import org.chancery.rules.UnifiedSocialCreditCode;
import org.junit.jupiter.api.Test;
import org.operaton.bpm.model.bpmn.Bpmn;
import org.operaton.bpm.model.bpmn.BpmnModelInstance;
import org.operaton.bpm.model.bpmn.instance.FlowElement;
import org.operaton.bpm.model.bpmn.instance.FlowNode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

class BusinessRegistrationBundleTest {

    private static final ObjectMapper JSON =
            JsonMapper.builderWithJackson2Defaults().build();

    private final ServiceBundle bundle =
            ShippedPacks.demoBundle(ShippedPacks.BUSINESS_REGISTRATION, TestCalendar.legalClock());
    private final Map<String, FieldValidator> checks =
            StandardFieldChecks.all(() -> Instant.parse("2026-11-23T01:00:00Z"), TestCalendar.legalClock());

    private String text(String resource) {
        return new String(bundle.resources().get(resource), StandardCharsets.UTF_8);
    }

    private Properties texts(String language) throws IOException {
        return texts("est", language);
    }

    private Properties texts(String process, String language) throws IOException {
        Properties texts = new Properties();
        texts.load(new StringReader(text(process + "_" + language + ".properties")));
        return texts;
    }

    private BpmnModelInstance model() {
        return Bpmn.readModelFromStream(
                new ByteArrayInputStream(bundle.resources().get("est.bpmn")));
    }

    @Test
    void satisfiesEveryRuleForDeployments() {
        try (OfflineWorkbench workbench = new OfflineWorkbench(Clock.systemUTC(), List.of(bundle), checks, List.of())) {
            assertThat(workbench.check(ModelFiles.read(bundle.resources())).errors())
                    .isEmpty();
        }
    }

    @Test
    void bothLanguagesHaveTheSameTexts() throws IOException {
        assertThat(texts("en").keySet()).isEqualTo(texts("zh_CN").keySet());
        assertThat(texts("zh_CN").values()).noneMatch(value -> value.toString().isBlank());
        assertThat(texts("en").values()).noneMatch(value -> value.toString().isBlank());
    }

    @Test
    void everyElementWithANameHasItInBothLanguages() throws IOException {
        Properties chinese = texts("zh_CN");
        for (FlowElement element : model().getModelElementsByType(FlowElement.class)) {
            if (element.getName() != null) {
                assertThat(chinese).containsEntry("element." + element.getId(), element.getName());
            }
        }
    }

    @Test
    void everyRuleIsSaidInBothLanguagesAndSoIsItsReason() throws IOException {
        Properties chinese = texts("zh_CN");
        Properties english = texts("en");
        for (String file : List.of("est-completeness.dmn", "est-invoice-quota.dmn")) {
            Matcher rule = Pattern.compile("<rule id=\"([^\"]+)\">\\s*<description>([^<]+)</description>")
                    .matcher(text(file));
            while (rule.find()) {
                assertThat(chinese).containsEntry("rule." + rule.group(1), rule.group(2));
                assertThat(english.getProperty("rule." + rule.group(1))).doesNotContainPattern("\\p{IsHan}");
            }
        }
        Matcher ground = Pattern.compile("<text>\"(《[^\"]+)\"</text>").matcher(text("est-completeness.dmn"));
        assertThat(ground.results().map(found -> "option.ground." + found.group(1)))
                .isNotEmpty()
                .allSatisfy(key -> assertThat(english.getProperty(key)).doesNotContainPattern("\\p{IsHan}"));
    }

    @Test
    void everyFieldAndOptionHasATextAndAPrivacySetting() throws IOException {
        for (String file : bundle.resources().keySet()) {
            if (file.endsWith(".form")) {
                Properties english = texts(file.replaceFirst("(est|registration-[a-z]+).*", "$1"), "en");
                JsonNode form = JSON.readTree(bundle.resources().get(file));
                assertThat(form.path("id").asString()).isEqualTo(file.replace(".form", ""));
                assertFieldsDescribed(form, file, english);
            }
        }
    }

    private static void assertFieldsDescribed(JsonNode node, String file, Properties texts) {
        for (JsonNode component : node.path("components")) {
            String key = component.path("key").asString(component.path("path").asString(""));
            if (!key.isEmpty()) {
                assertThat(texts.keySet()).as(file).contains("field." + key);
                assertThat(component.path("properties").path("privacy").asString())
                        .as("%s %s", file, key)
                        .isIn("personal", "public");
                component
                        .path("values")
                        .forEach(option -> assertThat(texts.keySet())
                                .as(file)
                                .contains("option." + key + "."
                                        + option.path("value").asString()));
            }
            assertFieldsDescribed(component, file, texts);
        }
    }

    @Test
    void everyReasonAndGroundHasAText() throws IOException {
        Set<String> english = texts("en").stringPropertyNames();
        Set<String> reasons = Pattern.compile("reason\"><text>\"(\\w+)\"")
                .matcher(text("est-completeness.dmn"))
                .results()
                .map(match -> "option.reason." + match.group(1))
                .collect(Collectors.toSet());
        reasons.add("option.reason.NOT_REGISTRABLE");
        assertThat(Pattern.compile("\"art-\\d+\": \"([^\"]+)")
                        .matcher(text("est.bpmn"))
                        .results()
                        .map(match -> "《市场主体登记管理条例》" + match.group(1)))
                .isNotEmpty()
                .allSatisfy(ground -> assertThat(english).contains("option.ground." + ground));
        assertThat(english.stream().filter(key -> key.startsWith("option.reason.")))
                .containsExactlyInAnyOrderElementsOf(reasons);
    }

    /** Personal names, id numbers and free text never become process variables. */
    @Test
    void identifyingFieldsArePersonal() throws IOException {
        Map<String, Set<String>> privacies = new TreeMap<>();
        for (String file : bundle.resources().keySet()) {
            if (file.endsWith(".form")) {
                collectPrivacy(JSON.readTree(bundle.resources().get(file)), privacies);
            }
        }
        assertThat(privacies.entrySet().stream()
                        .filter(entry -> entry.getValue().contains("personal"))
                        .filter(entry -> !entry.getKey().endsWith("Note"))
                        .filter(entry -> !entry.getKey().matches("person[1-5](Name|Id)"))
                        .map(Map.Entry::getKey))
                .containsExactlyInAnyOrder(
                        "legalRepName",
                        "legalRepId",
                        "legalRepBorn",
                        "legalRepBarred",
                        "agentName",
                        "agentId",
                        "agentPhone",
                        "premisesProof",
                        "naturalShareholders",
                        "shareholderName",
                        "shareholderId",
                        "shareholderShare",
                        "directors",
                        "directorName",
                        "directorId",
                        "unconfirmedPersons",
                        "registeredRepName",
                        "registeredRepId",
                        "registeredShareholders",
                        "registeredDirectors",
                        "articles",
                        "corporateProof",
                        "creditorNotice",
                        "noticeProof",
                        "preLicenceProof",
                        "resolution",
                        "signedConfirmations",
                        "transferAgreement",
                        "undertaking");
        assertThat(privacies.entrySet().stream().filter(entry -> entry.getKey().endsWith("Note")))
                .hasSize(16)
                .allMatch(entry -> entry.getValue().equals(Set.of("personal")));
        assertThat(privacies.values()).as("a field is the same in every form").allMatch(set -> set.size() == 1);
    }

    /** Each person can be erased independently (ADR 0006). */
    @Test
    void everyPersonOfACaseHasAKeyOfTheirOwn() throws IOException {
        Map<String, Set<String>> subjects = new TreeMap<>();
        for (String file : bundle.resources().keySet()) {
            if (file.endsWith(".form")) {
                collectSubjects(JSON.readTree(bundle.resources().get(file)), subjects);
            }
        }
        assertThat(subjects.remove("legalRep")).containsExactlyInAnyOrder("legalRepName", "legalRepId", "legalRepBorn");
        assertThat(subjects.remove("agent")).containsExactlyInAnyOrder("agentName", "agentId", "agentPhone");
        assertThat(subjects.remove("each")).containsExactly("directors", "naturalShareholders");
        for (String party : List.of("person1", "person2", "person3", "person4", "person5")) {
            assertThat(subjects.remove(party)).containsExactly(party + "Id", party + "Name");
        }
        assertThat(subjects.remove("notes")).hasSize(16).allMatch(field -> field.endsWith("Note"));
        assertThat(subjects.remove("applicant"))
                .containsExactlyInAnyOrder(
                        "premisesProof",
                        "articles",
                        "corporateProof",
                        "creditorNotice",
                        "noticeProof",
                        "preLicenceProof",
                        "resolution",
                        "signedConfirmations",
                        "transferAgreement",
                        "undertaking");
        assertThat(subjects).isEmpty();
    }

    /** Collects a form's personal input fields by data subject. */
    private static void collectSubjects(JsonNode node, Map<String, Set<String>> into) {
        for (JsonNode component : node.path("components")) {
            JsonNode properties = component.path("properties");
            if (properties.path("privacy").asString().equals("personal")
                    && !component.path("readonly").asBoolean()) {
                into.computeIfAbsent(properties.path("subject").asString("applicant"), k -> new TreeSet<>())
                        .add(component
                                .path("key")
                                .asString(component.path("path").asString()));
            } else {
                collectSubjects(component, into);
            }
        }
    }

    private static void collectPrivacy(JsonNode node, Map<String, Set<String>> into) {
        for (JsonNode component : node.path("components")) {
            String key = component.path("key").asString(component.path("path").asString(""));
            if (!key.isEmpty()) {
                into.computeIfAbsent(key, k -> new TreeSet<>())
                        .add(component.path("properties").path("privacy").asString());
            }
            collectPrivacy(component, into);
        }
    }

    @Test
    void smallXIsKeptAsTheStandardWritesIt() {
        FieldValidator check = checks.get("citizen-id");
        assertThat(check.normalize(" 51060319951120034x ")).isEqualTo("51060319951120034X");
        assertThat(check.validate(check.normalize("51060319951120034x"))).isEmpty();
        assertThat(check.validate(check.normalize("51060319951120035x"))).isPresent();
        assertThat(check.normalize("x")).isEqualTo("X");
    }

    @Test
    void platformExplainsEveryFaultOfAnIdentifier() {
        Set<String> codes = new TreeSet<>();
        for (CitizenId.ValidationError fault : CitizenId.ValidationError.values()) {
            codes.add("check.citizen-id." + fault.name().toLowerCase().replace('_', '-'));
        }
        for (IdentityDocumentNumber.ValidationError fault : IdentityDocumentNumber.ValidationError.values()) {
            codes.add("check.citizen-id." + fault.name().toLowerCase());
        }
        for (UnifiedSocialCreditCode.ValidationError fault : UnifiedSocialCreditCode.ValidationError.values()) {
            codes.add("check.credit-code." + fault.name().toLowerCase().replace('_', '-'));
        }
        codes.addAll(List.of("check.company-name.empty", "check.company-name.characters"));
        for (Locale language : List.of(Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE)) {
            assertThat(ResourceBundle.getBundle("org.chancery.engine.messages", language)
                            .keySet())
                    .filteredOn(key -> key.matches("check\\.(citizen-id|credit-code|company-name)\\..*"))
                    .containsExactlyInAnyOrderElementsOf(codes);
        }
        assertThat(checks.get("citizen-id").validate("650102199003074517"))
                .contains("check.citizen-id.check-character");
        assertThat(checks.get("citizen-id").validate("650102199003074516")).isEmpty();
        assertThat(checks.get("credit-code").validate("440305198301010015"))
                .contains("check.credit-code.organisation-code");
    }

    @Test
    void nameThatImitatesAnotherIsRejectedWhenItIsEntered() throws Exception {
        for (String form : List.of("est-start.form", "est-supplement.form")) {
            for (String name : List.of("\uFDFA".repeat(18), "乌鲁木齐ＡＢ有限公司", "云杉\u200B有限公司", "云杉\u3000有限公司")) {
                assertThat(problems(form, name)).as(form).containsExactly("check.company-name.characters");
            }
            assertThat(problems(form, "（（）·）")).as(form).containsExactly("check.company-name.empty");
            assertThat(problems(form, "Acme Ltd")).as(form).containsExactly("field.pattern");
            assertThat(problems(form, "乌鲁木齐AB（云杉） 有限公司")).as(form).isEmpty();
        }
    }

    private List<String> problems(String form, String companyName) throws FormSchema.MalformedException {
        try {
            new FormInputValidator(checks)
                    .validate(
                            FormSchema.parse(FormIncludes.of(ShippedPacks.files(ShippedPacks.BUSINESS_REGISTRATION))
                                    .resolve(text(form))),
                            Map.of("companyName", companyName));
            return List.of();
        } catch (InvalidInput rejection) {
            return rejection.problems().stream()
                    .filter(problem -> problem.field().equals("companyName"))
                    .map(InvalidInput.Problem::code)
                    .toList();
        }
    }

    /** Operaton's model API reads and writes the model without losing elements or attributes, but adds defaults. */
    @Test
    void survivesARoundTripThroughTheModelApi() {
        List<Set<String>> before = tags(text("est.bpmn"));
        List<Set<String>> after = tags(Bpmn.convertToString(model()));
        assertThat(after).hasSameSizeAs(before).hasSizeGreaterThan(500);
        for (Set<String> tag : before) {
            assertThat(after).anyMatch(written -> written.containsAll(tag));
        }
    }

    /** Every node and flow appears in the diagram. */
    @Test
    void everythingIsDrawn() {
        String xml = text("est.bpmn");
        for (FlowElement element : model().getModelElementsByType(FlowElement.class)) {
            assertThat(xml).contains("bpmnElement=\"" + element.getId() + "\"");
        }
        for (FlowNode node : model().getModelElementsByType(FlowNode.class)) {
            assertThat(xml).contains("<bpmndi:BPMNShape id=\"" + node.getId() + "-shape\"");
        }
    }

    /** Returns each opening tag as a set of its name and attributes. */
    private static List<Set<String>> tags(String xml) {
        return Pattern.compile("<[\\w:]+(?:\\s+[\\w:]+=\"[^\"]*\")*")
                .matcher(xml)
                .results()
                .map(MatchResult::group)
                .map(tag -> tag.replaceAll("\\s+xmlns(:\\w+)?=\"[^\"]*\"", ""))
                .map(tag -> Set.of(tag.split("\\s+(?=[\\w:]+=)")))
                .toList();
    }
}

package org.chancery.features.registers;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.chancery.console.BrowserRetry;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.node.Engine;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applying step by step: errors, addresses, files, saving and the review. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class ApplicationWizardIT {

    private static final byte[] PDF = "%PDF-1.7 lease".getBytes(StandardCharsets.UTF_8);

    private static ConsoleFixture console;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @BeforeAll
    static void start(@TempDir Path data) {
        console = new ConsoleFixture(data);
    }

    @AfterAll
    static void stop() {
        console.close();
    }

    @AfterEach
    void nothingWentWrong() {
        console.closePages();
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh-CN"})
    void errorsConcernOnlyTheCurrentStepAndShowAValidExample(String language) {
        Page page = open(language);
        field(page, "companyName").fill("Acme Ltd");
        field(page, "registeredCapital").fill("100,00");
        field(page, "registeredCapital").press("Enter");

        assertThat(page.locator(".error-summary li")).hasCount(3);
        assertThat(page.locator(".error-summary")).containsText("示范市云杉软件有限公司");
        assertThat(page.locator(".fjs-form-field-error").last()).containsText("1000000.00");
        screens.check(page, "apply-errors", language);

        page.locator("#fill-example").click();
        page.locator(".answers section").first().waitFor();
        screens.check(page, "apply-review", language);
        change(page, 2);
        screens.check(page, "apply-address", language);
        proceed(page);
        change(page, 3);
        field(page, "legalRepId").fill("650102199003074517"); // only the engine knows the check digit
        proceed(page);
        assertThat(page.locator(".fjs-form-field-error")).containsText("11010519491231002X");
    }

    @Test
    void streetsOfTheDistrictAreOfferedAndAnUnknownAddressIsQueriedOnce() {
        Page page = openReview();
        change(page, 2);
        field(page, "address").fill("云");
        assertThat(page.locator("datalist option")).hasAttribute("value", "云杉街");

        for (String unknown : List.of("红柳路1号", "云杉街89号", "云杉街")) {
            field(page, "address").fill(unknown);
            proceed(page);
            assertThat(page.locator(".error-summary")).containsText("We could not find this address");
            page.locator(".error-summary").evaluate("summary => summary.remove()");
        }
        proceed(page);
        assertThat(page.locator(".answers")).containsText("云杉街");
    }

    @Test
    void changedAnswerReturnsToTheReviewWhichSurvivesBackAndReload() {
        Page page = openReview();
        change(page, 0);
        field(page, "registeredCapital").fill("250000.00");
        proceed(page);
        assertThat(page.locator(".answers")).containsText("250,000.00");
        assertThat(page.locator(".answers")).containsText("Limited liability company");

        page.goBack();
        assertThat(field(page, "registeredCapital")).isVisible();
        page.goForward();
        assertThat(page.locator(".answers")).containsText("250,000.00");
        page.reload();
        chooseFilesAgain(page);
        assertThat(page.locator(".answers")).containsText("250,000.00");
    }

    @Test
    void reviewOfAnIncompleteApplicationLeadsToItsFirstProblem() {
        Page page = open("en");
        page.navigate("apply/form/est?step=8");

        assertThat(page.locator(".error-summary")).containsText("Company name");
        assertThat(page.locator(".step-head")).containsText("Step 1 of 8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh-CN"})
    void savedApplicationIsContinuedOnAnotherDeviceAndEndsWhenSent(String language) {
        Page first = open(language);
        field(first, "companyName").waitFor();
        assertThat(field(first, "agentName")).hasCount(0);
        field(first, "companyName").fill("乌鲁木齐沙枣软件有限公司");
        first.locator("#save-draft").click();
        first.locator(".application-drafts").waitFor();
        screens.check(first, "apply-saved", language);

        Page second = console.openAs("founder", language, ColorScheme.LIGHT, 390, 844);
        second.locator(".application-drafts a").click();
        assertThat(field(second, "companyName")).hasValue("乌鲁木齐沙枣软件有限公司");
        second.locator("#fill-example").click();
        second.locator(".answers section").first().waitFor();
        second.locator("#save-draft").click();
        second.locator(".wizard .notice-note").waitFor(); // files are not saved
        second.locator("#save-draft").click();
        for (Page device : List.of(second, first)) {
            device.waitForURL("**/cases");
            device.navigate("apply/form/est"); // opens where it was saved
            chooseFilesAgain(device);
        }
        assertThat(send(second)).isEqualTo(send(first));

        second.navigate("cases");
        second.locator(".rows").waitFor();
        assertThat(second.locator(".application-drafts")).isHidden();
    }

    @Test
    void chosenFileBecomesADocumentOfTheCase() {
        Page page = openReview();
        change(page, 2);
        field(page, "premisesProof").setInputFiles(new FilePayload("lease.exe", "application/x-msdownload", PDF));
        proceed(page);
        assertThat(page.locator(".error-summary")).containsText("Choose a file of an allowed type");

        field(page, "premisesProof").setInputFiles(new FilePayload("lease.pdf", "application/pdf", PDF));
        proceed(page);
        assertThat(page.locator(".answers")).containsText("lease.pdf");
        String number = send(page);

        DocumentService documents = console.bean(Engine.class).documents();
        Actor registrar = RegistrationCaseFixture.actor(console, "registrar");
        page.waitForCondition(() ->
                !console.bean(Engine.class).tasks().inbox(registrar, number).isEmpty());
        String id =
                documents.documentSet(registrar, number).documents().getFirst().id();
        assertThat(documents.content(registrar, number, id).bytes()).isEqualTo(PDF);
    }

    @Test
    void enterPressedTwiceStopsAtTheReview() {
        Page page = openReview();
        change(page, 0);
        field(page, "registeredCapital").press("Enter");
        page.locator(".answers section").first().evaluate("section => section.id = 'before'");

        // the second press, which reaches the server after the first has shown the review
        field(page, "registeredCapital").dispatchEvent("keydown", Map.of("key", "Enter"));

        assertThat(page.locator("#before")).hasCount(0);
        assertThat(page.locator(".answers section").first()).isVisible();
    }

    @Test
    void reloadAsksForTheFileAgainAndDuringItsUploadLeadsToTheConfirmation() {
        Page page = openReview();
        chooseLease(page);
        page.locator("#save-draft").click();
        assertThat(page.locator(".wizard .notice-note")).containsText("Files are not saved");
        page.reload();
        assertThat(page.getByText("Choose your files again")).isVisible();

        chooseFilesAgain(page);
        page.route("**/VAADIN/dynamic/resource/**", unanswered -> {});
        BrowserRetry.until(page, () -> proceed(page), page.locator(".wizard .notice-note"));
        page.reload();
        assertThat(page.locator(".confirmation")).isVisible();
    }

    /** Answers the review's request for the required documents, which neither a draft nor a reload keeps. */
    private static void chooseFilesAgain(Page page) {
        assertThat(page.locator(".error-summary")).containsText(Pattern.compile("Lease|住所使用证明"));
        field(page, "premisesProof").setInputFiles(new FilePayload("lease.pdf", "application/pdf", PDF));
        Locator position = page.locator(".step-head .caption");
        for (int step = 3; step < 7; step++) {
            String before = position.textContent();
            proceed(page);
            assertThat(position).not().hasText(before);
        }
        field(page, "articles").setInputFiles(new FilePayload("articles.pdf", "application/pdf", PDF));
        proceed(page);
        page.locator(".answers section").first().waitFor();
    }

    private static void chooseLease(Page page) {
        change(page, 2);
        field(page, "premisesProof").setInputFiles(new FilePayload("lease.pdf", "application/pdf", PDF));
        proceed(page);
        assertThat(page.locator(".answers")).containsText("lease.pdf");
    }

    @Test
    void fileThatTheEngineRejectsIsReportedOnTheConfirmation() {
        Page page = openReview();
        change(page, 2);
        field(page, "premisesProof").setInputFiles(new FilePayload("lease.pdf", "application/pdf", new byte[9]));
        proceed(page);
        send(page);

        assertThat(page.locator(".notice-problem")).containsText("lease.pdf");
        assertThat(page.locator(".notice-problem a")).hasText("Add the file to your case");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh-CN"})
    void verifiedDetailsAreShownButNotAskedAndAPassportNeedsADateOfBirth(String language) {
        Page page = openReview(language);
        assertThat(page.locator(".known-facts dd")).hasText(new String[] {"陈思远", "650102199003074516"});
        screens.check(page, "apply-known-review", language);
        change(page, 0);
        assertThat(page.locator(".known-facts")).isHidden();
        proceed(page);
        change(page, 3);
        assertThat(page.locator(".known-facts")).containsText("650102199003074516");
        assertThat(field(page, "legalRepBorn")).hasCount(0);

        field(page, "legalRepId").fill("ｕｓａ 123456789");
        field(page, "legalRepId").press("Tab");

        assertThat(field(page, "legalRepBorn")).isVisible();
        screens.check(page, "apply-known-passport", language);
        proceed(page);
        assertThat(page.locator(".answers")).containsText("USA 123456789");
    }

    @Test
    void formOfOnlyVerifiedDetailsHasNoStep() {
        deploy("known", """
                {"id": "known-start", "type": "default", "components": [{"type": "group", "id": "g", "label": "You", "components": [
                  {"type": "textfield", "id": "c-who", "key": "who", "label": "Name", "validate": {"required": true},
                   "properties": {"fromAccount": "name"}}]}]}""");
        Page page = open("en");
        page.navigate("apply/form/known");

        page.locator(".answers .inset").waitFor();
        assertThat(page.locator(".step-head")).hasText("Step 1 of 1Check your answers");
        assertThat(storedValues(send(page))).containsExactly("陈思远");
    }

    @Test
    void applicantsTaskShowsVerifiedDetailsAndSendsThem() {
        String process = """
                <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="test"
                    xmlns:camunda="http://camunda.org/schema/1.0/bpmn">
                  <process id="agree" name="agree" isExecutable="true">
                    <startEvent id="start" camunda:formRef="empty" camunda:formRefBinding="deployment"/>
                    <sequenceFlow id="toTask" sourceRef="start" targetRef="task"/>
                    <userTask id="task" name="Agree" camunda:assignee="${applicant}" camunda:formRef="agree"
                        camunda:formRefBinding="deployment"/>
                    <sequenceFlow id="toEnd" sourceRef="task" targetRef="end"/>
                    <endEvent id="end"/>
                  </process>
                </definitions>""";
        String form = """
                {"id": "agree", "type": "default", "components": [
                  {"type": "textfield", "id": "c-who", "key": "who", "label": "Name", "validate": {"required": true},
                   "properties": {"fromAccount": "name"}}]}""";
        Engine engine = console.bean(Engine.class);
        Actor founder = RegistrationCaseFixture.actor(console, "founder");
        engine.models()
                .deploy(
                        RegisterFixture.ANALYST,
                        "agree",
                        Map.of(
                                "agree.bpmn",
                                process.getBytes(StandardCharsets.UTF_8),
                                "empty.form",
                                "{\"id\": \"empty\", \"type\": \"default\", \"components\": []}"
                                        .getBytes(StandardCharsets.UTF_8),
                                "agree.form",
                                form.getBytes(StandardCharsets.UTF_8)));
        String number = engine.cases().start(founder, "agree", Map.of(), "agree-once");
        Page page = console.openAs("founder");
        page.waitForCondition(() -> !engine.tasks().inbox(founder, number).isEmpty());
        page.navigate(
                "inbox?task=" + engine.tasks().inbox(founder, number).getFirst().id());

        assertThat(page.locator(".known-facts dd")).hasText("陈思远");
        assertThat(field(page, "who")).hasCount(0);
        page.locator(".form-panel > .primary").click();
        page.locator(".notice-done").waitFor();
        assertThat(storedValues(number)).containsExactly("陈思远");
    }

    @Test
    void separatorsAndFullWidthDigitsAreAcceptedButNotGuessed() {
        deploy("typed", """
                {"id": "typed-start", "type": "default", "components": [
                  {"type": "number", "id": "c-sum", "key": "sum", "label": "Sum", "decimalDigits": 2},
                  {"type": "number", "id": "c-area", "key": "area", "label": "Area"},
                  {"type": "textfield", "id": "c-capital", "key": "capital", "label": "Capital", "validate": {"pattern": "^[0-9]+$"}},
                  {"type": "textfield", "id": "c-phone", "key": "phone", "label": "Phone", "validate": {"pattern": "^1[0-9]{10}$"}},
                  {"type": "textfield", "id": "c-who", "key": "who", "label": "Name"}]}""");
        Page page = open("en");
        page.navigate("apply/form/typed");
        field(page, "sum").pressSequentially("1,50");
        field(page, "area").fill("１，２００．５");
        field(page, "capital").fill("500,000");
        field(page, "who").fill("Ａ 139 0991 2345");
        field(page, "phone").fill("\u200B+86 １３９ 0991 2345");
        field(page, "phone").press("Enter");

        assertThat(page.locator(".error-summary li")).hasText(new String[] {"Sum: Enter a number"});
        assertThat(field(page, "sum")).hasValue("1,50");
        field(page, "sum").press("End");
        field(page, "sum").pressSequentially("0,000.25");
        proceed(page);

        assertThat(storedValues(send(page)))
                .containsExactlyInAnyOrder("1500000.25", "1200.5", "500000", "13909912345", "Ａ 139 0991 2345");
    }

    private static List<String> storedValues(String number) {
        return console
                .bean(Engine.class)
                .cases()
                .view(RegistrationCaseFixture.actor(console, "founder"), number)
                .fields()
                .stream()
                .flatMap(field -> field.value().stream())
                .toList();
    }

    @Test
    void stepThatAConditionHidesIsSkipped() {
        String form = """
                {"id": "pet-start", "type": "default", "components": [
                  {"type": "checkbox", "id": "c-dog", "key": "dog", "label": "I have a dog"},
                  {"type": "group", "id": "g", "label": "Your dog", "conditional": {"hide": "=not(dog)"}, "components": [
                    {"type": "textfield", "id": "c-breed", "key": "breed", "label": "Breed", "validate": {"required": true}}]}]}""";
        deploy("pet", form);
        Page page = open("en");
        page.navigate("apply/form/pet");

        field(page, "dog").waitFor();
        proceed(page);
        assertThat(page.locator(".step-head")).hasText("Step 2 of 2Check your answers");

        change(page, 0);
        field(page, "dog").check();
        proceed(page);
        assertThat(page.locator(".step-head")).hasText("Step 2 of 3Your dog");
    }

    @Test
    void fileHashIsCalculatedWithoutSendingTheFile() {
        String form = """
                {"id": "seal-start", "type": "default", "components": [
                  {"type": "textfield", "id": "c-hash", "key": "hash", "label": "Hash", "properties": {"fileHash": "true"}}]}""";
        deploy("seal", form);
        Page page = open("en");
        page.navigate("apply/form/seal");

        page.waitForFileChooser(() -> page.getByText("Calculate from a file").click())
                .setFiles(new FilePayload("bid.pdf", "application/pdf", "abc".getBytes(StandardCharsets.UTF_8)));

        String sha256 = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"; // FIPS 180-2, B.1
        assertThat(field(page, "hash")).hasValue(sha256);
        screens.check(page, "apply-file-hash", "en");
        proceed(page);
        assertThat(page.locator(".answers")).containsText(sha256);
        assertThat(page.locator(".answers")).not().containsText("bid.pdf");
    }

    /** Deploys a service that has only this start form. */
    private static void deploy(String key, String form) {
        String process = """
                <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="test"
                    xmlns:camunda="http://camunda.org/schema/1.0/bpmn">
                  <process id="%1$s" name="%1$s" isExecutable="true">
                    <startEvent id="start" camunda:formRef="%1$s-start" camunda:formRefBinding="deployment"/>
                    <sequenceFlow id="flow" sourceRef="start" targetRef="end"/>
                    <endEvent id="end"/>
                  </process>
                </definitions>""".formatted(key);
        console.bean(Engine.class)
                .models()
                .deploy(
                        RegisterFixture.ANALYST,
                        key,
                        Map.of(
                                key + ".bpmn", process.getBytes(StandardCharsets.UTF_8),
                                key + "-start.form", form.getBytes(StandardCharsets.UTF_8)));
    }

    private static Page open(String language) {
        Page page = console.openAs("founder", language, ColorScheme.LIGHT, 390, 844);
        page.navigate("apply/form/est");
        return page;
    }

    private static Page openReview() {
        return openReview("en");
    }

    private static Page openReview(String language) {
        Page page = open(language);
        page.locator("#fill-example").click();
        return page;
    }

    private static Locator field(Page page, String key) {
        return page.locator(
                "input:is([id$=c-%s], [id*=c-%<s_], [id*=c-%<s-])".formatted(key)); // rows and options add a suffix
    }

    private static void change(Page page, int step) {
        page.locator(".answers-head button").nth(step).click();
        assertThat(page.locator(".answers section")).hasCount(0);
    }

    private static void proceed(Page page) {
        page.locator(".wizard > .primary").click();
    }

    private static String send(Page page) {
        page.locator(".answers .inset").waitFor();
        BrowserRetry.until(page, () -> proceed(page), page.locator(".confirmation"));
        return page.locator(".confirmation .case-number").textContent();
    }
}

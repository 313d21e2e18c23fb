package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.chancery.demo.office.DemoAccounts;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.ModelFiles;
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

/** A registrar asks the applicant and a colleague, in a service that models neither. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class StandardActionsIT {
    private static final String STALL = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
             <process id="stall" name="Stall" isExecutable="true">
              <startEvent id="applied" camunda:formRef="stall" camunda:formRefBinding="deployment"/>
              <sequenceFlow id="f1" sourceRef="applied" targetRef="check"/>
              <userTask id="check" name="Check" camunda:candidateGroups="amr" camunda:formRef="stall-check"
                camunda:formRefBinding="deployment"/>
              <sequenceFlow id="f2" sourceRef="check" targetRef="done"/>
              <endEvent id="done"/>
             </process>
            </definitions>""";

    private static final String STALL_FORM = """
            {"id": "%s", "type": "default", "components": [
              {"type": "textfield", "key": "street", "label": "Street", "readonly": %s, "validate": {"maxLength": 20}}]}""";

    private static ConsoleFixture console;
    private static Engine engine;
    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @BeforeAll
    static void open(@TempDir Path data) {
        console = new ConsoleFixture(data);
        engine = console.bean(Engine.class);
        ConsoleFixture.awaitWritable(engine);
    }

    @AfterEach
    void checkScreens() {
        console.closePages();
        assertThat(screens.findings()).isEmpty();
    }

    @AfterAll
    static void close() {
        console.close();
    }

    private static Page openTask(String number, String language) {
        Actor registrar = RegistrationCaseFixture.actor(console, "registrar");
        String task = engine.tasks().inbox(registrar, number).getFirst().id();
        engine.tasks().claim(registrar, task);
        Page page = console.openAs("registrar", language, ColorScheme.LIGHT, 1280, 800);
        page.navigate("inbox?task=" + task);
        return page;
    }

    private static Locator expand(Page page, String action) {
        Locator details = page.locator("details[data-action=" + action + "]");
        details.locator("summary").click();
        return details;
    }

    @Test
    void applicantAnswersARequestForADocumentOnAPhone() {
        String number = RegistrationCaseFixture.submit(console, "乌鲁木齐胡杨软件有限公司");
        Page clerk = openTask(number, "en");
        Locator request = expand(clerk, "request");
        request.locator("textarea").clear(); // it starts with the missing documents
        request.locator("button").click();
        assertThat(request.locator(".field-error")).isVisible();
        request.locator("textarea").fill("Send the lease.");
        request.locator("button").click();
        assertThat(clerk.locator(".task-request .tag")).containsText("Waiting until");
        screens.check(clerk, "request-sent", "en");

        Page applicant = console.openAs("founder", "en", ColorScheme.LIGHT, 390, 800);
        applicant.navigate("notifications");
        assertThat(applicant.locator(".told > li").first()).containsText("Answer our request");
        screens.check(applicant, "request-notification", "en");
        applicant.navigate("cases");
        assertThat(applicant.locator("tr", new Page.LocatorOptions().setHasText(number)))
                .containsText("Action needed");
        screens.check(applicant, "request-in-list", "en");
        applicant.navigate("case/" + number);
        assertThat(applicant.locator(".next-actions")).containsText("If you do not, we will continue without it.");
        Locator answer = applicant.locator(".request-answer");
        assertThat(answer).containsText("Send the lease.");
        assertThat(answer).not().containsText("Wang Min");
        screens.check(applicant, "request-to-answer", "en");

        byte[] pdf = "%PDF-1.4 lease\n%%EOF".getBytes(StandardCharsets.UTF_8);
        answer.locator("input[type=file]").last().setInputFiles(new FilePayload("lease.pdf", "application/pdf", pdf));
        assertThat(answer).containsText("The document was added");
        answer.getByLabel("Your answer").fill("Here is the lease.");
        answer.locator("form button").click();
        assertThat(applicant.locator(".next-actions")).isHidden();

        assertThat(clerk.locator(".task-request")).containsText("Here is the lease.");
        assertThat(clerk.locator(".document-checklist")).containsText("lease.pdf");
        screens.check(clerk, "request-answered", "en");
        ConsoleFixture.openTab(clerk, "documents");
        assertThat(clerk.locator(".documents a")).containsText("lease.pdf");
    }

    @Test
    void applicantRemovesAWrongFileAndCorrectsAnAnswerThatTheClerkThenSees() {
        ModelFiles pack = ModelFiles.of(Map.of(
                "stall.bpmn", STALL,
                "stall.form", STALL_FORM.formatted("stall", false),
                "stall-check.form", STALL_FORM.formatted("stall-check", true)));
        engine.models().deploy(DemoAccounts.user("analyst").actor(), "stall", pack.resources());
        String number = engine.cases()
                .start(DemoAccounts.user("founder").actor(), "stall", Map.of("street", "81 Poplar Road"), "stall");
        Page clerk = openTask(number, "en");
        Locator request = expand(clerk, "request");
        request.locator("textarea").fill("81?");
        request.locator("button").click();
        assertThat(clerk.locator(".task-summary")).containsText("81 Poplar Road");

        Page applicant = console.openAs("founder", "zh-CN", ColorScheme.LIGHT, 390, 800);
        applicant.navigate("case/" + number);
        Locator answer = applicant.locator(".request-answer");
        byte[] pdf = "%PDF-1.4 wrong\n%%EOF".getBytes(StandardCharsets.UTF_8);
        answer.locator("input[type=file]").setInputFiles(new FilePayload("wrong.pdf", "application/pdf", pdf));
        assertThat(answer.locator(".answer-files")).containsText("wrong.pdf");
        answer.getByLabel("Street").fill("x".repeat(21));
        answer.getByLabel("答复内容").fill("18.");
        answer.locator("form button").click();
        assertThat(answer.locator(".field-error")).containsText("20");
        screens.check(applicant, "request-correction", "zh-CN");
        answer.locator(".answer-files button").click();
        assertThat(answer.locator(".answer-files p")).hasCount(0);
        answer.getByLabel("Street").fill("18 Poplar Road");
        answer.locator("form button").click();

        assertThat(clerk.locator(".task-request")).containsText("The applicant has corrected these answers");
        assertThat(clerk.locator(".task-summary")).containsText("18 Poplar Road");
        screens.check(clerk, "request-corrected", "en");
    }

    @Test
    void colleagueApprovesAndTheApplicantGetsAMessage() {
        String number = RegistrationCaseFixture.submit(console, "乌鲁木齐沙枣软件有限公司");
        Page clerk = openTask(number, "zh-CN");
        Locator consult = expand(clerk, "consult");
        consult.locator("#consult-colleague")
                .selectOption(
                        RegistrationCaseFixture.actor(console, "registrar2").personId());
        consult.locator("#consult-kind").selectOption("APPROVAL");
        consult.locator("textarea").fill("可否准予登记？");
        consult.locator("button").click();
        assertThat(clerk.locator(".task-request h3")).hasText("请李明加签");
        screens.check(clerk, "approval-asked", "zh-CN");

        Page colleague = console.openAs("registrar2");
        colleague.navigate("case/" + number);
        colleague.locator(".request-answer select").selectOption("APPROVED");
        colleague.locator(".request-answer textarea").fill("同意。");
        screens.check(colleague, "approval-to-give", "zh-CN");
        colleague.locator(".request-answer button").click();
        assertThat(clerk.locator(".task-request .tag").first()).hasText("已同意");

        ConsoleFixture.openTab(clerk, "messages");
        clerk.locator("#message-text").fill("今天即可办结。");
        clerk.locator("form:has(#message-text) button").click();
        Page applicant = console.openAs("founder", "zh-CN", ColorScheme.LIGHT, 390, 800);
        applicant.navigate("case/" + number + "?tab=messages");
        assertThat(applicant.locator(".comment-text")).hasText("今天即可办结。");
        screens.check(applicant, "messages", "zh-CN");
    }
}

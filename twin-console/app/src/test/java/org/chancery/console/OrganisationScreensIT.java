package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.SelectOption;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Browser tests for the organisation chart, substitution, task handover and the four-eyes rule. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class OrganisationScreensIT {

    private static final String VISIT = """
            <userTask id="%s" name="%s" camunda:candidateGroups="amr" camunda:formRef="visit"
              camunda:formRefBinding="deployment"><extensionElements><camunda:properties>
              <camunda:property name="separateFrom" value="%s"/></camunda:properties></extensionElements></userTask>""";

    private static final String SURVEY = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC"
              xmlns:bpmndi="http://www.omg.org/spec/BPMN/20100524/DI" targetNamespace="t" id="d">
              <process id="survey" name="Survey" isExecutable="true">
                <startEvent id="ordered" camunda:formRef="visit" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f1" sourceRef="ordered" targetRef="fork"/>
                <parallelGateway id="fork"/>
                <sequenceFlow id="f2" sourceRef="fork" targetRef="inside"/>
                <sequenceFlow id="f3" sourceRef="fork" targetRef="outside"/>
                %s%s
                <sequenceFlow id="f4" sourceRef="inside" targetRef="done"/>
                <sequenceFlow id="f5" sourceRef="outside" targetRef="done"/>
                <endEvent id="done"/>
              </process>
              <bpmndi:BPMNDiagram id="diagram"><bpmndi:BPMNPlane id="plane" bpmnElement="survey">
                <bpmndi:BPMNShape id="s1" bpmnElement="inside"><dc:Bounds x="0" y="0" width="100" height="80"/>
                  </bpmndi:BPMNShape>
                <bpmndi:BPMNShape id="s2" bpmnElement="outside"><dc:Bounds x="150" y="0" width="100" height="80"/>
                  </bpmndi:BPMNShape>
              </bpmndi:BPMNPlane></bpmndi:BPMNDiagram>
            </definitions>""".formatted(
                    VISIT.formatted("inside", "Inside", "outside"), VISIT.formatted("outside", "Outside", "inside"));

    private static final String FORM = """
            {"id":"visit","type":"default","components":[
              {"type":"textfield","key":"note","label":"Note","properties":{"privacy":"public"}}]}""";

    private static final RetryingClient RETRY = new RetryingClient(Duration.ofSeconds(60));

    private static ConsoleFixture console;
    private static Engine engine;
    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @BeforeAll
    static void open(@TempDir Path data) {
        console = new ConsoleFixture(data);
        engine = console.bean(Engine.class);
        ConsoleFixture.awaitWritable(engine);
        Map<String, byte[]> files = Map.of("survey.bpmn", SURVEY.getBytes(UTF_8), "visit.form", FORM.getBytes(UTF_8));
        RETRY.call(() -> engine.models().deploy(actor("analyst"), "survey", files));
    }

    @AfterAll
    static void close() {
        console.close();
    }

    @AfterEach
    void assertNoPageProblems() {
        console.closePages();
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    private static Actor actor(String name) {
        return RegistrationCaseFixture.actor(console, name);
    }

    private static Page signIn(String name, String language) {
        return console.openAs(name, language, ColorScheme.LIGHT, 1280, 800);
    }

    private static List<UserTaskService.Task> startSurvey() {
        String key = UUID.randomUUID().toString();
        String number = RETRY.call(() -> engine.cases().start(actor("founder"), "survey", Map.of(), key));
        return engine.tasks().inbox(actor("registrar"), number);
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    private static void choose(Page page, String field, String label) {
        page.locator(field).selectOption(new SelectOption().setLabel(label));
    }

    @Test
    void administratorConfinesAClerkToADistrict() {
        Page page = signIn("admin", "zh-CN");
        page.navigate("organisation?of=tax");
        button(page, "添加部门").click();
        page.locator("#department-code").fill("Tianshan");
        page.locator("#department-name").fill("Tianshan");
        page.locator("#department-jurisdictions").fill("650102，650103");
        page.keyboard().press("Enter");
        assertThat(page.locator(".notice-problem")).isFocused();
        assertThat(page.locator("#department-code")).hasAttribute("aria-invalid", "true");
        page.locator("#department-code").fill("tianshan");
        page.keyboard().press("Enter");
        button(page, "添加岗位").click();
        page.locator("#position-code").fill("counter");
        page.locator("#position-name").fill("Counter");
        page.locator("#position-jurisdictions").fill("650102");
        page.keyboard().press("Enter");
        assertThat(page.locator(".notice-done")).containsText("Counter");
        button(page, "修改刘洋").click();
        choose(page, "#member-position", "Counter");
        screens.check(page, "organisation", "zh-CN");
        button(page, "保存").click();
        assertThat(page.locator("tr:has-text('刘洋')")).containsText("650102");

        Page english = signIn("admin", "en");
        english.navigate("organisation?of=tax");
        button(english, "Change Counter").click();
        button(english, "Remove").click();
        assertThat(english.locator(".notice-problem")).containsText("Someone still has this position");
        screens.check(english, "organisation", "en");
    }

    @Test
    void substituteCompletesATaskAndTheTrailNamesBoth() {
        UserTaskService.Task task = startSurvey().getFirst();
        Page supervisor = signIn("supervisor", "zh-CN");
        supervisor.navigate("inbox?task=" + task.id());
        supervisor.locator(".handover summary").click();
        choose(supervisor, "#handover-colleague", "王敏");
        button(supervisor, "分派").click();
        assertThat(supervisor.locator(".notice-done")).containsText("已分派给王敏");
        supervisor.navigate("substitutions");
        choose(supervisor, "#cover-absent", "王敏");
        choose(supervisor, "#cover-deputy", "李明");
        supervisor
                .locator("#cover-until")
                .fill(LocalDate.now(console.bean(Clock.class)).plusDays(3).toString());
        supervisor.getByLabel("Survey").check();
        button(supervisor, "确认指定").click();
        assertThat(supervisor.locator("tbody tr")).containsText("Survey代理中");
        screens.check(supervisor, "substitutions", "zh-CN");

        Page deputy = signIn("registrar2", "en");
        deputy.navigate("inbox?task=" + task.id());
        assertThat(deputy.locator(".handover")).containsText("You are substituting for Wang Min");
        deputy.locator(".handover summary").click();
        deputy.locator("chancery-form form").waitFor();
        screens.check(deputy, "task-deputy", "en");
        new FormJsPage(deputy).submitUntil(deputy.locator(".notice-done"));
        deputy.navigate("case/" + task.caseNumber());
        assertThat(deputy.locator(".trail")).containsText("assigned to Wang Min");
        assertThat(deputy.locator(".trail > ol > li:has-text('acted as a substitute for Wang Min')"))
                .containsText("Li Ming");
        deputy.navigate("substitutions");
        button(deputy, "End now: Li Ming for Wang Min").click();
        assertThat(deputy.locator("tbody tr")).containsText("Ended");
        screens.check(deputy, "substitutions", "en");
    }

    @Test
    void userWhoDidOneStepIsBarredFromTheOtherAndDelegates() {
        List<UserTaskService.Task> both = startSurvey();
        both.forEach(task -> RETRY.run(() -> engine.tasks().claim(actor("registrar"), task.id())));
        Page page = signIn("registrar", "zh-CN");
        page.navigate("inbox?task=" + both.getLast().id());
        page.locator("chancery-form form").waitFor();
        RETRY.complete(engine.tasks(), actor("registrar"), both.getFirst().id(), Map.of());
        new FormJsPage(page).submit();
        assertThat(page.locator(".task-panel .notice-problem")).containsText("此环节须由另一人办理");

        page.reload();
        assertThat(page.locator(".handover .notice")).containsText("此环节须由另一人办理");
        page.locator(".handover summary").click();
        page.locator("chancery-form form").waitFor();
        screens.check(page, "task-barred", "zh-CN");
        choose(page, "#handover-colleague", "李明");
        button(page, "转办").click();
        assertThat(page.locator(".notice-done")).containsText("已转办给李明");
        assertThat(engine.tasks()
                        .open(actor("registrar2"), both.getLast().id())
                        .task()
                        .assignee())
                .contains(actor("registrar2").personId());
    }
}

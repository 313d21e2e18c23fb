package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.admin.ProcessAdminService.Reason;
import org.chancery.engine.api.cases.CaseCertificationService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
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

/** Drives the process operator's screens in Chinese and checks them in both languages. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class ProcessAdminScreensIT {

    private static final RetryingClient RETRY = new RetryingClient(Duration.ofSeconds(60));

    /** A process whose only step fails until the number of copies is numeric. */
    static final String PRINT = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <process id="print" isExecutable="true">
                <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f1" sourceRef="applied" targetRef="press"/>
                <serviceTask id="press" camunda:asyncBefore="true" camunda:expression="${1 / (copies == 'two' ? 0 : 1)}">
                  <extensionElements><camunda:failedJobRetryTimeCycle>R1/PT0S</camunda:failedJobRetryTimeCycle>
                  </extensionElements></serviceTask>
                <sequenceFlow id="f2" sourceRef="press" targetRef="done"/>
                <endEvent id="done"/>
              </process>
            </definitions>""";

    static final String APPLY = """
            {"id":"apply","components":[{"type":"textfield","key":"copies","properties":{"privacy":"public"}}]}""";

    @TempDir
    static Path data;

    private static ConsoleFixture console;
    private static Engine engine;
    private static Page page;
    private static Page english;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @BeforeAll
    static void open() {
        console = new ConsoleFixture(data);
        engine = console.bean(Engine.class);
        page = console.openAs("operator");
        english = console.openAs("operator", "en", ColorScheme.LIGHT, 1280, 800);
    }

    @AfterAll
    static void close() {
        console.close();
    }

    @AfterEach
    void assertNoPageProblems() {
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    private static Actor actor(String name) {
        return RegistrationCaseFixture.actor(console, name);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static Locator button(String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    private static void confirm(String reason) {
        page.locator("#act-ground").selectOption(reason);
        page.locator(".act .primary").click();
    }

    /** Confirms, retrying until the text appears. */
    private static void confirm(String reason, String selector, String text) {
        BrowserRetry.until(page, () -> confirm(reason), withText(page, selector, text));
    }

    private static Locator withText(Page on, String selector, String text) {
        return on.locator(selector, new Page.LocatorOptions().setHasText(text));
    }

    /** @param route the route to wait for, since the URL is updated shortly after the content */
    private void checkInEnglish(String route, String name, String shown) {
        page.waitForURL(url -> url.startsWith(console.address() + route));
        english.navigate(page.url());
        english.locator(shown).first().waitFor();
        screens.check(english, name, "en");
    }

    @Test
    void causeIsRetriedAfterADryRunAndItsFailuresAreListed() {
        Map<String, byte[]> files = Map.of(
                "print.bpmn", bytes(PRINT),
                "apply.form", bytes(APPLY),
                "print_zh_CN.properties", bytes("title=补领营业执照\nelement.press=打印执照"),
                "print_en.properties", bytes("title=A further copy of a licence\nelement.press=Print the licence"));
        RETRY.run(() -> engine.models().deploy(actor("analyst"), "print", files));
        List<String> numbers = List.of("a", "b", "c").stream()
                .map(key ->
                        RETRY.call(() -> engine.cases().start(actor("founder"), "print", Map.of("copies", "two"), key)))
                .toList();
        page.navigate("incidents");
        assertThat(page.locator(".stuck-count")).hasText("3");
        checkInEnglish("incidents", "incidents", ".stuck-count");

        page.getByText("打印执照").click();
        page.locator("#cause-note").fill("份数填成了文字，正在逐件更正。");
        BrowserRetry.until(page, button("保存备注")::click, withText(page, ".workshop .facts", "正在逐件更正"));
        button("全部重试：试运行").click();
        assertThat(page.locator(".dry-count")).hasText("3");
        assertThat(page.locator("#act-title")).isFocused();
        page.locator(".act .primary").click();
        assertThat(page.locator(".act [role=alert]")).containsText("请选择事由");
        screens.check(page, "incident-dry-run", "zh-CN");

        numbers.subList(0, 2)
                .forEach(number -> RETRY.run(() -> engine.processAdmin()
                        .editVariable(actor("admin"), number, "copies", "two", "2", Reason.WRONG_VALUE)));
        confirm("FAULT_MENDED", ".batch-state", "已结束");
        assertThat(page.locator("progress")).hasAttribute("value", "3");
        assertThat(page.locator(".rows tbody tr")).hasCount(1);
        assertThat(page.locator(".rows tbody tr")).containsText(numbers.getLast());
        checkInEnglish("batches?", "batch", ".rows tbody tr");
        page.locator(".back").click();
        assertThat(page.locator(".rows .batch-progress").first()).containsText("已完成 3 项，共 3 项");
        page.navigate("intervene?case=" + numbers.getLast());
        assertThat(page.locator(".operator-acts")).containsText("人工重试。剩余尝试次数由 0 改为 1");
        assertThat(page.locator("chancery-diagram")).containsText("未附流程图");
    }

    @Test
    void caseIsCorrectedRestartedAndMigrated() {
        String number = RegistrationCaseFixture.submit(console, RegistrationCaseFixture.COMPANY);
        page.navigate("case/" + number);
        page.getByText("人工处置").click();
        button("更正 bankChoice").click();
        page.locator("#value-after").fill("ccb");
        confirm("WRONG_VALUE", ".operator-acts", "由“icbc”改为“ccb”");

        button("调整环节").click();
        page.locator(".ticks").first().locator("input[value=register]").check();
        confirm("DEPARTMENT_ASKED", ".act [role=alert]", "不再经过“登记审核”");
        screens.check(page, "intervene", "zh-CN");
        button("重新开始").click();
        assertThat(page.locator("#act-title")).hasText("重新开始");
        confirm("DEPARTMENT_ASKED", ".operator-acts tbody tr:first-child", "人工重新开始");

        deployWithTheRegistrarsTaskRenamed();
        page.navigate("versions");
        page.locator("[data-service=est]").waitFor();
        checkInEnglish("versions", "versions", "[data-service=est]");
        page.locator("[data-service=est] a").click();
        assertThat(page.locator(".blocks")).containsText("登记审核");
        assertThat(button("预览：试运行")).hasCount(0);
        checkInEnglish("versions/migration?", "migration-blocked", ".blocks");
        page.locator("#map-register").selectOption("examine");
        button("预览：试运行").click();
        assertThat(page.locator(".dry-count")).hasText("1");
        assertThat(page.locator(".act")).containsText("其付款不会发出");
        assertThat(page.locator(".act")).containsText("此对应关系未经发布审批");
        confirm("MODEL_CORRECTED");
        assertThat(page.locator(".act [role=alert]")).containsText("不可撤销");
        page.locator("#act-word").fill("迁移");
        screens.check(page, "migration", "zh-CN");
        confirm("MODEL_CORRECTED", ".batch-progress", "已完成 1 项，共 1 项");

        assertThat(engine.cases().view(actor("founder"), number).tokens()).contains("examine");
        page.navigate("case/" + number);
        assertThat(page.locator(".trail")).containsText("从第 1 版到第 2 版");
        ConformanceChecker checker = engine.newConformanceChecker();
        assertThat(LongStream.range(0, engine.ledger().head().size())
                        .mapToObj(leaf -> checker.check(leaf, engine.ledger().record(leaf)))
                        .flatMap(List::stream)
                        .filter(ConformanceFinding.Deviation.class::isInstance))
                .as("the restart and the migration, and nothing that followed from them")
                .hasSize(2);
        recordMigrationDeviation(number);
    }

    private void recordMigrationDeviation(String number) {
        Supplier<List<CaseCertificationService.Finding>> remarks =
                () -> RETRY.call(() -> engine.certifications().get(actor("auditor"), number))
                        .findings();
        page.waitForCondition(() -> remarks.get().size() == 2);
        Page auditor = console.openAs("auditor");
        auditor.navigate("batches");
        auditor.getByText("迁移 1 个办件").click();
        auditor.getByText("为偏离给出理由：试运行").click();
        auditor.locator("#act-ground").selectOption("LAW_CHANGED");
        BrowserRetry.until(auditor, auditor.locator(".act .primary")::click, withText(auditor, "h1", "给出理由"));
        page.waitForCondition(() -> !remarks.get().getLast().proposals().isEmpty());

        Page admin = console.openAs("admin");
        admin.navigate("batches");
        admin.getByText("为 1 个办件的偏离给出理由").click();
        admin.getByText("确认此理由：试运行").click();
        assertThat(admin.locator(".act")).containsText("法规已变更");
        screens.check(admin, "batch-confirmation", "zh-CN");
        BrowserRetry.until(admin, admin.locator(".act .primary")::click, withText(admin, "h1", "确认"));
        page.waitForCondition(() -> remarks.get().getLast().recorded().isPresent());
        auditor.navigate("case/" + number);
        assertThat(auditor.locator(".finding .ground")).hasText("法规已变更");
        assertThat(remarks.get().getFirst().recorded()).as("the restart").isEmpty();
    }

    private static void deployWithTheRegistrarsTaskRenamed() {
        Map<String, byte[]> files = new HashMap<>(console.bean(EngineConfig.class).services().stream()
                .filter(service -> service.name().equals("est"))
                .findFirst()
                .orElseThrow()
                .resources());
        files.replaceAll((name, content) -> name.endsWith(".form") || name.endsWith(".register")
                ? content
                : bytes(new String(content, StandardCharsets.UTF_8)
                        .replaceAll("(?<!name=\")(?<=[\">]|element\\.)register(?=[\"<=])", "examine")));
        RETRY.run(() -> engine.models().deploy(actor("analyst"), "est", files));
    }
}

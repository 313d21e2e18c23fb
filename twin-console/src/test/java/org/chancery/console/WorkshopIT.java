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
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.Operations.Ground;
import org.chancery.engine.Seals;
import org.chancery.engine.trial.Insistence;
import org.chancery.ledger.Judge;
import org.chancery.ledger.Judgement;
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
class WorkshopIT {

    private static final Insistence PATIENT = new Insistence(Duration.ofSeconds(60));

    /** A process whose only step fails until the number of copies is numeric. */
    static final String PRINT = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <process id="print" isExecutable="true">
                <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f1" sourceRef="applied" targetRef="press"/>
                <serviceTask id="press" camunda:asyncBefore="true" camunda:expression="${copies * 2}">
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

    private static Office office;
    private static Engine engine;
    private static Page page;
    private static Page english;

    private final Gallery gallery = new Gallery(Path.of("target", "screens"));

    @BeforeAll
    static void open() {
        office = new Office(data);
        engine = office.part(Engine.class);
        page = office.person("operator");
        english = office.person("operator", "en", ColorScheme.LIGHT, 1280, 800);
    }

    @AfterAll
    static void close() {
        office.close();
    }

    @AfterEach
    void nothingToMend() {
        assertThat(gallery.findings()).isEmpty();
        assertThat(office.complaints).isEmpty();
    }

    private static Actor actor(String name) {
        return FiledCase.actor(office, name);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static Locator button(String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    private static void confirm(String ground) {
        page.locator("#act-ground").selectOption(ground);
        page.locator(".act .primary").click();
    }

    /** Confirms, retrying until the text appears. */
    private static void confirm(String ground, String selector, String text) {
        Patiently.until(page, () -> confirm(ground), saying(page, selector, text));
    }

    private static Locator saying(Page on, String selector, String text) {
        return on.locator(selector, new Page.LocatorOptions().setHasText(text));
    }

    /** @param route the route to wait for, since the URL is updated shortly after the content */
    private void lookInEnglish(String route, String name, String shown) {
        page.waitForURL(url -> url.startsWith(office.address() + route));
        english.navigate(page.url());
        english.locator(shown).first().waitFor();
        gallery.look(english, name, "en");
    }

    @Test
    void aCauseIsRetriedAfterADryRunAndItsFailuresAreListed() {
        Map<String, byte[]> files = Map.of(
                "print.bpmn", bytes(PRINT),
                "apply.form", bytes(APPLY),
                "print_zh_CN.properties", bytes("title=补领营业执照\nelement.press=打印执照"),
                "print_en.properties", bytes("title=A further copy of a licence\nelement.press=Print the licence"));
        PATIENT.act(() -> engine.models().deploy(actor("analyst"), "print", files));
        List<String> numbers = List.of("a", "b", "c").stream()
                .map(key ->
                        PATIENT.on(() -> engine.cases().start(actor("founder"), "print", Map.of("copies", "two"), key)))
                .toList();
        page.navigate("incidents");
        assertThat(page.locator(".stuck-count")).hasText("3");
        lookInEnglish("incidents", "incidents", ".stuck-count");

        page.getByText("打印执照").click();
        page.locator("#cause-note").fill("份数填成了文字，正在逐件更正。");
        Patiently.until(page, button("保存备注")::click, saying(page, ".workshop .facts", "正在逐件更正"));
        button("全部重试：试运行").click();
        assertThat(page.locator(".dry-count")).hasText("3");
        assertThat(page.locator("#act-title")).isFocused();
        page.locator(".act .primary").click();
        assertThat(page.locator(".act [role=alert]")).containsText("请选择事由");
        gallery.look(page, "incident-dry-run", "zh-CN");

        numbers.subList(0, 2)
                .forEach(number -> PATIENT.act(() -> engine.workplace()
                        .operations()
                        .edit(actor("admin"), number, "copies", "two", "2", Ground.WRONG_VALUE)));
        confirm("FAULT_MENDED", ".batch-state", "已结束");
        assertThat(page.locator("progress")).hasAttribute("value", "3");
        assertThat(page.locator(".rows tbody tr")).hasCount(1);
        assertThat(page.locator(".rows tbody tr")).containsText(numbers.getLast());
        lookInEnglish("batches?", "batch", ".rows tbody tr");
        page.locator(".back").click();
        assertThat(page.locator(".rows .batch-progress").first()).containsText("已完成 3 项，共 3 项");
        page.navigate("intervene?case=" + numbers.getLast());
        assertThat(page.locator(".operator-acts")).containsText("人工重试。剩余尝试次数由 0 改为 1");
        assertThat(page.locator("chancery-diagram")).containsText("未附流程图");
    }

    @Test
    void aCaseIsCorrectedRestartedAndMigrated() {
        String number = FiledCase.file(office, FiledCase.COMPANY);
        page.navigate("case/" + number);
        page.getByText("人工处置").click();
        button("更正 bankChoice").click();
        page.locator("#value-after").fill("demo-bank-2");
        confirm("WRONG_VALUE", ".operator-acts", "由“demo-bank-1”改为“demo-bank-2”");

        button("调整环节").click();
        page.locator(".ticks").first().locator("input[value=register]").check();
        confirm("DEPARTMENT_ASKED", ".act [role=alert]", "不再经过“登记审核”");
        gallery.look(page, "intervene", "zh-CN");
        button("重新开始").click();
        assertThat(page.locator("#act-title")).hasText("重新开始");
        confirm("DEPARTMENT_ASKED", ".operator-acts tbody tr:first-child", "人工重新开始");

        deployWithTheRegistrarsTaskRenamed();
        page.navigate("versions");
        page.locator("[data-service=est]").waitFor();
        lookInEnglish("versions", "versions", "[data-service=est]");
        page.locator("[data-service=est] a").click();
        assertThat(page.locator(".blocks")).containsText("登记审核");
        assertThat(button("预览：试运行")).hasCount(0);
        lookInEnglish("versions/migration?", "migration-blocked", ".blocks");
        page.locator("#map-register").selectOption("examine");
        button("预览：试运行").click();
        assertThat(page.locator(".dry-count")).hasText("1");
        confirm("MODEL_CORRECTED");
        assertThat(page.locator(".act [role=alert]")).containsText("不可撤销");
        page.locator("#act-word").fill("迁移");
        gallery.look(page, "migration", "zh-CN");
        confirm("MODEL_CORRECTED", ".batch-progress", "已完成 1 项，共 1 项");

        assertThat(engine.cases().view(actor("founder"), number).tokens()).contains("examine");
        page.navigate("case/" + number);
        assertThat(page.locator(".trail")).containsText("从第 1 版到第 2 版");
        Judge judge = engine.judge();
        assertThat(LongStream.range(0, engine.ledger().head().size())
                        .mapToObj(leaf ->
                                judge.judge(leaf, engine.ledger().leaf(leaf).publicPart()))
                        .flatMap(List::stream)
                        .filter(Judgement.Deviation.class::isInstance))
                .as("the restart and the migration, and nothing that followed from them")
                .hasSize(2);
        twoPersonsRecordTheMigration(number);
    }

    private void twoPersonsRecordTheMigration(String number) {
        Supplier<List<Seals.Remark>> remarks = () ->
                PATIENT.on(() -> engine.seals().of(actor("auditor"), number)).remarks();
        page.waitForCondition(() -> remarks.get().size() == 2);
        Page auditor = office.person("auditor");
        auditor.navigate("batches");
        auditor.getByText("迁移 1 个办件").click();
        auditor.getByText("为偏离给出理由：试运行").click();
        auditor.locator("#act-ground").selectOption("LAW_CHANGED");
        Patiently.until(auditor, auditor.locator(".act .primary")::click, saying(auditor, "h1", "给出理由"));
        page.waitForCondition(() -> !remarks.get().getLast().proposals().isEmpty());

        Page admin = office.person("admin");
        admin.navigate("batches");
        admin.getByText("为 1 个办件的偏离给出理由").click();
        admin.getByText("确认此理由：试运行").click();
        assertThat(admin.locator(".act")).containsText("法规已变更");
        gallery.look(admin, "batch-confirmation", "zh-CN");
        Patiently.until(admin, admin.locator(".act .primary")::click, saying(admin, "h1", "确认"));
        page.waitForCondition(() -> remarks.get().getLast().recorded().isPresent());
        auditor.navigate("case/" + number);
        assertThat(auditor.locator(".finding .ground")).hasText("法规已变更");
        assertThat(remarks.get().getFirst().recorded()).as("the restart").isEmpty();
    }

    private static void deployWithTheRegistrarsTaskRenamed() {
        Map<String, byte[]> files = new HashMap<>(office.part(EngineConfig.class).services().stream()
                .filter(service -> service.name().equals("est"))
                .findFirst()
                .orElseThrow()
                .resources());
        files.replaceAll((name, content) -> name.endsWith(".form")
                ? content
                : bytes(new String(content, StandardCharsets.UTF_8)
                        .replaceAll("(?<=[\">]|element\\.)register(?=[\"<=])", "examine")));
        PATIENT.act(() -> engine.models().deploy(actor("analyst"), "est", files));
    }
}

package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.SelectOption;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.TaskEntity;

/** Browser tests for the registry's inbox. Screenshots are saved in target/screens. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class InboxBrowserIT {

    private static final RetryingClient RETRY = new RetryingClient(Duration.ofSeconds(60));
    private static final String SPRUCE = "乌鲁木齐云杉软件有限公司";
    private static final String TAMARISK = "乌鲁木齐红柳软件有限公司";
    private static final String POPLAR = "乌鲁木齐胡杨软件有限公司";
    private static final String ASPEN = "乌鲁木齐白杨软件有限公司";

    @TempDir
    static Path data;

    private static ConsoleFixture console;
    private static String tamarisk;
    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @BeforeAll
    static void open() {
        console = new ConsoleFixture(data);
        RegistrationCaseFixture.submit(console, RegistrationCaseFixture.COMPANY);
        submit(SPRUCE, Map.of("registeredCapital", "90000.00"));
        tamarisk = submit(TAMARISK, Map.of("division", "650103", "address", "红柳路1号"));
        submit(POPLAR, Map.of("division", "650103", "address", "胡杨巷1号", "registeredCapital", "20000000.00"));
    }

    private static String submit(String company, Map<String, Object> overrides) {
        Map<String, Object> form = new HashMap<>(RegistrationCaseFixture.application(company));
        form.putAll(overrides);
        return RETRY.call(() -> console.bean(Engine.class)
                .cases()
                .start(RegistrationCaseFixture.actor(console, "founder"), "est", form, company));
    }

    @AfterAll
    static void close() {
        console.close();
    }

    /** Runs one step, closes its pages and checks that they reported no problems. */
    private void step(Runnable step) {
        step.run();
        console.closePages();
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    private static void assertListed(Page page, String... companies) {
        assertThat(page.locator(".task-list .task-about")).hasText(companies);
    }

    /** Each step uses the tasks that the earlier steps left. */
    @Test
    void clerksAndSupervisorWorkThroughTheInbox() {
        step(this::filterSortAndShareList);
        step(this::checkRowsStayInPlaceOnUpdates);
        step(this::checkNextTaskOpensWithReason);
        step(this::bulkReassignAndUndo);
        step(this::filterOwnOverdueTasksByDistrict);
    }

    private void filterSortAndShareList() {
        Page clerk = console.openAs("registrar");
        assertListed(clerk, RegistrationCaseFixture.COMPANY, SPRUCE, TAMARISK, POPLAR);
        clerk.locator("#list-UNASSIGNED").click();
        assertThat(clerk.locator("#list-UNASSIGNED")).hasAttribute("aria-current", "true");
        assertThat(clerk.locator("#list-UNASSIGNED")).isFocused();
        clerk.locator("#place-650103").click();
        assertListed(clerk, TAMARISK, POPLAR);
        clerk.locator("#inbox-narrow summary").click();
        clerk.locator("#filter-sort").selectOption("-column.registeredCapital");
        clerk.locator("#filter-AT_LEAST-registeredCapital").fill("100,000");
        clerk.locator("#filter-apply").click();
        assertListed(clerk, POPLAR, TAMARISK);
        clerk.locator("#inbox-keep summary").click();
        clerk.locator("#save-name").fill("Saybag");
        clerk.locator("#save-group").selectOption("amr");
        BrowserRetry.until(clerk, clerk.locator("#save-do")::click, clerk.locator(".saved a"));
        clerk.locator(".task-list input").first().check();
        clerk.waitForURL(url -> url.contains("ids="));
        screens.check(clerk, "inbox-filtered", "zh-CN");

        Page colleague = console.openAs("registrar2");
        assertThat(colleague.locator(".saved a .chip-count")).hasText("2");
        colleague.locator(".saved a").click();
        assertListed(colleague, POPLAR, TAMARISK);
        colleague.navigate(clerk.url());
        assertThat(colleague.locator(".task-list input").first()).isChecked();
        assertListed(colleague, POPLAR, TAMARISK);

        colleague
                .locator("#inbox-search")
                .fill(" " + tamarisk.toLowerCase(Locale.ROOT).replace("-", "- "));
        colleague.keyboard().press("Enter");
        assertListed(colleague, TAMARISK);
        assertThat(colleague.locator(".task-list input")).not().isChecked();
        assertThat(colleague.locator("#inbox-cases a")).hasAttribute("href", "case/" + tamarisk);
        screens.check(colleague, "inbox-found", "zh-CN");
    }

    private void checkRowsStayInPlaceOnUpdates() {
        Page clerk = console.openAs("registrar");
        Locator rows = clerk.locator(".task-list a");
        assertThat(rows.first()).hasAttribute("tabindex", "0");
        rows.first().focus();
        clerk.keyboard().press("ArrowDown");
        clerk.keyboard().press("End");
        clerk.keyboard().press("ArrowUp");
        assertThat(rows.nth(2)).isFocused();
        assertThat(rows.first()).hasAttribute("tabindex", "-1");
        double top = rows.last().boundingBox().y;

        submit(ASPEN, Map.of());
        RegistrationCaseFixture.complete(console, "registrar2", tamarisk, Map.of("registrarDecision", "grant"));
        assertThat(clerk.locator(".task-list .gone")).containsText("已办结或已转出");
        assertThat(clerk.locator("#inbox-news")).hasText("显示 1 项新任务");
        assertListed(clerk, RegistrationCaseFixture.COMPANY, SPRUCE, TAMARISK, POPLAR);
        assertThat(rows.last().boundingBox().y).isEqualTo(top);
        assertThat(rows.nth(2)).isFocused();

        clerk.locator("#inbox-news").click();
        assertListed(clerk, RegistrationCaseFixture.COMPANY, SPRUCE, POPLAR, ASPEN);
    }

    private void checkNextTaskOpensWithReason() {
        Page clerk = console.openAs("registrar");
        clerk.locator("#opens-next").check();
        BrowserRetry.until(clerk, () -> clerk.keyboard().press("Control+Alt+N"), clerk.locator(".form-panel"));
        assertThat(clerk.locator("#inbox-why")).containsText("它最先到期");
        assertThat(clerk.locator(".task-subject")).hasText(RegistrationCaseFixture.COMPANY);
        clerk.locator("chancery-form form").waitFor();
        clerk.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", "screens", "inbox-next.png")));

        new FormJsPage(clerk).tick("准予登记").submitUntil(clerk.locator(".notice-done"));
        assertThat(clerk.locator(".task-subject")).hasText(SPRUCE);
        assertThat(clerk.locator("#list-MINE .chip-count")).hasText("1");
    }

    private void bulkReassignAndUndo() {
        RETRY.run(() -> console.bean(Engine.class)
                .organisation()
                .enrol(List.of(
                        RegistrationCaseFixture.actor(console, "registrar"),
                        RegistrationCaseFixture.actor(console, "registrar2"))));
        Page supervisor = console.openAs("supervisor", "en", ColorScheme.LIGHT, 1280, 800);
        supervisor.navigate("inbox?show=groups");
        supervisor.locator("#pick-all").check();
        assertThat(supervisor.locator(".bulk-bar label")).hasText("3 of 3 selected");
        supervisor.locator(".task-list input").last().uncheck();
        assertThat(supervisor.locator("#pick-all")).hasJSProperty("indeterminate", true);
        supervisor.locator("#bulk-reassign").click();
        supervisor.locator("#bulk-to").selectOption(new SelectOption().setLabel("Li Ming"));
        assertThat(supervisor.locator(".bulk .inset"))
                .hasText("Reassign to Li Ming: all tasks of the list ‘My groups’, except 1 unticked.");
        assertThat(supervisor.locator(".bulk-sum")).hasText("Dry run of 2: 2 to change, 0 unchanged, 0 refused.");

        Actor faster = RegistrationCaseFixture.actor(console, "registrar");
        UserTaskService tasks = console.bean(Engine.class).tasks();
        RETRY.run(() -> tasks.inbox(faster).stream()
                .filter(task -> task.title().equals(POPLAR))
                .forEach(task -> tasks.claim(faster, task.id())));
        Locator go = supervisor.locator("#bulk-go");
        BrowserRetry.until(supervisor, go::click, supervisor.locator("#bulk-result:has-text('1 done, 1 refused')"));
        assertThat(supervisor.locator(".bulk-reasons summary")).containsText("Wang Min");
        assertThat(supervisor.locator(".task-list .task-holder").first()).hasText("Assigned to Li Ming");
        screens.check(supervisor, "inbox-bulk", "en");

        supervisor.locator("#bulk-undo").click();
        BrowserRetry.awaitOrRetry(
                supervisor, go::click, supervisor.locator("#bulk-result:has-text('1 done, 0 refused')"));
        supervisor.locator("#bulk-close").click();
        assertThat(supervisor.locator(".bulk-bar label")).hasText("Select all 3 that match");
        assertThat(supervisor.locator(".task-list .task-holder"))
                .hasText(new String[] {"Assigned to Wang Min", "Assigned to Wang Min", "Unassigned"});
    }

    private void filterOwnOverdueTasksByDistrict() {
        createClaimedTask("乌鲁木齐白桦软件有限公司", "650103", "红柳路2号", -1);
        createClaimedTask("乌鲁木齐雪松软件有限公司", "650102", "云杉街2号", -1);
        createClaimedTask("乌鲁木齐沙枣软件有限公司", "650103", "红柳路3号", 1);
        Page clerk = console.openAs("registrar");
        clerk.locator("#list-MINE_OVERDUE").click();
        assertListed(clerk, "乌鲁木齐白桦软件有限公司", "乌鲁木齐雪松软件有限公司");
        clerk.locator("#place-650103").click();
        assertListed(clerk, "乌鲁木齐白桦软件有限公司");
    }

    /** Creates a case whose task is claimed by the registrar and due in the given number of days. */
    private static void createClaimedTask(String company, String division, String address, int days) {
        String number = submit(company, Map.of("division", division, "address", address));
        Actor registrar = RegistrationCaseFixture.actor(console, "registrar");
        UserTaskService tasks = console.bean(Engine.class).tasks();
        String id = tasks.inbox(registrar, number).getFirst().id();
        RETRY.run(() -> tasks.claim(registrar, id));
        EngineNode node = (EngineNode) console.bean(ShardRegistry.class).engine(ShardRegistry.MAIN);
        TransactionRunner transactions = new CommandTransactionRunner(
                (ProcessEngineConfigurationImpl) node.processEngine().getProcessEngineConfiguration());
        RETRY.run(() -> transactions.run(connection -> {
            TaskEntity task = Context.getCommandContext().getTaskManager().findTaskById(id);
            task.setDueDate(Date.from(console.bean(Clock.class).instant().plus(Duration.ofDays(days))));
            return task;
        }));
    }
}

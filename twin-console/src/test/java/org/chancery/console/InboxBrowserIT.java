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
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineNode;
import org.chancery.engine.Shards;
import org.chancery.engine.Tasks;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.trial.Insistence;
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

    private static final Insistence PATIENT = new Insistence(Duration.ofSeconds(60));
    private static final String SPRUCE = "乌鲁木齐云杉软件有限公司";
    private static final String TAMARISK = "乌鲁木齐红柳软件有限公司";
    private static final String POPLAR = "乌鲁木齐胡杨软件有限公司";
    private static final String ASPEN = "乌鲁木齐白杨软件有限公司";

    @TempDir
    static Path data;

    private static Office office;
    private static String tamarisk;
    private final Gallery gallery = new Gallery(Path.of("target", "screens"));

    @BeforeAll
    static void open() {
        office = new Office(data);
        FiledCase.file(office, FiledCase.COMPANY);
        file(SPRUCE, Map.of("registeredCapital", "90000.00"));
        tamarisk = file(TAMARISK, Map.of("division", "650103", "address", "红柳路1号"));
        file(POPLAR, Map.of("division", "650103", "address", "胡杨巷1号", "registeredCapital", "20000000.00"));
    }

    private static String file(String company, Map<String, Object> otherwise) {
        Map<String, Object> form = new HashMap<>(FiledCase.application(company));
        form.putAll(otherwise);
        return PATIENT.on(() ->
                office.part(Engine.class).cases().start(FiledCase.actor(office, "founder"), "est", form, company));
    }

    @AfterAll
    static void close() {
        office.close();
    }

    /** Runs one step, closes its pages and checks that they reported no problems. */
    private void step(Runnable step) {
        step.run();
        office.leave();
        assertThat(gallery.findings()).isEmpty();
        assertThat(office.complaints).isEmpty();
    }

    private static void lists(Page page, String... companies) {
        assertThat(page.locator(".task-list .task-about")).hasText(companies);
    }

    /** Each step uses the tasks that the earlier steps left. */
    @Test
    void clerksAndSupervisorWorkThroughTheInbox() {
        step(this::aListIsFilteredSortedSavedAndSeenByAColleague);
        step(this::noRowMovesWhileTasksComeAndGo);
        step(this::theNextTaskSaysWhyAndOpensByItself);
        step(this::aSupervisorHandsOverAllThatMatchAndUndoesIt);
        step(this::whatIsMineAndOverdueInOneDistrictIsTwoClicksAway);
    }

    private void aListIsFilteredSortedSavedAndSeenByAColleague() {
        Page clerk = office.person("registrar");
        lists(clerk, FiledCase.COMPANY, SPRUCE, TAMARISK, POPLAR);
        clerk.locator("#list-UNASSIGNED").click();
        assertThat(clerk.locator("#list-UNASSIGNED")).hasAttribute("aria-current", "true");
        assertThat(clerk.locator("#list-UNASSIGNED")).isFocused();
        clerk.locator("#place-650103").click();
        lists(clerk, TAMARISK, POPLAR);
        clerk.locator("#inbox-narrow summary").click();
        clerk.locator("#filter-sort").selectOption("-column.registeredCapital");
        clerk.locator("#filter-AT_LEAST-registeredCapital").fill("100,000");
        clerk.locator("#filter-apply").click();
        lists(clerk, POPLAR, TAMARISK);
        clerk.locator("#inbox-keep summary").click();
        clerk.locator("#save-name").fill("Saybag");
        clerk.locator("#save-group").selectOption("amr");
        Patiently.until(clerk, clerk.locator("#save-do")::click, clerk.locator(".saved a"));
        clerk.locator(".task-list input").first().check();
        clerk.waitForURL(url -> url.contains("ids="));
        gallery.look(clerk, "inbox-filtered", "zh-CN");

        Page colleague = office.person("registrar2");
        assertThat(colleague.locator(".saved a .chip-count")).hasText("2");
        colleague.locator(".saved a").click();
        lists(colleague, POPLAR, TAMARISK);
        colleague.navigate(clerk.url());
        assertThat(colleague.locator(".task-list input").first()).isChecked();
        lists(colleague, POPLAR, TAMARISK);

        colleague
                .locator("#inbox-search")
                .fill(" " + tamarisk.toLowerCase(Locale.ROOT).replace("-", "- "));
        colleague.keyboard().press("Enter");
        lists(colleague, TAMARISK);
        assertThat(colleague.locator(".task-list input")).not().isChecked();
        assertThat(colleague.locator("#inbox-cases a")).hasAttribute("href", "case/" + tamarisk);
        gallery.look(colleague, "inbox-found", "zh-CN");
    }

    private void noRowMovesWhileTasksComeAndGo() {
        Page clerk = office.person("registrar");
        Locator rows = clerk.locator(".task-list a");
        assertThat(rows.first()).hasAttribute("tabindex", "0");
        rows.first().focus();
        clerk.keyboard().press("ArrowDown");
        clerk.keyboard().press("End");
        clerk.keyboard().press("ArrowUp");
        assertThat(rows.nth(2)).isFocused();
        assertThat(rows.first()).hasAttribute("tabindex", "-1");
        double top = rows.last().boundingBox().y;

        file(ASPEN, Map.of());
        FiledCase.complete(office, "registrar2", tamarisk, Map.of("registrarDecision", "grant"));
        assertThat(clerk.locator(".task-list .gone")).containsText("已办结或已转出");
        assertThat(clerk.locator("#inbox-news")).hasText("显示 1 项新任务");
        lists(clerk, FiledCase.COMPANY, SPRUCE, TAMARISK, POPLAR);
        assertThat(rows.last().boundingBox().y).isEqualTo(top);
        assertThat(rows.nth(2)).isFocused();

        clerk.locator("#inbox-news").click();
        lists(clerk, FiledCase.COMPANY, SPRUCE, POPLAR, ASPEN);
    }

    private void theNextTaskSaysWhyAndOpensByItself() {
        Page clerk = office.person("registrar");
        clerk.locator("#opens-next").check();
        Patiently.until(clerk, () -> clerk.keyboard().press("Control+Alt+N"), clerk.locator(".form-panel"));
        assertThat(clerk.locator("#inbox-why")).containsText("它最先到期");
        assertThat(clerk.locator(".task-subject")).hasText(FiledCase.COMPANY);
        clerk.locator("chancery-form form").waitFor();
        clerk.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", "screens", "inbox-next.png")));

        new FormJs(clerk).tick("准予登记").sendUntil(clerk.locator(".notice-done"));
        assertThat(clerk.locator(".task-subject")).hasText(SPRUCE);
        assertThat(clerk.locator("#list-MINE .chip-count")).hasText("1");
    }

    private void aSupervisorHandsOverAllThatMatchAndUndoesIt() {
        PATIENT.act(() -> office.part(Engine.class)
                .workplace()
                .duties()
                .enrol(List.of(FiledCase.actor(office, "registrar"), FiledCase.actor(office, "registrar2"))));
        Page chief = office.person("supervisor", "en", ColorScheme.LIGHT, 1280, 800);
        chief.navigate("inbox?show=groups");
        chief.locator("#pick-all").check();
        assertThat(chief.locator(".bulk-bar label")).hasText("3 of 3 selected");
        chief.locator(".task-list input").last().uncheck();
        assertThat(chief.locator("#pick-all")).hasJSProperty("indeterminate", true);
        chief.locator("#bulk-reassign").click();
        chief.locator("#bulk-to").selectOption(new SelectOption().setLabel("Li Ming"));
        assertThat(chief.locator(".bulk .inset"))
                .hasText("Reassign to Li Ming: all tasks of the list ‘My groups’, except 1 unticked.");
        assertThat(chief.locator(".bulk-sum")).hasText("Dry run of 2: 2 to change, 0 unchanged, 0 refused.");

        Actor faster = FiledCase.actor(office, "registrar");
        Tasks tasks = office.part(Engine.class).tasks();
        PATIENT.act(() -> tasks.inbox(faster).stream()
                .filter(task -> task.title().equals(POPLAR))
                .forEach(task -> tasks.claim(faster, task.id())));
        Locator go = chief.locator("#bulk-go");
        Patiently.until(chief, go::click, chief.locator("#bulk-result:has-text('1 done, 1 refused')"));
        assertThat(chief.locator(".bulk-reasons summary")).containsText("Wang Min");
        assertThat(chief.locator(".task-list .task-holder").first()).hasText("Assigned to Li Ming");
        gallery.look(chief, "inbox-bulk", "en");

        chief.locator("#bulk-undo").click();
        Patiently.answered(chief, go::click, chief.locator("#bulk-result:has-text('1 done, 0 refused')"));
        chief.locator("#bulk-close").click();
        assertThat(chief.locator(".bulk-bar label")).hasText("Select all 3 that match");
        assertThat(chief.locator(".task-list .task-holder"))
                .hasText(new String[] {"Assigned to Wang Min", "Assigned to Wang Min", "Unassigned"});
    }

    private void whatIsMineAndOverdueInOneDistrictIsTwoClicksAway() {
        held("乌鲁木齐白桦软件有限公司", "650103", "红柳路2号", -1);
        held("乌鲁木齐雪松软件有限公司", "650102", "云杉街2号", -1);
        held("乌鲁木齐沙枣软件有限公司", "650103", "红柳路3号", 1);
        Page clerk = office.person("registrar");
        clerk.locator("#list-MINE_OVERDUE").click();
        lists(clerk, "乌鲁木齐白桦软件有限公司", "乌鲁木齐雪松软件有限公司");
        clerk.locator("#place-650103").click();
        lists(clerk, "乌鲁木齐白桦软件有限公司");
    }

    /** Creates a case whose task is claimed by the registrar and due in the given number of days. */
    private static void held(String company, String division, String address, int days) {
        String number = file(company, Map.of("division", division, "address", address));
        Actor registrar = FiledCase.actor(office, "registrar");
        Tasks tasks = office.part(Engine.class).tasks();
        String id = tasks.inbox(registrar, number).getFirst().id();
        PATIENT.act(() -> tasks.claim(registrar, id));
        EngineNode node = (EngineNode) office.part(Shards.class).engine(Shards.MAIN);
        Transactions transactions = new Transactions(
                (ProcessEngineConfigurationImpl) node.processEngine().getProcessEngineConfiguration());
        PATIENT.act(() -> transactions.run(connection -> {
            TaskEntity task = Context.getCommandContext().getTaskManager().findTaskById(id);
            task.setDueDate(Date.from(office.part(Clock.class).instant().plus(Duration.ofDays(days))));
            return task;
        }));
    }
}

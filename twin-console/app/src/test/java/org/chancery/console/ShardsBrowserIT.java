package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.chancery.cli.CommandRun;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.terminal.ExitCodes;
import org.chancery.testkit.OneClusterAtATime;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** An administrator adds a shard to a running node; users and API clients then use it like the main shard. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.CLUSTER)
@ExtendWith(OneClusterAtATime.class)
class ShardsBrowserIT {

    private static final ScreenChecker SCREENS = new ScreenChecker(Path.of("target", "screens"));

    @TempDir
    static Path data;

    private static ConsoleFixture console;
    private static Page admin;
    private static String number;

    @BeforeAll
    static void open() {
        console = new ConsoleFixture(data);
        admin = console.openAs("admin");
    }

    @AfterAll
    static void close() {
        console.close();
    }

    /** Each step uses the shard and the case that the earlier steps created. */
    @Test
    void shardIsAddedUsedAndAudited() throws Exception {
        addShardWithConfirmation();
        processCaseAndVerifyReceipt();
        openShardLedgerAndAudit();
        checkApiAccessByShardName();
        checkShardsCommand();
        checkNodeStaysReadyWhenShardFails();
    }

    private void addShardWithConfirmation() {
        admin.navigate("shards");
        admin.locator("#shard-jurisdictions").fill("6502，650102");
        enterName("East");
        confirm(admin.locator(".notice-problem:has-text('小写')"));

        enterName("east");
        SCREENS.check(admin, "shards-confirm", "zh-CN");
        assertThat(console.bean(ShardRegistry.class).all()).hasSize(1);
        confirm(admin.locator(".notice-done"));

        assertThat(admin.locator("tbody tr").last()).containsText(Pattern.compile("east650102.*6502voter-1存证服务正常"));
    }

    private static void enterName(String name) {
        admin.locator("#shard-name").fill(name);
        admin.getByText("下一步").click();
        assertThat(admin.locator(".notice-note")).containsText(name);
    }

    private static void confirm(Locator expected) {
        Locator confirmButton = admin.locator(".notice-note .primary");
        confirmButton.click();
        Runnable again = () -> {
            admin.getByText("下一步").click();
            confirmButton.click();
        };
        BrowserRetry.awaitOrRetry(admin, again, expected);
    }

    private void processCaseAndVerifyReceipt() {
        RegistrationCaseFixture.deployShardable(console);
        number = RegistrationCaseFixture.submit(console, RegistrationCaseFixture.COMPANY);
        assertThat(number).endsWith("-EAST");
        admin.navigate("case/" + number + "?tab=history");
        assertThat(admin.locator(".tokens li")).hasCount(2);

        Page registrar = console.openAs("registrar");
        registrar.locator(".task-list a").first().click();
        BusinessRegistrationBrowserIT.claim(registrar);
        new FormJsPage(registrar).tick("准予登记").submitUntil(registrar.locator(".notice-done"));
        registrar.context().close();
        assertThat(admin.locator(".tokens li")).hasCount(7); // pushed, not reloaded
        screenshot("case-shard");

        console.awaitCheckpoint("east");
        Path receipt = data.resolve("east.receipt");
        admin.waitForDownload(admin.locator(".trail-foot a[download]").last()::click)
                .saveAs(receipt);
        assertThat(receipt).content(StandardCharsets.UTF_8).contains("\nchancery.local/east\n");
        Page anonymous = console.openAnonymous("en", ColorScheme.LIGHT, 1280, 800);
        anonymous.navigate("verify");
        anonymous.locator("#receipt-file").setInputFiles(receipt);
        assertThat(anonymous.locator("[data-verdict=done] .notice-title")).containsText("Valid");
        anonymous.context().close();
    }

    private void openShardLedgerAndAudit() {
        admin.locator(".case-head a").click();
        assertThat(admin.locator(".facts").first()).containsText("chancery.local/east");
        assertThat(admin.locator("a[href='ledgers/east/checkpoint']")).isVisible();
        screenshot("ledger-shard");

        admin.navigate("audit");
        admin.getByText("分片 east").click();
        assertThat(admin.locator(".filters [aria-current]")).hasText("分片 east");
        admin.locator(".screen > .primary").click();
        assertThat(admin.locator(".audit-result .notice-done")).isVisible();
        screenshot("audit-shard");

        Page english = console.openAs("admin", "en", ColorScheme.LIGHT, 1280, 800);
        english.navigate("shards");
        assertThat(english.locator("tbody tr")).hasCount(2);
        SCREENS.check(english, "shards", "en");
        english.context().close();

        assertThat(SCREENS.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    private static void screenshot(String name) {
        admin.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", "screens", name + "-zh-CN.png")));
    }

    private void checkApiAccessByShardName() throws Exception {
        ApiClientFixture administrator = ApiClientFixture.of(console, "admin");
        assertThat(administrator.json("engine-rest/engine").findValuesAsString("name"))
                .containsExactly("main", "east");
        assertThat(administrator.json("engine-rest/task")).isEmpty();
        assertThat(administrator.json("engine-rest/engine/east/task")).hasSize(6);
        assertThat(administrator.get("engine-rest/engine/east/user").body()).contains("rest.identity");
        assertThat(administrator.get("engine-rest/engine/east/engine/main/task").statusCode())
                .isEqualTo(403);
        assertThat(administrator.get("api/receipts/0?shard=west").statusCode()).isEqualTo(404);
        assertThat(administrator.get("api/ledger/status?shard=east").body()).contains("chancery.local/east");
        String receipt = administrator
                .json("api/cases/" + number + "/receipts")
                .at("/0/receipt")
                .asString();
        assertThat(administrator.get(receipt).body()).contains("\nchancery.local/east\n");

        ApiClientFixture founder = ApiClientFixture.of(console, "founder");
        assertThat(founder.get("api/shards").statusCode()).isEqualTo(403);
        assertThat(founder.get("engine-rest/engine/east/task").body()).contains("rest.role");
    }

    private void checkShardsCommand() {
        assertThat(CommandRun.shards(console.address(), ConsoleFixture.PASSWORD, "list")
                        .text())
                .containsPattern("east .* entries: \\d+  jurisdictions: 650102, 6502");
        CommandRun rejected = CommandRun.shards(console.address(), ConsoleFixture.PASSWORD, "add", "west", "6501");
        assertThat(rejected.text()).contains("6501 overlaps");
        assertThat(rejected.exit()).isEqualTo(ExitCodes.FAILED);
    }

    /** A file blocks the creation of the shard's database directory. */
    private void checkNodeStaysReadyWhenShardFails() throws Exception {
        Files.createFile(data.resolve("engine/shards/west"));
        admin.navigate("cases");
        new RetryingClient(Duration.ofSeconds(60)).addShard(console.bean(ShardRegistry.class), "west", "6531");

        assertThat(admin.locator(".notice-note")).containsText("west");
        assertThat(admin.locator("tbody")).containsText(number);
        assertThat(admin.locator("span.status-chip")).hasText("部分暂停");
        screenshot("cases-left-out");
        ApiClientFixture operator = ApiClientFixture.withToken(
                console, Files.readString(data.resolve("node.token")).strip());
        assertThat(operator.get("actuator/health/readiness").statusCode()).isEqualTo(200);
        assertThat(operator.getOnce("actuator/health").body()).contains("\"west\":\"NOT_RUNNING\"", "OUT_OF_SERVICE");
        assertThat(operator.get("actuator/prometheus").body())
                .contains(
                        "chancery_shards_unavailable 1.0",
                        "chancery_cases_open 0.0",
                        "chancery_cases_open{shard=\"east\"} 1.0",
                        "chancery_deviations{shard=\"east\",witness=");

        admin.navigate("overview");
        assertThat(admin.locator("#health .notice-title")).hasText("系统存在异常");
        assertThat(admin.locator("#health .tone-over a[href=shards]")).containsText("存证服务");
    }
}

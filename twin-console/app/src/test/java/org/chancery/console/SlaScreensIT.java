package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.regex.Pattern;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.api.sla.SlaService;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Bean;

/** Tests the legal clock on the clerk's, applicant's and supervisor's screens, over a week in November 2026. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class SlaScreensIT {

    private static final ManuallySetClock CLOCK = new ManuallySetClock(Instant.parse("2026-11-20T01:00:00Z"));

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    /** Replaces the system clock. */
    static class ClockConfiguration {
        @Bean
        Clock clock() {
            return CLOCK;
        }
    }

    @Test
    void allSeeTheSameClockAndOnlyTheOfficeMovesIt(@TempDir Path data) {
        try (ConsoleFixture console = ConsoleFixture.with(ClockConfiguration.class, data)) {
            String late = RegistrationCaseFixture.submit(console, RegistrationCaseFixture.COMPANY);
            String closed = RegistrationCaseFixture.submit(console, "乌鲁木齐红柳软件有限公司");
            CLOCK.set(Instant.parse("2026-11-23T01:00:00Z"));
            String number = RegistrationCaseFixture.submit(console, "乌鲁木齐云杉软件有限公司");
            CLOCK.set(Instant.parse("2026-11-24T02:00:00Z"));
            RegistrationCaseFixture.complete(
                    console,
                    "registrar",
                    closed,
                    Map.of("registrarDecision", "refuse", "refusalGround", "art-20", "registrarNote", "住所证明与申请不符"));

            Page founder = console.openAs("founder", "en", ColorScheme.LIGHT, 1280, 800);
            founder.navigate("case/" + number);
            assertThat(founder.locator(".clock-line")).hasText("About to be late1 working day left");
            assertIcon(founder.locator(".clock-line .clock-tag"), "warning");
            assertThat(founder.locator(".clock-why"))
                    .containsText("behind one other case; an answer is promised by Tuesday 24 November 2026.");
            founder.locator(".clock summary").click();
            assertThat(founder.locator(".clock .facts")).containsText("Thursday 26 November 2026, 18:00");
            assertThat(founder.locator(".clock button")).hasCount(0);

            Page supervisor = console.openAs("supervisor");
            checkDeadlineLists(supervisor, number, late, closed);
            pauseFromTask(console, supervisor, number);
            assertThat(founder.locator(".clock-line")).hasText("Clock paused1 working day left");
            assertThat(founder.locator(".clock-why"))
                    .containsText("paused for an inspection or test, until Tuesday 1 December 2026 at the latest.");
            assertThat(founder.locator(".trail")).containsText("The clock was paused for an inspection or test");
            screens.check(founder, "clock-paused", "en");

            console.closePages(); // no session lasts for two days
            CLOCK.set(Instant.parse("2026-11-26T02:00:00Z"));
            founder = console.openAs("founder", "en", ColorScheme.LIGHT, 1280, 800);
            founder.navigate("case/" + number);
            founder.locator(".clock summary").click();
            supervisor = console.openAs("supervisor");
            openSlaPanel(console, supervisor, number);
            button(supervisor, "恢复计时").press("Enter");
            assertThat(supervisor.locator(".clock-result")).containsText("法定期限现为2026年11月30日 星期一 18:00");
            button(supervisor, "延长法定期限").press("Enter");
            assertThat(founder.locator(".clock .facts")).containsText("Thursday 3 December 2026, 18:00");

            Page english = console.openAs("supervisor", "en", ColorScheme.LIGHT, 1280, 800);
            english.navigate("deadlines?list=late");
            assertThat(english.locator(".rows .clock-tag")).hasText("Past the legal deadline");
            screens.check(english, "deadlines", "en");
            assertThat(screens.findings()).isEmpty();
            assertThat(console.browserErrors).isEmpty();
            console.closePages();
            assertListsSpanShards(console, number);
        }
    }

    private static void assertListsSpanShards(ConsoleFixture console, String secondLate) {
        RetryingClient retry = new RetryingClient(Duration.ofSeconds(60));
        RegistrationCaseFixture.deployShardable(console);
        retry.addShard(console.bean(ShardRegistry.class), "west", "6501");
        String west = RegistrationCaseFixture.submit(console, "乌鲁木齐胡杨软件有限公司");
        assertThat(console.bean(ShardRegistry.class).shardOf(west)).isEqualTo("west");
        SlaService slaService = console.bean(Engine.class).sla();
        Actor supervisor = RegistrationCaseFixture.actor(console, "supervisor");
        retry.run(() -> slaService.extend(supervisor, west));
        CLOCK.set(Instant.parse("2026-11-30T02:00:00Z"));
        SlaService.Page second = slaService.list(supervisor, SlaService.Watchlist.LATE, 1, 2);
        assertThat(second.total()).isEqualTo(3);
        assertThat(second.cases()).extracting(one -> one.summary().number()).containsExactly(secondLate, west);
    }

    private void checkDeadlineLists(Page supervisor, String atRisk, String late, String closed) {
        supervisor.locator(".navigation a[href=deadlines]").click();
        assertThat(supervisor.locator(".rows .case-number")).hasText(atRisk);
        supervisor.getByText("逾期已办结（1）").press("Enter");
        assertThat(supervisor.locator(".rows .case-number")).hasText(closed);
        assertThat(supervisor.getByText("逾期已办结（1）")).isFocused();
        supervisor.getByText("逾期未办结（1）").press("Enter");
        assertThat(supervisor.locator(".rows .case-number")).hasText(late);
        supervisor.reload();
        assertThat(supervisor.locator(".rows .clock-tag")).hasText("已超承诺期限");
        assertIcon(supervisor.locator(".rows .clock-tag"), "late");
        screens.check(supervisor, "deadlines", "zh-CN");
    }

    /** Status must never be conveyed by colour alone. */
    private static void assertIcon(Locator tag, String icon) {
        assertThat(tag).hasAttribute("data-icon", icon);
        assertThat(tag).hasCSS("--icon", Pattern.compile("svg"));
    }

    private static void openSlaPanel(ConsoleFixture console, Page supervisor, String number) {
        String task = console.bean(Engine.class)
                .tasks()
                .inbox(RegistrationCaseFixture.actor(console, "supervisor"), number)
                .getFirst()
                .id();
        supervisor.navigate("inbox?task=" + task);
        supervisor.locator(".clock summary").press("Enter");
    }

    private void pauseFromTask(ConsoleFixture console, Page supervisor, String number) {
        openSlaPanel(console, supervisor, number);
        button(supervisor, "暂停计时").press("Enter");
        assertThat(supervisor.locator(".clock-result")).containsText("请从所列事由中选择");
        supervisor.getByLabel("暂停事由").selectOption("INSPECTION");
        screens.check(supervisor, "clock-task", "zh-CN");
        button(supervisor, "暂停计时").press("Enter");
        assertThat(supervisor.locator(".clock-result")).containsText("计时已暂停");
        assertThat(supervisor.locator(".clock-result")).isFocused();
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name));
    }
}

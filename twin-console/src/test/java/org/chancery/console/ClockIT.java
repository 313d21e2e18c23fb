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
import org.chancery.console.clock.SetClock;
import org.chancery.engine.Actor;
import org.chancery.engine.Deadlines;
import org.chancery.engine.Engine;
import org.chancery.engine.Shards;
import org.chancery.engine.trial.Insistence;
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
class ClockIT {

    private static final SetClock CLOCK = new SetClock(Instant.parse("2026-11-20T01:00:00Z"));

    private final Gallery gallery = new Gallery(Path.of("target", "screens"));

    /** Replaces the system clock. */
    static class SetTime {
        @Bean
        Clock clock() {
            return CLOCK;
        }
    }

    @Test
    void allSeeTheSameClockAndOnlyTheOfficeMovesIt(@TempDir Path data) {
        try (Office office = Office.with(SetTime.class, data)) {
            String late = FiledCase.file(office, FiledCase.COMPANY);
            String closed = FiledCase.file(office, "乌鲁木齐红柳软件有限公司");
            CLOCK.set(Instant.parse("2026-11-23T01:00:00Z"));
            String number = FiledCase.file(office, "乌鲁木齐云杉软件有限公司");
            CLOCK.set(Instant.parse("2026-11-24T02:00:00Z"));
            FiledCase.complete(
                    office,
                    "registrar",
                    closed,
                    Map.of("registrarDecision", "refuse", "refusalGround", "art-20", "registrarNote", "住所证明与申请不符"));

            Page founder = office.person("founder", "en", ColorScheme.LIGHT, 1280, 800);
            founder.navigate("case/" + number);
            assertThat(founder.locator(".clock-line")).hasText("About to be late1 working day left");
            hasIcon(founder.locator(".clock-line .clock-tag"), "warning");
            assertThat(founder.locator(".clock-why"))
                    .containsText("behind one other case; an answer is promised by Tuesday 24 November 2026.");
            founder.locator(".clock summary").click();
            assertThat(founder.locator(".clock .facts")).containsText("Thursday 26 November 2026, 18:00");
            assertThat(founder.locator(".clock button")).hasCount(0);

            Page head = office.person("supervisor");
            lists(head, number, late, closed);
            pausesAtTheTask(office, head, number);
            assertThat(founder.locator(".clock-line")).hasText("Clock paused1 working day left");
            assertThat(founder.locator(".clock-why"))
                    .containsText("paused for an inspection or test, until Tuesday 1 December 2026 at the latest.");
            assertThat(founder.locator(".trail")).containsText("The clock was paused for an inspection or test");
            gallery.look(founder, "clock-paused", "en");

            office.leave(); // no session lasts for two days
            CLOCK.set(Instant.parse("2026-11-26T02:00:00Z"));
            founder = office.person("founder", "en", ColorScheme.LIGHT, 1280, 800);
            founder.navigate("case/" + number);
            founder.locator(".clock summary").click();
            head = office.person("supervisor");
            opensTheClock(office, head, number);
            button(head, "恢复计时").press("Enter");
            assertThat(head.locator(".clock-result")).containsText("法定期限现为2026年11月30日 星期一 18:00");
            button(head, "延长法定期限").press("Enter");
            assertThat(founder.locator(".clock .facts")).containsText("Thursday 3 December 2026, 18:00");

            Page english = office.person("supervisor", "en", ColorScheme.LIGHT, 1280, 800);
            english.navigate("deadlines?list=late");
            assertThat(english.locator(".rows .clock-tag")).hasText("Past the legal deadline");
            gallery.look(english, "deadlines", "en");
            assertThat(gallery.findings()).isEmpty();
            assertThat(office.complaints).isEmpty();
            office.leave();
            listsReachOverShards(office, number);
        }
    }

    private static void listsReachOverShards(Office office, String secondLate) {
        Insistence patient = new Insistence(Duration.ofSeconds(60));
        patient.addShard(office.part(Shards.class), "west", "6501");
        String west = FiledCase.file(office, "乌鲁木齐胡杨软件有限公司");
        assertThat(office.part(Shards.class).of(west)).isEqualTo("west");
        Deadlines deadlines = office.part(Engine.class).workplace().deadlines();
        Actor head = FiledCase.actor(office, "supervisor");
        patient.act(() -> deadlines.extend(head, west));
        CLOCK.set(Instant.parse("2026-11-30T02:00:00Z"));
        Deadlines.Page second = deadlines.list(head, Deadlines.Watch.LATE, 1, 2);
        assertThat(second.total()).isEqualTo(3);
        assertThat(second.cases()).extracting(one -> one.summary().number()).containsExactly(secondLate, west);
    }

    private void lists(Page head, String atRisk, String late, String closed) {
        head.locator(".navigation a[href=deadlines]").click();
        assertThat(head.locator(".rows .case-number")).hasText(atRisk);
        head.getByText("逾期已办结（1）").press("Enter");
        assertThat(head.locator(".rows .case-number")).hasText(closed);
        head.getByText("逾期未办结（1）").press("Enter");
        assertThat(head.locator(".rows .case-number")).hasText(late);
        head.reload();
        assertThat(head.locator(".rows .clock-tag")).hasText("已超承诺期限");
        hasIcon(head.locator(".rows .clock-tag"), "late");
        gallery.look(head, "deadlines", "zh-CN");
    }

    /** Status must never be conveyed by colour alone. */
    private static void hasIcon(Locator tag, String icon) {
        assertThat(tag).hasAttribute("data-icon", icon);
        assertThat(tag).hasCSS("--icon", Pattern.compile("svg"));
    }

    private static void opensTheClock(Office office, Page head, String number) {
        String task = office.part(Engine.class)
                .tasks()
                .inbox(FiledCase.actor(office, "supervisor"), number)
                .getFirst()
                .id();
        head.navigate("inbox?task=" + task);
        head.locator(".clock summary").press("Enter");
    }

    private void pausesAtTheTask(Office office, Page head, String number) {
        opensTheClock(office, head, number);
        button(head, "暂停计时").press("Enter");
        assertThat(head.locator(".clock-result")).containsText("请从所列事由中选择");
        head.getByLabel("暂停事由").selectOption("INSPECTION");
        gallery.look(head, "clock-task", "zh-CN");
        button(head, "暂停计时").press("Enter");
        assertThat(head.locator(".clock-result")).containsText("计时已暂停");
        assertThat(head.locator(".clock-result")).isFocused();
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name));
    }
}

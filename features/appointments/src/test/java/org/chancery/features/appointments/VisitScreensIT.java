package org.chancery.features.appointments;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.ManuallySetClock;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.console.RouteCheck;
import org.chancery.console.ScreenChecker;
import org.chancery.engine.PermitFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.features.appointments.AppointmentService.CaseVisit;
import org.chancery.features.appointments.AppointmentService.DayEntry;
import org.chancery.features.appointments.AppointmentService.State;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Bean;

/** People book visits on a phone, and the identity office serves them. */
@Requires({Tool.CHROMIUM, Tool.NODE})
@Tag(Suite.BROWSER)
class VisitScreensIT {

    private static final ManuallySetClock CLOCK = new ManuallySetClock(at("2026-11-23T09:05"));
    private static final String OFFICE = "identity-counter";
    private static final String PASSWORD = "a long walk to the counter";

    private static ConsoleFixture console;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    /** Replaces the system clock. */
    static class ClockConfiguration {
        @Bean
        Clock clock() {
            return CLOCK;
        }
    }

    @BeforeAll
    static void open(@TempDir Path data) {
        console = ConsoleFixture.with(ClockConfiguration.class, data);
    }

    @AfterEach
    void assertCleanScreens() {
        console.closePages();
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    @AfterAll
    static void close() {
        console.close();
    }

    private static Instant at(String time) {
        return LocalDateTime.parse(time).toInstant(ZoneOffset.ofHours(8));
    }

    /** Moves the clock a week on, so that each test has days of its own, and returns that Monday. */
    private static LocalDate startNextWeek() {
        LocalDate monday = LocalDate.ofInstant(CLOCK.instant(), ZoneOffset.ofHours(8))
                .with(DayOfWeek.MONDAY)
                .plusWeeks(1);
        CLOCK.set(at(monday + "T09:05"));
        return monday;
    }

    private static AppointmentService visits() {
        return console.bean(Engine.class).service(AppointmentService.class);
    }

    private static Page phone(String user, String language) {
        return console.openAs(user, language, ColorScheme.LIGHT, 390, 800);
    }

    private void check(Page page, String name, String language) {
        screens.check(page, name, language);
        page.setViewportSize(390, 800);
    }

    private static void submit(Page page, String selector, String value) {
        page.locator(selector).fill(value);
        page.locator(selector).press("Enter");
    }

    private static void click(Page page, AriaRole role, String name) {
        page.getByRole(role, new Page.GetByRoleOptions().setName(name)).click();
    }

    private static Page register() {
        Page page = console.openAnonymous("zh-CN", ColorScheme.LIGHT, 390, 800);
        page.navigate("register");
        submit(page, "#address", "chen@example.org");
        page.locator("#code").waitFor();
        submit(page, "#code", page.locator(".notice").textContent().replaceAll("\\D", ""));
        page.locator("#name").fill("陈思远");
        submit(page, "#password", PASSWORD);
        page.waitForURL("**/login?done=*");
        signIn(page);
        return page;
    }

    private static void signIn(Page page) {
        page.locator("input[name=username]").fill("chen@example.org");
        submit(page, "input[name=password]", PASSWORD);
    }

    @Test
    void newUserBooksMovesAndIsServed() {
        LocalDate tuesday = startNextWeek().plusDays(1);
        Page page = register();
        click(page, AriaRole.LINK, "预约到窗口办事");
        assertThat(page.locator(".upcoming-visits .empty")).isVisible();
        check(page, "visits-empty", "zh-CN");
        click(page, AriaRole.LINK, "选择时间");
        assertThat(page.locator(".visit-times label").first()).hasText("09:30");
        page.locator("#visit-save").click();
        assertThat(page.locator(".feedback-area")).containsText("请选择时间");
        page.getByLabel("10:00").check();
        check(page, "visit-book", "zh-CN");
        page.locator("#visit-save").click();
        assertThat(page.locator(".feedback-area")).containsText("预约成功");
        check(page, "visit-booked", "zh-CN");

        page.navigate("cases");
        assertThat(page.locator(".next-visits")).containsText("星期一 10:00，实名认证窗口");
        check(page, "visit-start-page", "zh-CN");
        click(page, AriaRole.LINK, "查看或更改预约");
        assertThat(page.locator(".upcoming-visits")).containsText("示范路1号");
        check(page, "visits", "zh-CN");
        click(page, AriaRole.LINK, "改约");
        page.locator("#visit-day").selectOption(tuesday.toString());
        page.getByLabel("09:00").check();
        page.locator("#visit-save").click();
        assertThat(page.locator(".feedback-area")).containsText("改约成功");
        assertThat(page.locator(".screen dl")).containsText("星期二 09:00");

        serve(tuesday);
        page.navigate("visits");
        signIn(page); // the session has expired overnight
        assertThat(page.locator(".screen tbody")).containsText("已接待");
    }

    private void serve(LocalDate day) {
        Page clerk = phone("identity", "zh-CN");
        clerk.navigate("office-day");
        assertThat(clerk.locator(".screen .empty")).hasText("当天没有预约。");
        check(clerk, "office-day-empty", "zh-CN");
        click(clerk, AriaRole.LINK, "后一天");
        assertThat(clerk.locator(".screen tbody")).containsText("仅当天显示");
        assertThat(clerk.locator(".screen tbody button")).hasCount(0);

        CLOCK.set(at(day + "T09:02"));
        clerk = phone("identity", "zh-CN");
        clerk.navigate("office-day");
        assertThat(clerk.locator(".screen tbody")).containsText("陈思远");
        assertThat(clerk.locator(".screen tbody button")).hasText(new String[] {"记为已接待"});
        check(clerk, "office-day", "zh-CN");
        click(clerk, AriaRole.BUTTON, "记为已接待");
        assertThat(clerk.locator(".feedback-area")).containsText("已接待");
    }

    @Test
    void applicantFindsTheAddressBooksForTheirCaseAndMissesTheVisit() {
        LocalDate monday = startNextWeek();
        checkPortal();
        Actor applicant = RegistrationCaseFixture.actor(console, "founder").withSecondFactorAt(CLOCK.instant());
        String number = console.bean(Engine.class)
                .cases()
                .start(
                        applicant,
                        "identity-proofing",
                        Map.of("fullName", "李云杉", "citizenId", "51060319951120034X", "ownApplication", true),
                        "once");
        Page chinese = phone("founder", "zh-CN");
        chinese.navigate("case/" + number);
        assertThat(chinese.locator(".case-visit")).containsText("也可以在办公时间直接到窗口");
        check(chinese, "case-visit-offer", "zh-CN");

        Page page = phone("founder", "en");
        page.navigate("case/" + number);
        assertThat(page.locator(".case-visit")).containsText("1 Example Road");
        check(page, "case-visit-offer", "en");
        click(page, AriaRole.LINK, "Book a visit");
        page.getByLabel("10:00").check();
        visits().book(PermitFixture.newApplicant(), OFFICE, at(monday + "T10:00"));
        visits().book(PermitFixture.newApplicant(), OFFICE, at(monday + "T10:00"));
        page.locator("#visit-save").click();
        assertThat(page.locator(".feedback-area")).containsText("This time is not free");
        assertThat(page.getByLabel("10:00")).hasCount(0);
        check(page, "visit-book", "en");
        page.getByLabel("09:30").check();
        page.locator("#visit-save").click();
        assertThat(page.locator(".feedback-area")).containsText("Your visit is booked");
        check(page, "visit-booked", "en");
        click(page, AriaRole.LINK, "Go to your case");
        assertThat(page.locator(".case-visit dl")).containsText("at 09:30");
        check(page, "case-visit", "en");
        click(page, AriaRole.BUTTON, "Cancel the visit");
        click(page, AriaRole.BUTTON, "Yes, cancel it");
        assertThat(page.locator(".case-visit")).containsText("at 09:30: Cancelled");

        visits().bookForCase(applicant, number, at(monday + "T09:30"));
        page.navigate("visits");
        assertThat(page.locator(".upcoming-visits")).containsText(number);
        check(page, "visits", "en");
        CLOCK.set(at(monday + "T10:01"));
        Page clerk = phone("identity", "en");
        clerk.navigate("office-day");
        assertThat(clerk.locator(".screen tbody tr")).hasCount(3);
        check(clerk, "office-day", "en");
        click(clerk, AriaRole.BUTTON, "Mark as missed");
        assertThat(clerk.locator(".feedback-area")).containsText("Missed");
        assertThat(visits().findForCase(applicant, number).filter(CaseVisit::canBook))
                .isPresent();
    }

    private void checkPortal() {
        for (String language : List.of("zh-CN", "en")) {
            Page portal = console.openAnonymous(language, ColorScheme.LIGHT, 390, 800);
            portal.navigate("services/identity-proofing");
            assertThat(portal.locator("main")).containsText(language.equals("en") ? "1 Example Road" : "示范路1号");
            check(portal, "visit-guide", language);
            portal.navigate("services");
            check(portal, "visit-portal", language);
            portal.locator("a[href=visits]").click();
            portal.locator("input[name=username]").waitFor();
        }
    }

    @Test
    void caseAsksForABookingAndSaysWhenNoTimeIsFree() {
        startNextWeek();
        String fridaysOnly = InspectionPack.OFFICE
                .replace("ID", "hall")
                .replace("\"amr\"", "\"tax\", \"casesOnly\": true")
                .replace("workingDays", "friday")
                .replace("60", "1");
        Engine engine = console.bean(Engine.class);
        engine.models()
                .deploy(
                        TestActors.ANALYST,
                        "inspection",
                        InspectionPack.files(Map.of(
                                "hall.office",
                                fridaysOnly,
                                "north.office",
                                "",
                                "south.office",
                                "",
                                "east.office",
                                "",
                                "west.office",
                                "")));
        String number = InspectionPack.apply(engine, RegistrationCaseFixture.actor(console, "buyer"));

        Page page = phone("buyer", "en");
        page.navigate("case/" + number);
        assertThat(page.locator(".next-actions")).containsText("Book a visit");
        assertThat(page.locator(".case-visit")).containsText("You need to book a time");
        check(page, "case-visit-required", "en");
        page.locator(".case-visit a").click();
        assertThat(page.locator(".screen .empty")).containsText("No time is free");
        check(page, "visit-full", "en");
    }

    @Test
    void clerkCannotMarkTheirOwnVisit() {
        LocalDate monday = startNextWeek();
        Actor both = new Actor("p-both", "identity", Set.of(Role.APPLICANT, Role.CLERK), Set.of("identity"));
        visits().book(both, OFFICE, at(monday + "T16:00"));

        assertThat(visits().listDay(both, OFFICE, monday))
                .map(DayEntry::outcomes)
                .containsExactly(List.of());
        assertThat(visits().listDay(RegistrationCaseFixture.actor(console, "identity"), OFFICE, monday))
                .map(DayEntry::outcomes)
                .containsExactly(List.of(State.SERVED));
    }

    @Test
    void everyRouteIsAccessibleWithNothingToShow() throws Exception {
        List<RouteCheck> routes = List.of(
                new RouteCheck("founder", "visits", "", ".visit-box"),
                new RouteCheck("founder", "visits/book", "?move=unknown&case=unknown", ".screen .empty"),
                new RouteCheck("registrar", "office-day", "?day=never", ".screen .empty"));

        RouteCheck.assertCoverPackage(getClass().getPackageName() + ".console", routes);
        RouteCheck.assertNoViolations(console, routes);
    }
}

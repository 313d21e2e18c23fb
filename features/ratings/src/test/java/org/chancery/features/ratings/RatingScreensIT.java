package org.chancery.features.ratings;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.console.BrowserRetry.press;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.HtmlCodeSniffer;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.node.EngineNode;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An applicant rates a service, the hotline follows up, and the count is public. */
@Requires({Tool.CHROMIUM, Tool.NODE})
@Tag(Suite.BROWSER)
class RatingScreensIT {

    /** One of the texts that the screen checker accepts as user input. */
    private static final String COMMENT = "住所证明与申请不符";

    private static ConsoleFixture console;
    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @BeforeAll
    static void open(@TempDir Path data) {
        console = new ConsoleFixture(data);
    }

    @AfterAll
    static void close() {
        console.close();
    }

    @Test
    void fromTheRatingToThePublicCount() throws Exception {
        String number = RegistrationCaseFixture.createRefused(console).number();
        Page chinese = console.openAs("founder");
        Page english = console.openAs("founder", "en", ColorScheme.LIGHT, 1280, 800);
        english.locator(".navigation a[href=more]").click();
        assertThat(english.locator(".page-list a[href='transparency/ratings']")).hasText("Ratings");
        english.navigate("case/" + number);
        english.getByText("Send rating").click();
        assertThat(english.locator(".own-rating")).containsText("Choose one of the five grades");
        assertThat(english.locator(".own-rating")).hasCSS("border-left-width", "4px");
        screens.check(english, "rate", "en");
        english.close();
        submitRating(chinese, number);
        checkFollowUp(number);
        publishTotals();
        for (String language : List.of("zh-CN", "en")) {
            Page anonymous = console.openAnonymous(language, ColorScheme.LIGHT, 1280, 800);
            anonymous.navigate("transparency");
            anonymous.locator("a[href='transparency/ratings']").click();
            assertThat(anonymous.locator(".ratings .empty")).isVisible(); // one rating is too few to show
            screens.check(anonymous, "ratings", language);
            assertThat(new HtmlCodeSniffer().errors(anonymous)).isEmpty();
        }
        checkPublishedTotals();
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    private static void publishTotals() {
        ((EngineNode) console.bean(ShardRegistry.class).engine(ShardRegistry.MAIN)).publishTotals();
    }

    private void checkPublishedTotals() throws Exception {
        for (char name : "甲乙丙丁戊".toCharArray()) {
            String number = RegistrationCaseFixture.submit(console, "乌鲁木齐红" + name + "软件有限公司");
            RegistrationCaseFixture.complete(
                    console,
                    "registrar",
                    number,
                    Map.of("registrarDecision", "refuse", "refusalGround", "art-20", "registrarNote", COMMENT));
            console.bean(Engine.class)
                    .service(RatingService.class)
                    .rate(
                            RegistrationCaseFixture.actor(console, "founder"),
                            number,
                            RatingService.Grade.SATISFIED,
                            "",
                            "");
        }
        publishTotals();
        for (String language : List.of("zh-CN", "en")) {
            Page anonymous = console.openAnonymous(language, ColorScheme.LIGHT, 1280, 800);
            anonymous.navigate("transparency/ratings");
            assertThat(anonymous.locator(".share")).hasText(new String[] {"0–4", "5–9", "0–4", "0–4", "0–4"});
            assertThat(anonymous.locator(".published a[href^='api/receipts/']")).isVisible();
            screens.check(anonymous, "ratings-published", language);
            assertThat(new HtmlCodeSniffer().errors(anonymous)).isEmpty();
            anonymous.navigate("transparency/performance");
            assertThat(anonymous.locator(".published a").first()).isVisible();
            screens.check(anonymous, "performance-published", language);
            assertThat(new HtmlCodeSniffer().errors(anonymous)).isEmpty();
        }
    }

    private void submitRating(Page founder, String number) {
        founder.navigate("case/" + number);
        founder.getByLabel("非常满意").focus();
        for (int grade = 0; grade < 3; grade++) {
            founder.keyboard().press("ArrowDown");
        }
        founder.locator("#rating-comment").fill(COMMENT);
        founder.locator("#rating-phone").fill("13900000000");
        screens.check(founder, "rate", "zh-CN");
        press(founder, "提交评价", founder.getByText("您的评价：不满意").or(founder.getByText("评价过该办件")));
        assertThat(founder.locator(".own-rating")).containsText("您的评价：不满意");
        founder.close();
    }

    private void checkFollowUp(String rated) {
        CaseService cases = console.bean(Engine.class).cases();
        String followUp = cases.list(RegistrationCaseFixture.actor(console, "hotline"), "", 0, 10)
                .getFirst()
                .number();
        Page hotline = console.openAs("hotline");
        hotline.navigate("case/" + followUp);
        assertThat(hotline.locator(".screen")).containsText(COMMENT);
        assertThat(hotline.locator(".screen")).containsText("因差评立案");
        assertThat(hotline.locator(".rated-case")).containsText(rated);
        hotline.locator(".rated-case summary").click();
        assertThat(hotline.locator(".rated-case")).containsText("示范路");
        assertThat(hotline.locator(".rated-case")).not().containsText("650102199003074516");
        ConsoleFixture.openTab(hotline, "diagram");
        hotline.locator("chancery-diagram [data-element-id=callBack]").waitFor();
        hotline.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", "screens", "follow-up.png")));
        hotline.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("联系核实"))
                .first()
                .click();
        assertThat(hotline.locator(".task-beside .rated-case")).containsText(rated);
        screens.check(hotline, "follow-up-task", "zh-CN");
        hotline.close();
        checkHandlerCannotReviewTheAppeal(followUp);
    }

    private void checkHandlerCannotReviewTheAppeal(String number) {
        for (Map<String, Object> entered : List.<Map<String, Object>>of(
                Map.of("contactResult", "reached", "finding", "mistaken", "proof", "rater", "contactNote", COMMENT),
                Map.of("answer", COMMENT),
                Map.of("callBackResult", "dissatisfied", "callBackNote", COMMENT))) {
            RegistrationCaseFixture.complete(console, "hotline", number, entered);
        }
        RegistrationCaseFixture.complete(
                console, "founder", number, Map.of("response", "appeal", "appealGround", COMMENT));

        Page page = console.openAs("hotline", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate("inbox?task="
                + console.bean(Engine.class)
                        .tasks()
                        .inbox(RegistrationCaseFixture.actor(console, "hotline"), number)
                        .getFirst()
                        .id());
        assertThat(page.locator(".handover .notice")).containsText("A different person must do this step");
        page.locator(".back").click();
        page.locator("#pick-all").check();
        page.locator("#bulk-claim").click();
        assertThat(page.locator(".bulk-sum")).hasText("Dry run of 1: 0 to change, 0 unchanged, 1 refused.");
        assertThat(page.locator(".bulk-reasons summary")).containsText("You already worked on this case");
        screens.check(page, "appeal-barred", "en");
        RegistrationCaseFixture.complete(
                console, "hotline2", number, Map.of("reviewDecision", "uphold", "reviewNote", COMMENT));
    }
}

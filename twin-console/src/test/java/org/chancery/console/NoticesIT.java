package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import jakarta.mail.internet.MimeMessage;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.chancery.engine.Cases;
import org.chancery.engine.Engine;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An applicant is notified on screen and by e-mail, then rates the service; the hotline follows up, and the count is
 * public.
 */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class NoticesIT {

    private static final String ADDRESS = "chen@example.org";

    /** One of the texts that the screen checker accepts as user input. */
    private static final String COMMENT = "住所证明与申请不符";

    @TempDir
    static Path data;

    private static GreenMail mail;
    private static Office office;

    private final Gallery gallery = new Gallery(Path.of("target", "screens"));

    @BeforeAll
    static void open() {
        ServerSetup smtp = ServerSetup.SMTP.dynamicPort();
        smtp.setServerStartupTimeout(60_000);
        mail = new GreenMail(smtp);
        mail.start();
        Map<String, String> settings = Map.of(
                "chancery.mail.host", "127.0.0.1",
                "chancery.mail.port", String.valueOf(mail.getSmtp().getPort()),
                "chancery.mail.security", "none",
                "chancery.mail.from", "notices@office.example");
        settings.forEach(System::setProperty);
        try {
            office = new Office(data);
        } finally {
            settings.keySet().forEach(System::clearProperty);
        }
    }

    @AfterAll
    static void close() {
        mail.stop();
        office.close();
    }

    @Test
    void fromTheFirstNoticeToThePublicCount() throws Exception {
        String number = FiledCase.file(office, "乌鲁木齐红柳软件有限公司");
        Page chinese = office.person("founder");
        Page english = office.person("founder", "en", ColorScheme.LIGHT, 1280, 800);
        isTold(chinese, number);
        english.navigate("notices");
        assertThat(english.locator(".told li").first()).containsText("Your case is closed: Refused");
        gallery.look(english, "notices", "en");
        press(chinese, "标为已读", chinese.getByText("0 条未读").and(chinese.getByRole(AriaRole.STATUS)));
        assertThat(english.locator(".told-bar [role=status]")).hasText("0 unread");
        assertThat(english.locator(".unread-count")).isHidden();

        english.navigate("case/" + number);
        english.getByText("Send rating").click();
        assertThat(english.locator(".own-rating")).containsText("Choose one of the five grades");
        english.close();
        rates(chinese, number);
        isFollowedUp(number);
        for (String language : List.of("zh-CN", "en")) {
            Page stranger = office.visitor(language, ColorScheme.LIGHT, 1280, 800);
            stranger.navigate("ratings");
            assertThat(stranger.locator("tbody tr").nth(3)).containsText("100%");
            gallery.look(stranger, "ratings", language);
        }
        assertThat(gallery.findings()).isEmpty();
        assertThat(office.complaints).isEmpty();
    }

    private void isTold(Page founder, String number) throws Exception {
        founder.navigate("notices");
        assertThat(founder.locator(".unread-count")).hasText("1 条未读");
        founder.locator("#contact-mail").fill("chen");
        founder.getByText("发送验证码").click();
        assertThat(founder.locator(".contact .notice-problem")).containsText("无法向该地址发送通知");
        founder.locator("#contact-mail").fill(ADDRESS);
        press(founder, "发送验证码", founder.locator("#code-mail"));
        assertThat(mail.waitForIncomingEmail((long) Patiently.MILLIS, 1)).isTrue();
        String asked = mail.getReceivedMessages()[0].getContent().toString();
        assertThat(asked).doesNotContain(number);
        mail.purgeEmailFromAllMailboxes();
        founder.locator("#code-mail").fill("1234");
        press(founder, "确认地址", founder.getByText("验证码不正确"));
        gallery.look(founder, "notices-code", "zh-CN");
        founder.locator("#code-mail").fill(asked.replaceAll("(?s).*?(\\d{8}).*", "$1"));
        press(founder, "确认地址", founder.getByText("地址已确认"));
        assertThat(founder.locator(".told li")).containsText("电子邮件：已发送");

        FiledCase.complete(
                office,
                "registrar",
                number,
                Map.of("registrarDecision", "refuse", "refusalGround", "art-20", "registrarNote", COMMENT));

        assertThat(founder.getByText("电子邮件：已发送")).hasCount(2);
        MimeMessage[] mails = mail.getReceivedMessages();
        assertThat(mails).hasSize(2);
        assertThat(mails[0].getContent().toString()).contains("已收件", "前告知进展");
        assertThat(mails[1].getContent().toString()).contains("已办结", "行政复议");
        assertThat(mails[1].getAllRecipients()[0].toString()).isEqualTo(ADDRESS);
        gallery.look(founder, "notices", "zh-CN");
    }

    private void rates(Page founder, String number) {
        founder.navigate("case/" + number);
        founder.getByLabel("非常满意").focus();
        for (int grade = 0; grade < 3; grade++) {
            founder.keyboard().press("ArrowDown");
        }
        founder.locator("#rating-comment").fill(COMMENT);
        founder.locator("#rating-phone").fill("13900000000");
        gallery.look(founder, "rate", "zh-CN");
        press(founder, "提交评价", founder.getByText("您的评价：不满意").or(founder.getByText("评价过该办件")));
        assertThat(founder.locator(".own-rating")).containsText("您的评价：不满意");
        founder.close();
    }

    private void isFollowedUp(String rated) {
        Cases cases = office.part(Engine.class).cases();
        String followUp = cases.list(FiledCase.actor(office, "hotline"), "", 0, 10)
                .getFirst()
                .number();
        Page hotline = office.person("hotline");
        hotline.navigate("case/" + followUp);
        assertThat(hotline.locator(".screen")).containsText(COMMENT);
        assertThat(hotline.locator(".screen")).containsText("因差评立案");
        assertThat(hotline.locator(".rated-case")).containsText(rated);
        hotline.locator(".rated-case summary").click();
        assertThat(hotline.locator(".rated-case")).containsText("示范路");
        assertThat(hotline.locator(".rated-case")).not().containsText("650102199003074516");
        hotline.locator("chancery-diagram [data-element-id=callBack]").waitFor();
        hotline.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", "screens", "follow-up.png")));
        hotline.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("联系核实"))
                .first()
                .click();
        assertThat(hotline.locator(".task-beside .rated-case")).containsText(rated);
        gallery.look(hotline, "follow-up-task", "zh-CN");
        hotline.close();
    }

    private static void press(Page page, String button, Locator answer) {
        Patiently.until(
                page,
                () -> page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button))
                        .click(),
                answer);
    }
}

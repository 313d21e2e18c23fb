package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.console.BrowserRetry.press;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import jakarta.mail.internet.MimeMessage;
import java.nio.file.Path;
import java.util.Map;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An applicant is notified on screen and by e-mail.
 */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class NotificationsIT {

    private static final String ADDRESS = "chen@example.org";

    /** One of the texts that the screen checker accepts as user input. */
    private static final String COMMENT = "住所证明与申请不符";

    @TempDir
    static Path data;

    private static GreenMail mail;
    private static ConsoleFixture console;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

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
            console = new ConsoleFixture(data);
        } finally {
            settings.keySet().forEach(System::clearProperty);
        }
    }

    @AfterAll
    static void close() {
        mail.stop();
        console.close();
    }

    @Test
    void applicantIsNotifiedOnScreenAndByMail() throws Exception {
        String number = RegistrationCaseFixture.submit(console, "乌鲁木齐红柳软件有限公司");
        Page chinese = console.openAs("founder");
        Page english = console.openAs("founder", "en", ColorScheme.LIGHT, 1280, 800);
        checkNotifications(chinese, number);
        english.navigate("notifications");
        assertThat(english.locator(".told li").first()).containsText("Your case is closed: Refused");
        screens.check(english, "notifications", "en");
        press(chinese, "标为已读", chinese.getByText("0 条未读").and(chinese.getByRole(AriaRole.STATUS)));
        assertThat(english.locator(".told-bar [role=status]")).hasText("0 unread");
        assertThat(english.locator(".unread-count")).isHidden();

        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    private void checkNotifications(Page founder, String number) throws Exception {
        founder.navigate("notifications");
        assertThat(founder.locator(".unread-count")).hasText("1 条未读");
        assertThat(founder.locator(".told li")).containsText("电子邮件：已发送");
        assertThat(founder.locator(".contact")).containsText("通知以中文和英文发送至 founder@example.org");
        MimeMessage first = mail.getReceivedMessages()[0];
        assertThat(first.getAllRecipients()[0].toString()).isEqualTo("founder@example.org");
        assertThat(first.getContent().toString()).contains("已收件", "前告知进展", "We have received your application");
        mail.purgeEmailFromAllMailboxes();
        founder.locator("#contact-mail").fill("chen");
        founder.getByText("发送验证码").click();
        assertThat(founder.locator(".contact .notice-problem")).containsText("无法向该地址发送通知");
        founder.locator("#contact-mail").fill(ADDRESS);
        press(founder, "发送验证码", founder.locator("#code-mail"));
        assertThat(mail.waitForIncomingEmail((long) BrowserRetry.TIMEOUT_MILLIS, 1))
                .isTrue();
        String codeMail = mail.getReceivedMessages()[0].getContent().toString();
        assertThat(codeMail).doesNotContain(number);
        mail.purgeEmailFromAllMailboxes();
        founder.locator("#code-mail").fill("1234");
        press(founder, "确认地址", founder.getByText("验证码不正确"));
        screens.check(founder, "notices-code", "zh-CN");
        founder.locator("#code-mail").fill(codeMail.replaceAll("(?s).*?(\\d{8}).*", "$1"));
        press(founder, "确认地址", founder.getByText("地址已确认"));
        assertThat(founder.locator(".told li")).containsText("电子邮件：已发送");

        RegistrationCaseFixture.complete(
                console,
                "registrar",
                number,
                Map.of("registrarDecision", "refuse", "refusalGround", "art-20", "registrarNote", COMMENT));

        assertThat(founder.getByText("电子邮件：已发送")).hasCount(2);
        MimeMessage[] mails = mail.getReceivedMessages();
        assertThat(mails).hasSize(1);
        assertThat(mails[0].getContent().toString()).contains("已办结：不予登记", "行政复议");
        assertThat(mails[0].getAllRecipients()[0].toString()).isEqualTo(ADDRESS);
        screens.check(founder, "notifications", "zh-CN");
    }
}

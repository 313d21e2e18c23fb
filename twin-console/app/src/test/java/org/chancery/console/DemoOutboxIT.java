package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.console.BrowserRetry.press;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.nio.file.Path;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A citizen follows a case on a phone, guided only by the demo's outbox. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class DemoOutboxIT {

    @TempDir
    static Path data;

    private static ConsoleFixture console;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @BeforeAll
    static void open() {
        System.setProperty("demo.outbox", "true");
        try {
            console = new ConsoleFixture(data);
        } finally {
            System.clearProperty("demo.outbox");
        }
    }

    @AfterAll
    static void close() {
        console.close();
    }

    @Test
    void mailAndTextMessagesLeadToTheCase() {
        Page phone = console.openAs("founder", "en", ColorScheme.LIGHT, 390, 844);
        phone.navigate("outbox");
        assertThat(phone.getByText("Nothing has been sent yet")).isVisible();

        String number = RegistrationCaseFixture.submit(console, "乌鲁木齐红柳软件有限公司");
        Locator mail = phone.locator(".outbox [data-channel=mail]");
        assertThat(mail).containsText("founder@example.org");
        assertThat(mail).containsText("We have received your application");

        Page settings = console.openAs("founder");
        settings.navigate("notifications");
        settings.locator("#contact-sms").fill("139 0991 2345");
        settings.locator(".contact:has(#contact-sms)").getByText("发送验证码").click();
        Locator texts = phone.locator(".outbox [data-channel=sms] .outbox-message");
        settings.locator("#code-sms").fill(texts.innerText().replaceAll("(?s).*?(\\d{8}).*", "$1"));
        press(settings, "确认地址", settings.getByText("地址已确认"));
        assertThat(texts.first()).containsText(number);
        screens.check(settings, "notifications-sms", "zh-CN");
        screens.check(phone, "outbox", "en");

        settings.navigate("outbox");
        settings.getByText("founder@example.org").click();
        assertThat(settings.locator(".outbox li")).hasCount(1);
        screens.check(settings, "outbox", "zh-CN");

        texts.first().locator("a").click();
        assertThat(phone.locator(".case-head .case-number")).hasText(number);
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }
}

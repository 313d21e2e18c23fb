package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.crypto.spec.SecretKeySpec;
import org.apache.commons.codec.binary.Base32;
import org.awaitility.Awaitility;
import org.chancery.console.security.PasswordPolicy;
import org.chancery.engine.api.account.IdentityBindingService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.Engine;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Follows citizens who have only a mobile phone, on a demo node with an SMS gateway and no mail server. */
@Requires({Tool.CHROMIUM, Tool.NODE})
@Tag(Suite.BROWSER)
class ProfileIT {

    private static final String PASSWORD = "walnut ferry orbit lantern";
    private static final String NAME = "马兰";
    private static final List<JsonNode> MESSAGES = new CopyOnWriteArrayList<>();

    private static HttpServer gateway;
    private static ConsoleFixture console;
    private static Engine engine;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    static class NoBeans {}

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        gateway = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        gateway.createContext("/", exchange -> {
            MESSAGES.add(JsonMapper.shared().readTree(exchange.getRequestBody()));
            exchange.sendResponseHeaders(202, -1);
            exchange.close();
        });
        gateway.start();
        String url = "http://127.0.0.1:" + gateway.getAddress().getPort() + "/";
        console = ConsoleFixture.with(
                NoBeans.class, data, Map.of("chancery.sms.url", url, "chancery.sms.console", "https://office.example"));
        engine = console.bean(Engine.class);
        deployChangeService();
    }

    /** Stands in for the pack, which this module does not have. A consent needs a second factor. */
    private static void deployChangeService() {
        String process = """
                <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="test"
                    xmlns:camunda="http://camunda.org/schema/1.0/bpmn">
                  <process id="identity-change" name="identity-change" isExecutable="true">
                    <startEvent id="start" camunda:formRef="consent" camunda:formRefBinding="deployment"/>
                    <sequenceFlow id="flow" sourceRef="start" targetRef="end"/>
                    <endEvent id="end"/>
                  </process>
                </definitions>""";
        String form = """
                {"id": "consent", "type": "default", "components": [
                  {"type": "checkbox", "id": "c-agree", "key": "agree", "label": "同意", "properties": {"consent": true}}]}""";
        engine.models()
                .deploy(
                        RegistrationCaseFixture.actor(console, "analyst"),
                        "identity-change",
                        Map.of(
                                "change.bpmn",
                                process.getBytes(StandardCharsets.UTF_8),
                                "consent.form",
                                form.getBytes(StandardCharsets.UTF_8)));
    }

    @AfterEach
    void assertCleanScreens() {
        console.closePages();
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    @AfterAll
    static void stop() {
        console.close();
        gateway.stop(0);
    }

    @ParameterizedTest
    @CsvSource({"en, 13909911001, 13909911002", "zh-CN, 13909911003, 13909911004"})
    void citizenRegistersByPhoneAndChangesTheirDetails(String language, String first, String second) {
        Page page = open(language, "login");
        page.locator("a[href=register]").waitFor();
        screens.check(page, "profile-login", language);
        page.locator("a[href=register]").click();
        page.locator("#address").waitFor();
        screens.check(page, "profile-register", language);
        confirm(page, "", first);
        page.locator("#name").fill("马蓝");
        submit(page, "#password", PASSWORD);
        signIn(page, "+86 " + first);

        page.navigate("account");
        page.locator("#change-name summary").click();
        page.locator("#change-name-current").fill(PASSWORD);
        submit(page, "#new-name", NAME);
        assertThat(page.locator("#details .facts")).containsText(NAME);
        page.locator("#change-postal summary").click();
        submit(page, "#postal-address", "示范路88号");
        assertThat(page.locator("#details .facts")).containsText("示范路88号");
        page.locator("#change-email summary").click();
        page.locator("#change-email-current").fill(PASSWORD);
        submit(page, "#change-email-address", "ma@example.org");
        String shown = find("\\d{8}", page.locator("#change-email .notice").textContent())
                .orElseThrow();
        screens.check(page, "profile-details", language);
        submit(page, "#change-email-code", shown);
        assertThat(page.locator("#details .facts")).containsText("ma@example.org");

        page.locator("#change-phone summary").click();
        page.locator("#change-phone-current").fill("not the password");
        submit(page, "#change-phone-address", second);
        page.locator("#change-phone-current-problem").waitFor();
        assertThat(MESSAGES).noneMatch(message -> message.path("to").asString().endsWith(second));
        awaitText(first, "e-mail address of your account was changed");
        page.locator("#change-phone-current").fill(PASSWORD);
        confirm(page, "change-phone-", second);
        awaitText(first, "e-mail address of your account was changed");
        signIn(page, second);

        page.navigate("apply/form/est");
        assertThat(page.locator("input[id*=c-agentPhone]")).hasValue(second);
        assertThat(page.locator("input[id*=c-agentName]")).hasValue(NAME);
    }

    @Test
    void codeOpensAnAccountOnlyUntilItIsVerified() {
        String number = "13909912001";
        UserAccount account = register(number);
        Page thief = open("zh-CN", "code-login");
        confirm(thief, "", number);
        submit(thief, "#name", "张伟");
        thief.locator("#name-problem").waitFor();
        screens.check(thief, "profile-code-name", "zh-CN");
        submit(thief, "#name", NAME);
        thief.waitForURL("**/cases");
        thief.navigate("apply/form/identity-change");
        thief.locator("input[id*=c-agree]").check();
        thief.locator(".wizard > .primary").click();
        thief.locator(".answers section").waitFor();
        thief.locator(".wizard > .primary").click();
        assertThat(thief.locator(".wizard")).containsText("验证器"); // the code was no second factor
        assertThat(thief.locator(".confirmation")).hasCount(0);

        verify(account, "USA-100000001");

        assertThat(thief.request().get("account").url()).endsWith("/login");
        Page again = open("en", "code-login");
        confirm(again, "", number);
        assertThat(again.getByText("A text message alone cannot open this account"))
                .isVisible();
        screens.check(again, "profile-code-refused", "en");
    }

    @Test
    void codeForAVerifiedAccountAlsoNeedsItsAuthenticator() throws Exception {
        String number = "13909912002";
        String secret = "JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP";
        UserAccount account = register(number);
        engine.accounts().addAuthenticator(account.actor(), secret);
        verify(account, "USA-100000002");
        Page page = open("en", "code-login");
        confirm(page, "", number);
        submit(page, "#name", NAME);
        page.waitForURL("**/second-factor");
        assertThat(page.request().get("login/complete").url()).endsWith("/login");

        submit(
                page,
                "#code",
                new TimeBasedOneTimePasswordGenerator()
                        .generateOneTimePasswordString(
                                new SecretKeySpec(new Base32().decode(secret), "HmacSHA1"),
                                console.bean(Clock.class).instant()));

        page.waitForURL("**/cases");
        page.navigate("account");
        page.locator("#change-name summary").click();
        assertThat(page.locator("#change-name a")).hasAttribute("href", "services/identity-change");
        assertThat(page.locator("#new-name")).hasCount(0);
    }

    @Test
    void recoveryByPhoneNeedsTheNameAndLowersTheIdentity() {
        String number = "13909912003";
        verify(register(number), "USA-100000003");
        Page page = open("en", "recover");
        confirm(page, "", number);
        page.locator("#name").fill("张伟");
        submit(page, "#password", PASSWORD);
        page.locator("#name-problem").waitFor();
        screens.check(page, "profile-recover", "en");
        page.locator("#name").fill(NAME);
        submit(page, "#password", PASSWORD);
        signIn(page, number);

        awaitText(number, "Your password was reset");
        page.navigate("account");
        assertThat(page.locator("#identity")).containsText("Not verified");
        assertThat(page.locator("#change-phone")).hasCount(0);
    }

    private static UserAccount register(String number) {
        engine.accounts()
                .register(number, NAME, console.bean(PasswordPolicy.class).hash(PASSWORD, number));
        return engine.accounts().findByUsername(number).orElseThrow();
    }

    private static void verify(UserAccount account, String identifier) {
        engine.service(IdentityBindingService.class).bind(account.personId(), NAME, identifier, "CASE-1");
    }

    private static Page open(String language, String path) {
        Page page = console.openAnonymous(language, ColorScheme.LIGHT, 390, 844);
        page.navigate(path);
        return page;
    }

    private static void confirm(Page page, String idPrefix, String number) {
        submit(page, "#" + idPrefix + "address", number.replaceFirst("(...)(....)", "$1 $2 "));
        submit(page, "#" + idPrefix + "code", awaitText(number, "\\d{8}"));
    }

    private static void signIn(Page page, String username) {
        page.waitForURL("**/login?done=*");
        page.locator("input[name=username]:not([type=hidden])").fill(username);
        submit(page, "input[name=password]:not([type=hidden])", PASSWORD);
        page.waitForURL(url -> !url.contains("/login"));
    }

    private static void submit(Page page, String selector, String value) {
        page.locator(selector).fill(value);
        page.locator(selector).press("Enter");
    }

    /** Waits for a text message with this pattern, removes it, and returns what matches. */
    private static String awaitText(String number, String pattern) {
        JsonNode message = Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(
                        () -> MESSAGES.stream()
                                .filter(sent -> sent.path("to").asString().equals("+86" + number))
                                .filter(sent -> find(pattern, sent.path("text").asString())
                                        .isPresent())
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
        MESSAGES.remove(message);
        return find(pattern, message.path("text").asString()).orElseThrow();
    }

    private static Optional<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .findFirst();
    }
}

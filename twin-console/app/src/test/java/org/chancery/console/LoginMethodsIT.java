package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.RequestOptions;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.chancery.Application;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.LoginService.AuthMethod;
import org.chancery.engine.api.account.LoginService.Entry;
import org.chancery.engine.api.account.LoginService.NodeEntry;
import org.chancery.engine.api.account.LoginService.Outcome;
import org.chancery.engine.api.account.OrganisationService;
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
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Tests a real identity provider, passkeys in Chromium's virtual authenticator, session limits and the login audit. */
@Requires({Tool.CHROMIUM, Tool.NODE})
@Tag(Suite.INTEROP)
class LoginMethodsIT {

    private static final String SETTING = "--chancery.login.provider.";

    @TempDir
    static Path directory;

    private static NodeJsProcess provider;
    private static String issuer;
    private static ConfigurableApplicationContext application;
    private static ConsoleFixture console;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @BeforeAll
    static void open() throws Exception {
        provider = new NodeJsProcess("provider.js");
        issuer = provider.awaitLine("at");
        application = SpringApplication.run(
                Application.class,
                "--server.port=0",
                "--spring.profiles.active=demo",
                "--chancery.data=" + directory.resolve("data"),
                "--chancery.login.max-sessions=2",
                "--chancery.login.audit-interval=200ms",
                SETTING + "issuer=" + issuer,
                SETTING + "name=Keycloak",
                SETTING + "client-id=chancery",
                SETTING + "client-secret-file="
                        + Files.writeString(directory.resolve("secret"), "only for this test\n"),
                SETTING + "grants[0].when=realm:clerk",
                SETTING + "grants[0].roles=CLERK",
                SETTING + "grants[1].when=group:/amr",
                SETTING + "grants[1].organisation=amr",
                SETTING + "grants[1].groups=amr",
                SETTING + "grants[2].when=client:audit",
                SETTING + "grants[2].roles=AUDITOR",
                SETTING + "grants[2].organisation=audit");
        console = ConsoleFixture.connectTo(
                application.getEnvironment().getRequiredProperty("local.server.port", Integer.class));
        ConsoleFixture.awaitWritable(application.getBean(Engine.class));
    }

    @AfterAll
    static void close() {
        Optional.ofNullable(console).ifPresent(ConsoleFixture::close);
        Optional.ofNullable(application).ifPresent(ConfigurableApplicationContext::close);
        Optional.ofNullable(provider).ifPresent(NodeJsProcess::close);
    }

    @AfterEach
    void closePages() {
        console.closePages();
        assertThat(screens.findings()).isEmpty();
    }

    @Test
    void providerAuthenticatesAndSettingsGrantRoles() throws Exception {
        Page page = console.openAnonymous("zh-CN", ColorScheme.LIGHT, 1280, 800);
        page.navigate("account");
        page.locator("#with-provider").click();
        assertThat(page.locator(".notice")).containsText("身份认证服务没有响应");
        screens.check(page, "login-ways", "zh-CN");

        provider.sendLine(console.address() + "login/provider/back");
        provider.awaitLine("serving");
        List<String> callbacks = new ArrayList<>();
        page.onRequest(request -> Optional.of(request.url())
                .filter(url -> url.startsWith(console.address() + "login/provider/back"))
                .ifPresent(callbacks::add));
        signInAtProvider(page, "aygul");
        assertThat(page.locator("h1")).hasText("登录与安全"); // the page originally requested
        assertThat(page.locator(".who-name")).hasText("Aygul Tursun");
        assertThat(page.locator("#passkey-name")).hasCount(0);

        // simulates another node, which has no session for this user
        page.context().clearCookies(new BrowserContext.ClearCookiesOptions().setName("JSESSIONID"));
        page.reload();
        assertThat(page.locator("#sessions tbody tr")).hasCount(1);
        assertThat(page.locator("#sessions tbody")).containsText("身份认证服务");
        String aygul = awaitLoginEntry(AuthMethod.PROVIDER, Outcome.SIGNED_IN).person();
        assertThat(application.getBean(AccountStore.class).findByPersonId(aygul).map(UserAccount::actor))
                .contains(new Actor(aygul, "amr", Set.of(Actor.Role.CLERK), Set.of("amr")));
        assertThat(application.getBean(DisplayNameResolver.class).name(aygul, Locale.CHINA))
                .contains("Aygul Tursun");
        OrganisationService organisation = application.getBean(Engine.class).organisation();
        await("her place on the list of staff")
                .atMost(Duration.ofMillis((long) BrowserRetry.TIMEOUT_MILLIS))
                .until(() -> organisation.chart(actor("admin")).toString().contains(aygul));

        assertThat(signOutAtProvider(page)).as("her token stayed behind").doesNotContain("id_token_hint");
        String authorizationUrl = page.waitForRequest(
                        request -> request.url().startsWith(issuer),
                        () -> page.locator("#with-provider").click())
                .url();
        assertThat(page.locator("input[name=who]")).isVisible(); // the next user of this browser must sign in
        page.navigate(authorizationUrl.replaceAll("&(prompt|max_age)=[^&]*", "")); // also under single sign-on
        assertThat(page.locator("input[name=who]")).isVisible();
        page.navigate(callbacks.getFirst()); // replays the callback URL
        assertThat(page.locator(".notice")).containsText("无法确认");

        page.context().clearCookies();
        page.navigate("login");
        signInAtProvider(page, "admin");
        assertThat(page.locator(".notice")).containsText("未为您指定角色");

        Page auditor = console.openAnonymous("en", ColorScheme.LIGHT, 1280, 800);
        auditor.navigate("sign-ins");
        awaitLoginEntry(AuthMethod.PROVIDER, Outcome.REFUSED);
        signInAtProvider(auditor, "erkin");
        assertThat(auditor.locator(".rows")).containsText("Refused");
        screens.check(auditor, "logins", "en");
        auditor.locator(".rows a:has-text('Aygul Tursun')").first().click();
        assertThat(auditor.locator("tbody td:nth-child(3)")).hasText(new String[] {"Signed out", "Signed in"});
        auditor.locator(".filters a:has-text('Failures only')").click();
        assertThat(auditor).hasURL(Pattern.compile("failures=only"));
        assertThat(auditor.locator(".empty")).isVisible();
        assertThat(signOutAtProvider(auditor)).contains("id_token_hint");
    }

    /** @return the logout URL that was called at the provider */
    private static String signOutAtProvider(Page page) {
        page.locator(".masthead-right > .bare").click();
        assertThat(page.locator("button[name=logout]")).isVisible();
        String logoutUrl = page.url();
        page.locator("button[name=logout]").click();
        assertThat(page.locator("#with-passkey")).isVisible();
        return logoutUrl;
    }

    private static void signInAtProvider(Page page, String user) {
        page.locator("#with-provider").click();
        page.locator("input[name=who]").fill(user);
        assertThat(page.url()).startsWith(issuer);
        page.keyboard().press("Enter");
    }

    @Test
    void passkeyLetsItsPersonInOnceForEachChallengeUntilItIsRemoved() {
        Page page = console.openAs("auditor");
        CDPSession device = page.context().newCDPSession(page);
        device.send("WebAuthn.enable");
        JsonObject options = JsonParser.parseString("""
                {"options": {"protocol": "ctap2", "transport": "internal", "hasResidentKey": true,
                  "hasUserVerification": true, "isUserVerified": true}}""").getAsJsonObject();
        JsonObject authenticator = device.send("WebAuthn.addVirtualAuthenticator", options);
        page.navigate("account");
        addPasskey(page, "guessed");
        assertThat(page.locator("#passkeys .notice")).containsText("密码不正确");
        addPasskey(page, ConsoleFixture.PASSWORD);
        assertThat(page.locator("#passkeys .notice")).containsText("通行密钥已添加");
        addPasskey(page, ConsoleFixture.PASSWORD);
        assertThat(page.locator("#passkeys .notice")).containsText("此设备上已有");

        signOut(page);
        JsonObject forged = authenticator.deepCopy();
        forged.addProperty("isBogusSignature", true);
        device.send("WebAuthn.setResponseOverrideBits", forged);
        page.locator("#with-passkey").click();
        assertThat(page.locator(".notice")).containsText("该通行密钥未被接受");
        device.send("WebAuthn.setResponseOverrideBits", authenticator);
        Request shown = page.waitForRequest(
                "**/login/passkey", () -> page.locator("#with-passkey").click());
        String answer = shown.postData();
        assertThat(page.locator(".who-name")).hasText("何静");

        // an eavesdropper who replays the response has a different challenge
        Page thief = console.openAnonymous("en", ColorScheme.LIGHT, 1280, 800);
        thief.addInitScript("navigator.credentials.get = () => Promise.reject(new Error('has none'))");
        thief.navigate("login");
        thief.locator("#with-passkey").click();
        assertThat(thief.locator(".notice")).containsText("Your device showed no passkey");
        RequestOptions again = RequestOptions.create()
                .setHeader("Content-Type", "application/x-www-form-urlencoded")
                .setData(answer);
        assertThat(thief.request().post("login/passkey", again).url()).endsWith("trouble=PASSKEY_REFUSED");

        assertThat(awaitLoginEntry(AuthMethod.PASSKEY, Outcome.SIGNED_IN).person())
                .isEqualTo(actor("auditor").personId());
        awaitLoginEntry(AuthMethod.PASSKEY, Outcome.REFUSED);
        page.navigate("sign-ins");
        assertThat(page.locator(".rows")).containsText("被拒绝");
        screens.check(page, "logins", "zh-CN");
        page.navigate("account");
        assertThat(page.locator("#passkeys tbody")).not().containsText("尚未使用");
        screens.check(page, "account", "zh-CN");
        page.navigate("about:blank"); // otherwise it would redirect to the login page at an unpredictable time
        Page passwordSession = console.openAs("auditor");
        passwordSession.navigate("account");
        assertThat(passwordSession.locator("#sessions tbody tr")).hasCount(2);
        BrowserRetry.until(
                passwordSession,
                () -> passwordSession.getByLabel("移除办公电脑").click(),
                passwordSession.getByText("您还没有通行密钥"));
        assertSignedOut(page);
        awaitLoginEntry(AuthMethod.PASSKEY, Outcome.ENDED);
        passwordSession.reload();
        assertThat(passwordSession.locator("#sessions tbody tr")).hasCount(1); // the password session remains
        page.navigate("login");
        page.locator("#with-passkey").click();
        assertThat(page.locator(".notice")).containsText("该通行密钥未被接受");
    }

    private static void addPasskey(Page page, String password) {
        page.locator("#passkey-name").fill("办公电脑");
        page.locator("#passkey-password").fill(password);
        page.locator("#passkeys .primary").click();
    }

    @Test
    void oneSessionTooManyEndsTheOldestAndAPersonEndsTheirOthers() {
        Page first = console.openAs("tax");
        Page second = console.openAs("tax");
        Page third = console.openAs("tax", "en", ColorScheme.LIGHT, 1280, 800);
        awaitLoginEntry(AuthMethod.PASSWORD, Outcome.DISPLACED);
        assertSignedOut(first);

        third.navigate("account");
        assertThat(third.locator("#sessions tbody tr")).hasCount(2);
        screens.check(third, "account", "en");
        third.locator("#sessions tbody button").click();
        assertThat(third.locator("#sessions .notice")).containsText("Sessions ended: 1");
        assertThat(third.locator("#sessions tbody tr")).containsText(new String[] {"This browser"});
        assertSignedOut(second);
        assertThat(awaitLoginEntry(AuthMethod.PASSWORD, Outcome.ENDED).person())
                .isEqualTo(actor("tax").personId());

        third.navigate("sign-ins");
        assertThat(third.locator("h1")).isVisible();
        assertThat(third.locator("h1")).not().hasText("Sign-ins");
    }

    @Test
    void requestFromAnEndedSessionCreatesNoNewSession() throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            for (String wanted : List.of("*/*", "text/html")) {
                HttpRequest late = HttpRequest.newBuilder(URI.create(console.address() + "login"))
                        .header("Cookie", "JSESSIONID=ENDED")
                        .header("Accept", wanted)
                        .build();
                assertThat(http.send(late, BodyHandlers.discarding()).headers().allValues("Set-Cookie"))
                        .filteredOn(cookie -> cookie.startsWith("JSESSIONID"))
                        .as(wanted)
                        .hasSize(wanted.equals("text/html") ? 1 : 0);
            }
        }
    }

    /** Uses a new tab, because the open one may be redirecting to the login page. */
    private static void assertSignedOut(Page page) {
        Page tab = page.context().newPage();
        tab.navigate("account");
        assertThat(tab.locator("#with-passkey")).isVisible();
    }

    private static void signOut(Page page) {
        page.locator(".masthead-right > .bare").click();
        assertThat(page.locator("#with-passkey")).isVisible();
    }

    private static Actor actor(String name) {
        return application
                .getBean(AccountStore.class)
                .findByUsername(name)
                .orElseThrow()
                .actor();
    }

    /** Waits until the ledger has such an entry. */
    private static Entry awaitLoginEntry(AuthMethod method, Outcome outcome) {
        return await(method + " " + outcome)
                .atMost(Duration.ofMillis((long) BrowserRetry.TIMEOUT_MILLIS))
                .until(
                        () -> application
                                .getBean(Engine.class)
                                .logins()
                                .entries(actor("auditor"), Optional.empty(), false, 0, 200)
                                .stream()
                                .map(NodeEntry::entry)
                                .filter(entry -> entry.method() == method && entry.outcome() == outcome)
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }
}

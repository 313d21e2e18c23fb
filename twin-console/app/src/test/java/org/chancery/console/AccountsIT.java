package org.chancery.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import jakarta.mail.internet.MimeMessage;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.crypto.spec.SecretKeySpec;
import org.apache.commons.codec.binary.Base32;
import org.awaitility.Awaitility;
import org.chancery.Application;
import org.chancery.cli.CommandRun;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/** Follows administrators and a citizen through the account screens and commands of a production node. */
@Requires({Tool.CHROMIUM, Tool.NODE})
@Tag(Suite.BROWSER)
class AccountsIT {

    private static final String PASSWORD = " walnut ferry orbit lantern";
    private static final String OTHER_PASSWORD = "copper meadow violin harbour";

    private static GreenMail mail;
    private static ConfigurableApplicationContext application;
    private static ConsoleFixture console;
    private static List<String> invitations;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @BeforeAll
    static void start(@TempDir Path home) {
        ServerSetup smtp = ServerSetup.SMTP.dynamicPort();
        smtp.setServerStartupTimeout(60_000);
        mail = new GreenMail(smtp);
        mail.start();
        Path data = home.resolve("data");
        CommandRun init = CommandRun.of(
                "init",
                "--data=" + data,
                "--secrets=" + home.resolve("secrets"),
                "--url=https://office.example",
                "--zone=Asia/Shanghai",
                "--admin=ann",
                "--admin=bob",
                "--set=chancery.mail.host=127.0.0.1",
                "--set=chancery.mail.port=" + mail.getSmtp().getPort(),
                "--set=chancery.mail.security=none",
                "--set=chancery.mail.from=accounts@office.example");
        invitations = Pattern.compile("invitation#.+")
                .matcher(init.text())
                .results()
                .map(MatchResult::group)
                .toList();
        application = Application.node()
                .run(
                        "--server.port=0",
                        "--spring.profiles.active=prod",
                        "--chancery.data=" + data,
                        "--spring.config.import=file:" + data.resolve("node.properties"));
        console = ConsoleFixture.connectTo(
                ((WebServerApplicationContext) application).getWebServer().getPort());
    }

    @AfterEach
    void assertCleanScreens() {
        console.closePages();
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).noneMatch(error -> error.startsWith("400 "));
    }

    @AfterAll
    static void stop() {
        application.close();
        mail.stop();
    }

    @Test
    void administratorsManageStaffAndWorkers(@TempDir Path home) throws Exception {
        Page ann = console.openAnonymous("en", ColorScheme.LIGHT, 1280, 800);
        acceptInvitation(ann, invitations.getFirst(), "ann");
        ann.locator(".qr-code").waitFor();
        screens.check(ann, "second-factor-setup", "en");
        for (String path : List.of("login/complete", "users")) {
            assertThat(ann.request().get(path).url())
                    .as("before the second factor")
                    .endsWith("/login");
        }
        setUpAuthenticator(ann);
        assertThat(user(PASSWORD, "list").text()).contains("needs a second factor");
        String token = createAdminToken(ann);
        assertThat(user(token, "list").exit()).as("before the token's approval").isNotZero();

        Page bob = console.openAnonymous("zh-CN", ColorScheme.LIGHT, 1280, 800);
        acceptInvitation(bob, invitations.getLast(), "bob");
        setUpAuthenticator(bob);
        approve(bob);
        assertThat(CommandRun.nodes(console.address(), "ann", token, "propose", "remove voter-1")
                        .text())
                .contains("CHANCERY_NODE_TOKEN");

        Path file = Files.writeString(home.resolve("users.csv"), """
                username,name,department,roles,groups,identifier
                he@office.example,He Jing,audit,auditor,,
                liu,刘洋,tax,clerk supervisor,,650102198704123013
                """);
        String imported = user(token, "import", file.toString()).text();
        assertThat(imported)
                .contains("2 accounts wait", "Give this link to liu")
                .doesNotContain("link to he@");
        bob.navigate("users");
        bob.locator(".notice-note li").first().waitFor();
        screens.check(bob, "users-approve", "zh-CN");
        approve(bob);
        String code = bob.locator("code.secret").textContent();
        assertThat(bob.content()).doesNotContain("chy_");
        assertThat(mailTo("he@office.example", "https://office.example/invitation#chy_.*"))
                .isNotEmpty();
        assertThat(user(token, "list").text())
                .containsPattern("he@office.example +Invited")
                .containsPattern("liu +Invited +department=tax roles=CLERK,SUPERVISOR groups=tax");

        Page liu = console.openAnonymous("en", ColorScheme.LIGHT, 1280, 800);
        liu.navigate(match("invitation#.+", imported));
        submit(liu, "#password", PASSWORD);
        liu.locator("#invitation-code-problem").waitFor();
        screens.check(liu, "invitation-code", "en");
        liu.locator("#invitation-code").fill(code.toLowerCase(Locale.ROOT));
        submit(liu, "#password", PASSWORD);
        liu.waitForURL("**/login?done=PASSWORD_SET");

        bob.locator("#add-user summary").click();
        bob.locator("#user-username").fill("zhao");
        bob.locator("#user-name").fill("赵强");
        submit(bob, "#user-department", "Tax Office");
        bob.locator("#user-department-problem").waitFor();
        screens.check(bob, "users-add", "zh-CN");
        submit(bob, "#user-department", "tax");
        assertThat(bob.getByText("https://office.example/invitation#").textContent())
                .contains("chy_");
        String change = match("(?<=approve zhao )\\w+", user(token, "list").text());
        assertThat(user(token, "approve", "liu", change).text()).contains("has been decided or replaced");
        assertThat(user(token, "approve", "zhao", change, "--accounts", "2").text())
                .contains("these accounts: zhao");
        assertThat(user(token, "approve", "zhao", change).text())
                .containsPattern("(\\w{4}-){3}\\w{4}")
                .doesNotContain("chy_");
        bob.locator("#import-users summary").click();
        bob.locator("#users-file").setInputFiles(file);
        bob.locator("#import-users button").click();
        bob.getByText("第 1 名用户").waitFor();

        assertThat(user(token, "add", "robot", "--name", "Robot", "--department", "tax", "--worker")
                        .exit())
                .isZero();
        approve(bob);
        String firstHalf = match(
                "chy_[\\w-]+", user(token, "add-token", "robot", "payments").text());
        approve(bob);
        assertThat(fetchTasks(firstHalf)).isEqualTo(401);
        screens.check(bob, "users-token-half", "zh-CN");
        String workerToken = firstHalf + bob.locator("code.secret").textContent();
        assertThat(fetchTasks(workerToken)).isEqualTo(200);
        assertThat(user(workerToken, "list").text()).contains("This token may not");
        ann.locator("nav a[href=users]").click();
        ann.locator("td a:text-is('robot')").click();
        ann.locator("#tokens td button").waitFor();
        screens.check(ann, "users-one", "en");
        ann.locator("#tokens td button").click();
        ann.getByText("Token revoked").waitFor();
        assertThat(fetchTasks(workerToken)).isEqualTo(401);

        assertThat(user(token, "disable", "bob").text()).contains("Disabled");
        assertThat(bob.request().get("users").url()).endsWith("/login");
    }

    @Test
    void citizenRegistersRecoversAndClosesTheirAccount() throws Exception {
        String address = "chen@example.org";
        Page page = console.openAnonymous("zh-CN", ColorScheme.LIGHT, 1280, 800);
        page.navigate("login");
        confirmAddress(page, "register", address);
        page.locator("#name").fill("陈思远");
        submit(page, "#password", "password12345");
        page.locator("#password-problem").waitFor();
        screens.check(page, "register-password", "zh-CN");
        submit(page, "#password", PASSWORD);
        signIn(page, address, PASSWORD);

        page.locator("nav a[href=account]").click();
        page.locator("#add-authenticator summary").click();
        submit(page, "#add-authenticator-current", PASSWORD);
        String key = page.locator("code.secret").textContent();
        String usedCode = code(key);
        submit(page, "#code", usedCode);
        page.locator("#remove-authenticator").waitFor();
        page.locator("#change-password summary").click();
        page.locator("#change-password-current").fill(PASSWORD);
        submit(page, "#new-password", OTHER_PASSWORD);
        page.waitForURL("**/login?done=PASSWORD_SET");
        assertThat(mailTo(address, "Your password was changed.")).isNotEmpty();

        confirmAddress(page, "recover", address);
        submit(page, "#password", PASSWORD);
        signIn(page, address, PASSWORD);
        submit(page, "#code", usedCode);
        page.locator("#code-problem").waitFor();
        screens.check(page, "second-factor-code", "zh-CN");
        submit(
                page,
                "#code",
                Awaitility.await()
                        .atMost(Duration.ofSeconds(40))
                        .until(() -> code(key), next -> !next.equals(usedCode)));

        page.locator("nav a[href=account]").click();
        page.locator("#close-account summary").click();
        submit(page, "#close-account-current", PASSWORD);
        signIn(page, address, PASSWORD);
        page.waitForURL("**/login?error");
    }

    private static void confirmAddress(Page page, String link, String address) throws Exception {
        page.locator("a[href=" + link + "]").click();
        submit(page, "#address", address);
        page.locator("#code").waitFor();
        submit(page, "#code", mailTo(address, "\\d{8}"));
    }

    private static void acceptInvitation(Page page, String link, String username) {
        page.navigate(link);
        submit(page, "#password", PASSWORD);
        signIn(page, username, PASSWORD);
    }

    private static void signIn(Page page, String username, String password) {
        page.waitForURL("**/login?done=*");
        page.locator("input[name=username]").fill(username);
        submit(page, "input[name=password]", password);
    }

    private static void setUpAuthenticator(Page page) throws Exception {
        submit(page, "#code", code(page.locator("code.secret").textContent()));
        page.locator("nav a[href=account]").waitFor();
    }

    private String createAdminToken(Page page) {
        page.locator("nav a[href=account]").click();
        page.locator("#new-token summary").click();
        page.locator("#token-name").fill("laptop");
        page.locator("input[value=ADMIN]").check();
        submit(page, "#token-password", PASSWORD);
        String token = page.locator("code.secret").textContent();
        screens.check(page, "account-token", "en");
        return token;
    }

    private static int fetchTasks(String token) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                            HttpRequest.newBuilder(
                                            URI.create(console.address() + "engine-rest/external-task/fetchAndLock"))
                                    .header("Authorization", "Bearer " + token)
                                    .header("Content-Type", "application/json")
                                    .POST(HttpRequest.BodyPublishers.ofString("""
                        {"workerId": "w", "maxTasks": 1, "topics": [{"topicName": "tax-pay", "lockDuration": 1000}]}"""))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }

    private static String code(String key) throws Exception {
        return new TimeBasedOneTimePasswordGenerator()
                .generateOneTimePasswordString(new SecretKeySpec(new Base32().decode(key), "HmacSHA1"), Instant.now());
    }

    private static void submit(Page page, String selector, String value) {
        page.locator(selector).fill(value);
        page.locator(selector).press("Enter");
    }

    private static CommandRun user(String credential, String... subcommand) {
        return CommandRun.user(console.address(), "ann", credential, subcommand);
    }

    /** Waits for a mail with this pattern, returns what matches, and empties all mailboxes. */
    private static String mailTo(String address, String pattern) throws Exception {
        String found = Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(
                        () -> {
                            StringBuilder texts = new StringBuilder();
                            for (MimeMessage message : mail.getReceivedMessages()) {
                                if (message.getAllRecipients()[0].toString().equals(address)) {
                                    texts.append(message.getContent());
                                }
                            }
                            return texts.toString();
                        },
                        Pattern.compile(pattern).asPredicate());
        mail.purgeEmailFromAllMailboxes();
        return match(pattern, found);
    }

    private static void approve(Page administrator) {
        administrator.navigate("users");
        administrator.locator(".notice-note .primary").click();
        administrator.locator(".notice-done").waitFor();
    }

    private static String match(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(text))
                .group();
    }
}

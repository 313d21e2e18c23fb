package org.chancery.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FormData;
import com.microsoft.playwright.options.ReducedMotion;
import com.microsoft.playwright.options.RequestOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.Application;
import org.chancery.console.account.AccountSecret;
import org.chancery.demo.office.DemoAccounts;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Sha256;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Runs the whole application, with its real ledger and engine, and a browser; or only the browser, connected to nodes
 * in other processes.
 */
public final class ConsoleFixture implements AutoCloseable {

    public static final String PASSWORD = "chancery-demo";

    private static final Pattern CSRF_TOKEN = Pattern.compile("name=\"_csrf\" content=\"([^\"]+)\"");

    private final Optional<ConfigurableApplicationContext> application;
    private final SharedChromium browser = new SharedChromium();
    private final String address;

    /** Errors that pages logged to the browser console, and requests to other hosts. */
    public final List<String> browserErrors = new ArrayList<>();

    public ConsoleFixture(Path data) {
        this(new SpringApplication(Application.class), data, true);
    }

    /** @param direct true if tests may deploy without a second user's approval */
    private ConsoleFixture(SpringApplication configuration, Path data, boolean direct) {
        this(configuration.run(
                "--chancery.direct-deployment=" + direct,
                "--server.port=0",
                TestTimeConfiguration.MONDAY_MORNING,
                "--spring.profiles.active=demo",
                // Sending writes records in the background, which most tests do not expect.
                "--demo.outbox=" + Boolean.getBoolean("demo.outbox"),
                "--chancery.data=" + data,
                "--" + QuietLedgerFixture.DEFER_LOGIN_RECORDS));
    }

    private ConsoleFixture(ConfigurableApplicationContext application) {
        this(
                Optional.of(application),
                ((WebServerApplicationContext) application).getWebServer().getPort());
    }

    private ConsoleFixture(Optional<ConfigurableApplicationContext> application, int port) {
        this.application = application;
        address = "http://localhost:" + port + "/";
    }

    /** @param configuration a class whose beans override the application's beans of the same name */
    public static ConsoleFixture with(Class<?> configuration, Path data) {
        return new ConsoleFixture(withOverrides(configuration), data, true);
    }

    public static ConsoleFixture with(Class<?> configuration, Path data, Map<String, Object> settings) {
        SpringApplication application = withOverrides(configuration);
        application.setDefaultProperties(settings);
        return new ConsoleFixture(application, data, true);
    }

    /** Requires a second user's approval for every deployment. */
    static ConsoleFixture withFourEyes(Class<?> configuration, Path data) {
        return new ConsoleFixture(withOverrides(configuration), data, false);
    }

    private static SpringApplication withOverrides(Class<?> configuration) {
        SpringApplication application = new SpringApplication(Application.class, configuration);
        application.setAllowBeanDefinitionOverriding(true);
        return application;
    }

    /** Connects to a node that is already listening on this port. */
    static ConsoleFixture connectTo(int port) {
        return new ConsoleFixture(Optional.empty(), port);
    }

    /** Returns the base URL, with a trailing slash. */
    public String address() {
        return address;
    }

    public <T> T bean(Class<T> type) {
        return application.orElseThrow().getBean(type);
    }

    /** Waits until a signed checkpoint covers all records, so that receipts are available. */
    void awaitCheckpoint() {
        awaitCheckpoint(ShardRegistry.MAIN);
    }

    void awaitCheckpoint(String shard) {
        Ledger ledger = bean(ShardRegistry.class).engine(shard).ledger();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (ledger.checkpoint().head().size() < ledger.head().size()) {
            if (System.nanoTime() > end) {
                throw new AssertionError("no checkpoint covers all leaves");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    /**
     * Waits until the node is writable. Subject keys have their own Raft group, which may elect a leader seconds after
     * the ledger's; the node reports OPEN during the first second of that gap.
     */
    public static void awaitWritable(Engine engine) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!engine.ledger().status().subjectKeyQuorum() || engine.availability() != EngineAvailability.OPEN) {
            if (System.nanoTime() > end) {
                throw new AssertionError("the node stays " + engine.availability());
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    /** Opens a page without signing in. */
    public Page openAnonymous(String language, ColorScheme scheme, int width, int height) {
        BrowserContext context = browser.newContext(new Browser.NewContextOptions()
                .setBaseURL(address)
                .setLocale(language)
                .setTimezoneId("Asia/Shanghai")
                .setColorScheme(scheme)
                .setReducedMotion(ReducedMotion.REDUCE) // without a GPU, every frame costs CPU time
                .setDeviceScaleFactor(ScreenChecker.SCREENSHOTS ? 1 : 0.25) // the same layout in fewer pixels
                .setViewportSize(width, height));
        context.setDefaultTimeout(BrowserRetry.TIMEOUT_MILLIS);
        Page page = context.newPage();
        page.onConsoleMessage(message -> {
            if (message.type().equals("error")) {
                browserErrors.add(page.url() + ": " + message.text());
            }
        });
        page.onResponse(response -> {
            if (response.status() >= 400) {
                browserErrors.add(response.status() + " " + response.request().method() + " " + response.url());
            }
        });
        page.onPageError(error -> browserErrors.add(page.url() + ": " + error));
        page.onRequest(request -> {
            if (!request.url().startsWith(address) && request.url().startsWith("http")) {
                browserErrors.add("left this machine: " + request.url());
            }
        });
        return page;
    }

    /** Closes all pages, which would otherwise keep listening for updates. */
    public void closePages() {
        browser.close();
    }

    /** Opens a page signed in as this user, in Chinese at desktop size. */
    public Page openAs(String name) {
        return openAs(name, "zh-CN", ColorScheme.LIGHT, 1280, 800);
    }

    public Page openAs(String name, String language, ColorScheme scheme, int width, int height) {
        Page page = openAnonymous(language, scheme, width, height);
        if (application.isEmpty()) { // clusters and identity providers, where signing in is part of the subject
            return signIn(page, name);
        }
        // Posts what the sign-in form would post. This saves loading the whole front end once more for each person.
        RequestOptions inLanguage = RequestOptions.create().setHeader("Accept-Language", language);
        Matcher token =
                CSRF_TOKEN.matcher(page.request().get("login", inLanguage).text());
        assertThat(token.find()).as("CSRF token on the sign-in page").isTrue();
        FormData form = FormData.create()
                .set("username", name)
                .set("password", PASSWORD)
                .set("_csrf", token.group(1));
        APIResponse response =
                page.request().post("login", inLanguage.setForm(form).setMaxRedirects(0));
        String target = response.headers().get("location");
        assertThat(target).as("page after signing in as " + name).isNotNull().doesNotContain("login");
        page.navigate(target);
        return page;
    }

    /** Selects a tab of the case page or task page, and waits for its panel. */
    public static void openTab(Page page, String name) {
        page.locator("#tab-" + name).click();
        page.locator("#panel-" + name).waitFor();
    }

    /** Signs in through the form. */
    public static Page signIn(Page page, String name) {
        page.navigate("login");
        page.locator("input[name=username]").fill(name);
        page.locator("input[name=password]").fill(PASSWORD);
        page.locator("vaadin-button[theme~=submit], vaadin-login-form vaadin-button")
                .first()
                .click();
        page.waitForURL(url -> !url.contains("login"));
        return page;
    }

    @Override
    public void close() {
        browser.close();
        application.ifPresent(ConfigurableApplicationContext::close);
    }

    /** Returns a worker's token for external tasks, which the demo's two administrators have issued. */
    public static String issueWorkerToken(Engine engine, String username) {
        return issueWorkerToken(engine, username, UserAccount.TokenScope.WORKER);
    }

    /** Enrols a checking witness, and returns the file with its token. */
    public static Path enrolWitness(Engine engine, Path directory) throws IOException {
        Path file = directory.resolve("witness.token");
        return Files.exists(file)
                ? file
                : Files.writeString(
                        file, issueWorkerToken(engine, DemoAccounts.WORKER, UserAccount.TokenScope.WITNESS));
    }

    private static String issueWorkerToken(Engine engine, String username, UserAccount.TokenScope scope) {
        AccountService accounts = engine.accounts();
        AccountSecret first = AccountSecret.generate(username);
        accounts.addToken(
                DemoAccounts.user("admin").actor(),
                accounts.findByUsername(username).orElseThrow().personId(),
                new UserAccount.ApiToken(
                        "test " + scope,
                        first.hash(),
                        Set.of(scope),
                        Instant.now().plus(Duration.ofDays(1))));
        approveChange(engine, username, Sha256.base64Url("second"));
        return first.text() + ".second";
    }

    /** Approves the change that waits for an account, as the demo's second administrator. */
    public static void approveChange(Engine engine, String username, String approversHash) {
        UserAccount account = engine.accounts().findByUsername(username).orElseThrow();
        engine.accounts()
                .approve(
                        DemoAccounts.user("admin2").actor(),
                        account.pendingChange().orElseThrow().id(),
                        Map.of(account.personId(), approversHash));
    }
}

package org.chancery.console;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.chancery.testkit.Tool;

/**
 * A fixture's use of the one Chromium process that all tests of a JVM share. Each context has its own cookies, storage
 * and cache. Not thread-safe, like Playwright.
 */
public final class SharedChromium implements AutoCloseable {

    private static final List<String> ARGUMENTS = List.of(
            "--no-sandbox",
            "--disable-gpu",
            "--font-render-hinting=slight", // makes text as wide in the headless shell as in the full browser
            "--host-resolver-rules=MAP *.test 127.0.0.1", // origins that are not secure contexts, unlike localhost
            "--disable-quic",
            "--no-first-run",
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-sync");

    private static Playwright playwright;
    private static Browser browser;

    private final List<BrowserContext> contexts = new ArrayList<>();

    /** Opens a fresh context. The first call in a JVM starts the browser. */
    public BrowserContext newContext(Browser.NewContextOptions options) {
        BrowserContext context = browser().newContext(options);
        contexts.add(context);
        return context;
    }

    /** Opens a page in a fresh context. Closing the page closes the context. */
    public Page newPage(Browser.NewPageOptions options) {
        Page page = browser().newPage(options);
        contexts.add(page.context());
        return page;
    }

    /** Closes the contexts opened through this object. The browser keeps running, and more may be opened. */
    @Override
    public void close() {
        contexts.forEach(BrowserContext::close);
        contexts.clear();
    }

    private static Browser browser() {
        Path program = Tool.CHROMIUM.path();
        if (playwright == null) {
            PlaywrightAssertions.setDefaultAssertionTimeout(BrowserRetry.TIMEOUT_MILLIS);
            playwright = Playwright.create(
                    new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
            Runtime.getRuntime().addShutdownHook(new Thread(playwright::close));
        }
        if (browser == null || !browser.isConnected()) {
            browser = playwright
                    .chromium()
                    .launch(new BrowserType.LaunchOptions()
                            .setExecutablePath(program)
                            .setArgs(ARGUMENTS));
        }
        return browser;
    }
}

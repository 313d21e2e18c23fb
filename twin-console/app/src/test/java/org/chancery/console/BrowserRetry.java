package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Repeats a browser action while the page asks the user to try again. */
public final class BrowserRetry {

    /** Timeout for anything to appear, allowing for a slow machine that runs the node, browser and build. */
    public static final double TIMEOUT_MILLIS = 60_000;

    private static final Pattern RETRYABLE =
            Pattern.compile("未记录：|缺席的节点后重试|尚不能确定是否已记录|Not recorded:|not yet known whether");
    private static final Pattern UNKNOWN_OUTCOME = Pattern.compile("尚不能确定是否已记录|not yet known whether");
    private static final Pattern ALREADY_DONE = Pattern.compile("已由他人先行办理|Someone else got there first");

    private BrowserRetry() {}

    /** Performs the action, retrying until the result appears. */
    public static void until(Page page, Runnable action, Locator result) {
        markErrorsRead(page);
        action.run();
        awaitOrRetry(page, action, result);
    }

    /**
     * Waits for the result of an action already performed, and retries for a minute if the ledger could not commit it.
     * A retry after an unknown outcome may find the work already done, which also counts as success.
     */
    static void awaitOrRetry(Page page, Runnable action, Locator result) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        Locator retryable = unreadErrors(page, RETRYABLE);
        Locator expected = result;
        while (true) {
            expected.or(retryable).first().waitFor();
            if (retryable.count() == 0) {
                return;
            }
            if (System.nanoTime() > end) {
                assertThat(result).isVisible();
            }
            if (unreadErrors(page, UNKNOWN_OUTCOME).count() > 0) {
                expected = result.or(unreadErrors(page, ALREADY_DONE));
            }
            markErrorsRead(page);
            action.run();
        }
    }

    private static Locator unreadErrors(Page page, Pattern text) {
        return page.locator(".notice-problem:not([data-read])").filter(new Locator.FilterOptions().setHasText(text));
    }

    private static void markErrorsRead(Page page) {
        page.locator(".notice-problem").evaluateAll("notices => notices.forEach(notice => notice.dataset.read = '')");
    }

    /** Presses a button until the expected element appears. */
    public static void press(Page page, String button, Locator expected) {
        until(
                page,
                () -> page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button))
                        .click(),
                expected);
    }
}

package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Repeats a browser action while the page asks the user to try again. */
final class Patiently {

    /** Timeout for anything to appear, allowing for a slow machine that runs the node, browser and build. */
    static final double MILLIS = 60_000;

    private static final Pattern AGAIN =
            Pattern.compile("未记录：|缺席的节点后重试|尚不能确定是否已记录|Not recorded:|not yet known whether");
    private static final Pattern DOUBT = Pattern.compile("尚不能确定是否已记录|not yet known whether");
    private static final Pattern ALREADY = Pattern.compile("已由他人先行办理|Someone else got there first");

    private Patiently() {}

    /** Performs the action, retrying until the result appears. */
    static void until(Page page, Runnable act, Locator answer) {
        read(page);
        act.run();
        answered(page, act, answer);
    }

    /**
     * Waits for the result of an action already performed, and retries for a minute if the ledger could not commit it.
     * A retry after an unknown outcome may find the work already done, which also counts as success.
     */
    static void answered(Page page, Runnable act, Locator answer) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        Locator again = unread(page, AGAIN);
        Locator expected = answer;
        while (true) {
            expected.or(again).first().waitFor();
            if (again.count() == 0) {
                return;
            }
            if (System.nanoTime() > end) {
                assertThat(answer).isVisible();
            }
            if (unread(page, DOUBT).count() > 0) {
                expected = answer.or(unread(page, ALREADY));
            }
            read(page);
            act.run();
        }
    }

    private static Locator unread(Page page, Pattern text) {
        return page.locator(".notice-problem:not([data-read])").filter(new Locator.FilterOptions().setHasText(text));
    }

    private static void read(Page page) {
        page.locator(".notice-problem").evaluateAll("notices => notices.forEach(notice => notice.dataset.read = '')");
    }
}

package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.TimeoutError;
import java.util.ArrayList;
import java.util.List;

/** A person who has a keyboard and nothing else, and after every key has to see where the focus is. */
final class Keys {

    /** Whatever is further away needs a shortcut. */
    private static final int MOST_PRESSES = 8;

    /** In the window, under nothing else, and ringed. A field of form-js is seen as its frame. */
    private static final String FOCUS_IS_SEEN = """
            () => {
              const focused = document.activeElement.closest('.fjs-input-group') ?? document.activeElement;
              if (focused === document.body || focused.disabled) return false;
              const [box] = focused.getClientRects();
              const top = Math.max(box?.top, 0), bottom = Math.min(box?.bottom, innerHeight);
              return top < bottom
                  && focused.contains(document.elementFromPoint(box.left + box.width / 2, (top + bottom) / 2))
                  && getComputedStyle(focused).outlineStyle !== 'none';
            }""";

    private final Page page;

    Keys(Page page) {
        this.page = page;
    }

    Keys press(String key) {
        page.keyboard().press(key);
        return seesTheFocus();
    }

    Keys type(String text) {
        page.keyboard().type(text);
        return seesTheFocus();
    }

    /** Presses the key until the focus is there. */
    Keys reach(String selector, String key) {
        Locator wanted = page.locator(selector);
        wanted.first().waitFor();
        List<Object> passed = new ArrayList<>();
        while (wanted.and(page.locator(":focus")).count() == 0) {
            if (passed.size() == MOST_PRESSES) {
                throw new AssertionError(selector + " is too far by " + key + ", past " + passed);
            }
            passed.add(press(key).focused());
        }
        return this;
    }

    Keys tabTo(String selector) {
        return reach(selector, "Tab");
    }

    /** Presses the button, again where the ledger could not record, and reads the answer. */
    Keys enter(String button, String answer) {
        Patiently.until(page, () -> tabTo(button).page.keyboard().press("Enter"), page.locator(answer));
        assertThat(page.locator(answer).first()).isVisible();
        return seesTheFocus();
    }

    Keys seesTheFocus() {
        try {
            page.waitForFunction(FOCUS_IS_SEEN);
            return this;
        } catch (TimeoutError never) {
            throw new AssertionError("the focus cannot be seen: " + focused(), never);
        }
    }

    private Object focused() {
        return page.evaluate("document.activeElement.outerHTML.slice(0, 200)");
    }
}

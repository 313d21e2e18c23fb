package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.TimeoutError;
import java.util.ArrayList;
import java.util.List;

/** Simulates a keyboard-only user, and asserts after every key that the focus is visible. */
final class Keys {

    /** Anything further away needs a shortcut. */
    private static final int MOST_PRESSES = 8;

    /** The element is in the viewport, unobscured and has a focus ring. For a form-js field, its frame is checked. */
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

    /** Presses the key until the element has the focus. */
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

    /** Presses the button, retrying if the ledger could not commit, and waits for the expected element. */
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

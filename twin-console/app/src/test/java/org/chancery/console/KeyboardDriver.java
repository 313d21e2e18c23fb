package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.TimeoutError;
import java.util.ArrayList;
import java.util.List;

/** Simulates a keyboard-only user, and asserts after every key that the focus is visible. */
public final class KeyboardDriver {

    /** Anything further away needs a shortcut. */
    private static final int MAX_PRESSES = 8;

    /** The element is in the viewport, unobscured and has a focus ring. For a form-js field, its frame is checked. */
    private static final String FOCUS_IS_VISIBLE = """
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

    public KeyboardDriver(Page page) {
        this.page = page;
    }

    public KeyboardDriver press(String key) {
        page.keyboard().press(key);
        return assertFocusVisible();
    }

    public KeyboardDriver type(String text) {
        page.keyboard().type(text);
        return assertFocusVisible();
    }

    /** Presses the key until the element has the focus. */
    KeyboardDriver moveFocusTo(String selector, String key) {
        Locator wanted = page.locator(selector);
        wanted.first().waitFor();
        List<Object> passed = new ArrayList<>();
        while (wanted.and(page.locator(":focus")).count() == 0) {
            if (passed.size() == MAX_PRESSES) {
                throw new AssertionError(selector + " is too far by " + key + ", past " + passed);
            }
            passed.add(press(key).focused());
        }
        return this;
    }

    public KeyboardDriver tabTo(String selector) {
        return moveFocusTo(selector, "Tab");
    }

    /** Presses the button, retrying if the ledger could not commit, and waits for the expected element. */
    public KeyboardDriver enter(String button, String expected) {
        BrowserRetry.until(page, () -> tabTo(button).page.keyboard().press("Enter"), page.locator(expected));
        assertThat(page.locator(expected).first()).isVisible();
        return assertFocusVisible();
    }

    KeyboardDriver assertFocusVisible() {
        try {
            page.waitForFunction(FOCUS_IS_VISIBLE);
            return this;
        } catch (TimeoutError timeout) {
            throw new AssertionError("the focus cannot be seen: " + focused(), timeout);
        }
    }

    private Object focused() {
        return page.evaluate("document.activeElement.outerHTML.slice(0, 200)");
    }
}

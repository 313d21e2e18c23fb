package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.WaitForSelectorState;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Fills in a submittable form-js form as a user would. Fields are identified by key, options by their label. */
final class FormJsPage {

    private final Page page;

    FormJsPage(Page page) {
        this.page = page;
        page.locator(".form-panel chancery-form form")
                .waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.ATTACHED));
    }

    FormJsPage text(String key, String value) {
        page.locator(".form-panel chancery-form :is(input, textarea)[id*='c-" + key + "']")
                .first()
                .fill(value);
        return this;
    }

    FormJsPage texts(Map<String, String> values) {
        values.forEach(this::text);
        return this;
    }

    /** Chooses a small PDF in a file field. */
    FormJsPage attach(String key) {
        page.locator(".form-panel chancery-form input[id*='c-" + key + "']")
                .setInputFiles(
                        new FilePayload(key + ".pdf", "application/pdf", "%PDF-1.7".getBytes(StandardCharsets.UTF_8)));
        return this;
    }

    /** Opens a select and picks the option with exactly this label. */
    FormJsPage choose(String key, String option) {
        Locator field = page.locator(".form-panel chancery-form .fjs-form-field-select")
                .filter(new Locator.FilterOptions().setHas(page.locator("[id*='c-" + key + "']")));
        field.locator(".fjs-input-group").click();
        field.locator(".fjs-dropdownlist-item:text-is('" + option + "')").click();
        return this;
    }

    /** Ticks a box or a radio button by its label. */
    FormJsPage tick(String label) {
        page.locator(".form-panel chancery-form")
                .getByText(label, new Locator.GetByTextOptions().setExact(true))
                .last()
                .click();
        return this;
    }

    /** Continues to the next step of an application. */
    FormJsPage next() {
        String step = page.locator(".step-head .caption").textContent();
        submit();
        assertThat(page.locator(".step-head .caption")).not().hasText(step);
        return this;
    }

    /** Continues through steps that are filled in, up to the review. */
    FormJsPage review() {
        while (page.locator(".answers section").count() == 0) {
            next();
        }
        return this;
    }

    /** Submits until the expected element appears, retrying when the screen asks for it. */
    void submitUntil(Locator expected) {
        BrowserRetry.until(page, this::submit, expected);
    }

    void submit() {
        page.locator(".form-panel > .primary").click();
    }
}

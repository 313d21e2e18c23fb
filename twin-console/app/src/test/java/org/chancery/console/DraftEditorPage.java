package org.chancery.console;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;

/** Page object for the decision and form editors at {@code workbench/edit}. */
final class DraftEditorPage {

    private DraftEditorPage() {}

    static void open(Page page, String file) {
        page.locator("#edit-file").selectOption(file);
        awaitEditor(page, file);
    }

    static void awaitEditor(Page page, String file) {
        page.locator(".file-editor > [data-ready='" + file + "']").waitFor();
    }

    /** @param cell id of the input or output entry, in the table that is shown */
    static void typeIntoCell(Page page, String cell, String feel) {
        Locator place = page.locator("td[data-element-id='" + cell + "']");
        place.click();
        place.locator(".cm-content").fill(feel);
    }

    /** Adds a non-personal text field below the field with this id. */
    static void addField(Page page, String below, String key, String chinese, String english) {
        page.locator(".form-canvas .fjs-element[data-id='" + below + "']").click();
        page.locator("[data-add='textfield']").click();
        page.locator("#field-key").fill(key);
        page.locator("#field-label-zh_CN").fill(chinese);
        page.locator("#field-label-en").fill(english);
        page.locator("#field-privacy").selectOption("public");
    }
}

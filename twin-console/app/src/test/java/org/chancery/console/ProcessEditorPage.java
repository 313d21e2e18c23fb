package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Mouse;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.BoundingBox;
import org.chancery.console.workbench.DraftTab;

/** Page object for the process editor. */
record ProcessEditorPage(Page page) {

    /** @param element the element to select and centre on the canvas; may be empty */
    void open(String draft, String file, String element) {
        page.navigate(DraftTab.EDIT.url(draft, "file", file, "element", element));
        awaitFile(file);
    }

    void awaitFile(String file) {
        page.locator("chancery-process-editor[data-ready='" + file + "']").waitFor();
    }

    Locator shape(String element) {
        return page.locator(".process-canvas .djs-element[data-element-id='" + element + "']");
    }

    /** Drags the element with the mouse by this many pixels. */
    void drag(String element, int right, int down) {
        BoundingBox box = shape(element).boundingBox();
        double x = box.x + box.width / 2;
        double y = box.y + box.height / 2;
        page.mouse().move(x, y);
        page.mouse().down();
        page.mouse().move(x + right / 2.0, y + down / 2.0);
        page.mouse().move(x + right, y + down);
        page.mouse().up();
    }

    /** Cuts a step out, which joins the flows around it, and pastes it into another flow. */
    void moveInto(String element, String flow) {
        page.locator(".process-canvas .djs-container > svg").focus();
        page.keyboard().press("Control+x");
        assertThat(shape(element)).hasCount(0);
        page.locator("chancery-process-editor")
                .evaluate("({ modeler }, flow) => modeler.get('canvas').scrollToElement(flow, 200)", flow);
        BoundingBox box = shape(flow).locator(".djs-hit").boundingBox();
        page.mouse().move(box.x, box.y - 60);
        page.keyboard().press("Control+v");
        page.mouse().move(box.x + box.width / 2, box.y + box.height / 2, new Mouse.MoveOptions().setSteps(4));
        page.mouse().down();
        page.mouse().up();
        assertThat(shape(element)).hasCount(1);
    }

    /** Adds a step from a template after the selected one. The new step keeps the template's name and is selected. */
    void addStep(String template) {
        page.locator("[data-tool=step]").click();
        page.locator("[data-id='org.chancery." + template + "']").click();
        page.keyboard().press("Enter");
    }

    /** A field of the selected element: {@code name}, {@code condition}, {@code office-targetDuration}, … */
    Locator property(String name) {
        return page.locator(".process-properties [name='" + name + "']");
    }

    /** Saves immediately, without waiting for autosave. */
    void save() {
        page.keyboard().press("Control+s");
        awaitState("saved");
    }

    /** @param state {@code saved}, {@code unsaved} or {@code read-only} */
    void awaitState(String state) {
        assertThat(page.locator("#save-state[data-state='" + state + "'] .settled"))
                .isVisible();
    }
}

package org.chancery.console.shell;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.router.Location;
import org.chancery.console.account.CurrentUser;
import org.chancery.ledger.Sha256;

/**
 * Unsent form input, stored per browser tab so that it survives a page reload. It is personal data and is discarded
 * when the tab closes. It is keyed by user, page URL and form schema; {@code chancery-form.js} reads and writes it.
 *
 * <p>This is not a draft. Tasks have a server-side draft, and the tab then stores only the
 * input since the last save.
 */
public final class UnsentInputStorage {

    /** The query parameter for a form's step. All steps share their input. */
    public static final String STEP_PARAMETER = "step";

    private static final String KEY_PREFIX = "chancery.typed/";

    private UnsentInputStorage() {}

    /** Returns the storage key for the current user's input in a form on the current page. */
    public static String storageKey(UI ui, String schema) {
        Location page = ui.getActiveViewLocation();
        Location anyStep =
                new Location(page.getPath(), page.getQueryParameters().excluding(STEP_PARAMETER));
        return userPrefix() + anyStep.getPathWithQueryParameters() + "#" + Sha256.base64Url(schema);
    }

    public static void remove(UI ui, String key) {
        ui.getPage().executeJs("sessionStorage.removeItem($0)", key);
    }

    /** Removes the stored input of everyone except the current user. */
    public static void clearOtherUsers(UI ui) {
        ui.getPage()
                .executeJs(
                        "Object.keys(sessionStorage).filter(key => key.startsWith($0) && !key.startsWith($1))"
                                + ".forEach(key => sessionStorage.removeItem(key))",
                        KEY_PREFIX,
                        userPrefix());
    }

    /** Anonymous users get a prefix that matches no account. */
    private static String userPrefix() {
        return KEY_PREFIX
                + CurrentUser.find().map(person -> person.account().personId()).orElse("-") + "/";
    }
}

package org.chancery.console.form;

import com.vaadin.flow.component.UI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import org.chancery.console.access.SignedIn;

/**
 * Unsent form input, stored per browser tab so that it survives a page reload. It is personal data and is discarded
 * when the tab closes. It is keyed by user, page URL and form schema; {@code chancery-form.js} reads and writes it.
 *
 * <p>This is not a draft. Tasks have a server-side draft ({@link DraftLine}), and the tab then stores only the input
 * since the last save.
 */
public final class TypedInput {

    private static final String ALL = "chancery.typed/";

    private TypedInput() {}

    /** Returns the storage key for the current user's input in a form on the current page. */
    static String place(UI page, String schema) {
        return own() + page.getActiveViewLocation().getPathWithQueryParameters() + "#" + digest(schema);
    }

    static void forget(UI page, String place) {
        page.getPage().executeJs("sessionStorage.removeItem($0)", place);
    }

    /** Removes the stored input of everyone except the current user. */
    public static void forgetOthers(UI page) {
        page.getPage()
                .executeJs(
                        "Object.keys(sessionStorage).filter(key => key.startsWith($0) && !key.startsWith($1))"
                                + ".forEach(key => sessionStorage.removeItem(key))",
                        ALL,
                        own());
    }

    /** Anonymous users get a prefix that matches no account. */
    private static String own() {
        return ALL + SignedIn.find().map(person -> person.account().personId()).orElse("-") + "/";
    }

    private static String digest(String schema) {
        try {
            return Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(
                            MessageDigest.getInstance("SHA-256").digest(schema.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}

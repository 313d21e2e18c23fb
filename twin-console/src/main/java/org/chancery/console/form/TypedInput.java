package org.chancery.console.form;

import com.vaadin.flow.component.UI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import org.chancery.console.access.SignedIn;

/**
 * What somebody typed into a form and has not sent: the browser keeps it for this tab, so that it comes back when the page
 * has to be loaded anew. It is personal data, and ends with the tab. It stands under its person, the page's address and
 * the form's schema; {@code chancery-form.js} writes and reads it.
 *
 * <p>It is no draft. A task has one, on the server ({@link DraftLine}); the tab then keeps only what was typed since the
 * last save.
 */
public final class TypedInput {

    private static final String ALL = "chancery.typed/";

    private TypedInput() {}

    /** Where the browser keeps what the person who is signed in types into a form of the page that is open. */
    static String place(UI page, String schema) {
        return own() + page.getActiveViewLocation().getPathWithQueryParameters() + "#" + digest(schema);
    }

    static void forget(UI page, String place) {
        page.getPage().executeJs("sessionStorage.removeItem($0)", place);
    }

    /** Keeps what whoever is signed in has typed, and nothing of anybody else. */
    public static void forgetOthers(UI page) {
        page.getPage()
                .executeJs(
                        "Object.keys(sessionStorage).filter(key => key.startsWith($0) && !key.startsWith($1))"
                                + ".forEach(key => sessionStorage.removeItem(key))",
                        ALL,
                        own());
    }

    /** A stranger's is nobody's. */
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

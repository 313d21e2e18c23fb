package org.chancery.console.shell;

import com.vaadin.flow.component.UI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The large scripts of the committed bundle. It hands one out only to the routes that used it when the bundle was
 * built, by the hash of their class name. An element asks in the name of one of those, and so works on every route.
 */
public enum BundledScripts {
    DIAGRAM("org.chancery.console.cases.CaseView"),
    FORM("org.chancery.console.apply.ApplyView");

    private final String route;

    BundledScripts(String route) {
        this.route = route;
    }

    /** The browser has the script before it acts on anything else of this answer. */
    public void load(UI ui) {
        ui.getPage().addDynamicImport("return window.Vaadin.Flow.loadOnDemand('" + chunk() + "');");
    }

    private String chunk() {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(route.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}

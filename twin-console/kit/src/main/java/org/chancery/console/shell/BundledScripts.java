package org.chancery.console.shell;

import com.vaadin.flow.component.UI;
import java.util.HexFormat;
import org.chancery.ledger.Sha256;

/**
 * The large scripts in the committed frontend bundle. The bundle serves a script only to the routes that used it at
 * build time, identified by the hash of their class name. Components request it in the name of such a route, so they
 * work on every route.
 */
public enum BundledScripts {
    DIAGRAM("org.chancery.console.cases.CaseView"),
    FORM("org.chancery.console.apply.ApplicationFormView");

    private final String route;

    BundledScripts(String route) {
        this.route = route;
    }

    /** The browser loads the script before it processes the rest of this response. */
    public void load(UI ui) {
        String chunkId = HexFormat.of().formatHex(Sha256.of(route));
        ui.getPage().addDynamicImport("return window.Vaadin.Flow.loadOnDemand('" + chunkId + "');");
    }
}

package org.chancery.console.shell;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.router.Location;

/** Navigates to URLs within the console. */
public final class Addresses {

    private Addresses() {}

    /** Navigates to a path with a query string; Vaadin accepts the two only separately. */
    public static void go(String address) {
        Location location = new Location(address);
        UI.getCurrent().navigate(location.getPath(), location.getQueryParameters());
    }
}

package org.chancery.console.shell;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.router.Location;

/** Addresses within the console. */
public final class Addresses {

    private Addresses() {}

    /** Leads the current page to a path with its query, which Vaadin takes only apart. */
    public static void go(String address) {
        Location location = new Location(address);
        UI.getCurrent().navigate(location.getPath(), location.getQueryParameters());
    }
}

package org.chancery.console.shell;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.router.Location;

/** Navigates to URLs within the console. */
public final class ConsoleNavigator {

    private ConsoleNavigator() {}

    /** Navigates to a path with a query string; Vaadin accepts the two only separately. */
    public static void navigate(String url) {
        Location location = new Location(url);
        UI.getCurrent().navigate(location.getPath(), location.getQueryParameters());
    }
}

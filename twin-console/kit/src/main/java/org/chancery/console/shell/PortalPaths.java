package org.chancery.console.shell;

import com.vaadin.flow.component.html.Anchor;
import java.util.List;

/** The paths of the public portal. Anyone may request them, and no request to them reads or creates a session. */
public final class PortalPaths {

    public static final String HOME = "services";
    public static final String TRACK = "track";

    /** The first segments of all its paths. Features add their pages below {@code check} and {@code transparency}. */
    public static final List<String> ROOTS = List.of(HOME, TRACK, "check", "transparency");

    private PortalPaths() {}

    /** Creates a link that also works if the target is in the portal, which the console's router does not know. */
    public static Anchor link(String path, String text) {
        Anchor link = new Anchor(path, text);
        link.setRouterIgnore(ROOTS.contains(path.split("[/?]")[0]));
        return link;
    }
}

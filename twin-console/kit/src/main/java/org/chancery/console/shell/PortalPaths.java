package org.chancery.console.shell;

import com.vaadin.flow.component.html.Anchor;
import java.util.List;

/** The paths of the public portal. Anyone may request them, and no request to them reads or creates a session. */
public final class PortalPaths {

    public static final String HOME = "services";
    public static final String TRACK = "track";

    /** The first segments of all its paths. Features add their pages below {@code check} and {@code transparency}. */
    public static final List<String> ROOTS = List.of(HOME, TRACK, "check", "transparency");

    public static final String MANDATES = "mandates";

    /** The query parameter of an application form that names the applicant: a principal's id, or {@link #SELF}. */
    public static final String PRINCIPAL = "as";

    public static final String SELF = "me";

    private PortalPaths() {}

    /** Returns the URL of a service's application form for this applicant; see {@link #PRINCIPAL}. */
    public static String applyAs(String service, String applicant) {
        return "apply/form/" + service + "?" + PRINCIPAL + "=" + applicant;
    }

    /** Creates a link that also works if the target is in the portal, which the console's router does not know. */
    public static Anchor link(String path, String text) {
        Anchor link = new Anchor(path, text);
        link.setRouterIgnore(ROOTS.contains(path.split("[/?]")[0]));
        return link;
    }
}

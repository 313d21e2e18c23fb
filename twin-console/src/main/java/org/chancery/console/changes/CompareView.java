package org.chancery.console.changes;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.Optional;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Screen;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.Tab;
import org.chancery.engine.Edition;

/** Compares the revisions in the URL parameters {@code before} and {@code after}. The URL is a permalink. */
@Route("workbench/compare")
@RolesAllowed({"ANALYST", "ADMINISTRATOR", "AUDITOR"})
public class CompareView extends Screen implements BeforeEnterObserver {

    private static final long serialVersionUID = 1;

    private final transient Bench bench;

    public CompareView(Bench bench) {
        super("changes.title");
        this.bench = bench;
        addClassNames("wide", "workbench");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        QueryParameters address = event.getLocation().getQueryParameters();
        Optional<Edition> before = address.getSingleParameter("before").map(Editions::parse);
        Edition after = Editions.parse(address.getSingleParameter("after").orElse(""));
        Editions editions = new Editions(bench, SignedIn.actor(), getLocale());
        Comparison comparison = new Comparison(
                editions,
                before,
                after,
                address.getSingleParameter("severity").orElse(""),
                severity -> severity.isEmpty()
                        ? Editions.address(before, after)
                        : Editions.address(before, after, "severity", severity));
        Anchor back = after instanceof Edition.Drafted revision
                ? new Anchor(Tab.TIMELINE.address(revision.draft()), t("changes.to-draft"))
                : new Anchor("workbench", t("workbench.title"));
        back.addClassName("back");
        Div name = new Div(back, new H1(t("changes.title")));
        name.addClassNames("draft-name", "compare-name");
        removeAll();
        add(name, new EditionBar(editions, before, after, true, Editions::address), comparison);
    }
}

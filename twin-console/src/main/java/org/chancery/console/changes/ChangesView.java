package org.chancery.console.changes;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.DraftScreen;
import org.chancery.console.workbench.OpenDraft;
import org.chancery.console.workbench.Tab;
import org.chancery.engine.Edition;

/** Compares a draft with its base, or with the revision in the URL parameter {@code before}. */
@Route("workbench/changes")
@RolesAllowed({"ANALYST", "ADMINISTRATOR", "AUDITOR"})
public class ChangesView extends DraftScreen {

    private static final long serialVersionUID = 1;

    public ChangesView(Bench bench) {
        super(Tab.CHANGES, bench);
    }

    @Override
    protected Component content(OpenDraft draft) {
        Editions editions = new Editions(bench, draft.actor(), getLocale());
        Optional<Edition> before =
                parameter("before").map(Editions::parse).or(() -> draft.draft().base());
        Edition after = draft.draft().last();
        return new Div(
                new EditionBar(editions, before, after, false, (was, is) -> address(draft, was, "")),
                new Comparison(
                        editions,
                        before,
                        after,
                        parameter("severity").orElse(""),
                        severity -> address(draft, before, severity)));
    }

    private static String address(OpenDraft draft, Optional<Edition> before, String severity) {
        Stream<String> earlier = before.stream().flatMap(edition -> Stream.of("before", edition.text()));
        Stream<String> filter = severity.isEmpty() ? Stream.empty() : Stream.of("severity", severity);
        return Tab.CHANGES.address(draft.id(), Stream.concat(earlier, filter).toArray(String[]::new));
    }
}

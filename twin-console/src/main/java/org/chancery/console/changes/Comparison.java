package org.chancery.console.changes;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Nav;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.engine.Comparisons.Change;
import org.chancery.engine.Comparisons.Severity;
import org.chancery.engine.Edition;

/** Compares two revisions: change counts by severity, the list of changes and the files side by side. */
class Comparison extends Div {

    private static final long serialVersionUID = 1;

    /**
     * @param severity the name of the severity to list; any other value lists all
     * @param address returns this comparison's URL for a severity name or an empty string
     */
    Comparison(
            Editions editions,
            Optional<Edition> before,
            Edition after,
            String severity,
            UnaryOperator<String> address) {
        addClassName("comparison");
        Side was = editions.side(true, before, Optional.of(after));
        Side is = editions.side(false, Optional.of(after), before);
        List<Change> all =
                editions.bench().workbench().comparisons().between(editions.actor(), was.files(), is.files());
        if (all.isEmpty()) {
            add(new ChangeList(all));
            return;
        }
        String chosen = of(severity, all).isEmpty() ? "" : severity;
        List<Change> listed = chosen.isEmpty() ? all : of(chosen, all);
        Nav filters = new Nav();
        filters.addClassName("filters");
        filters.setAriaLabel(getTranslation("changes.filter"));
        Stream.concat(Stream.of(""), Stream.of(Severity.values()).map(Severity::name))
                .forEach(name -> filters.add(filter(name, name.isEmpty() ? all : of(name, all), chosen, address)));
        SideBySide files = new SideBySide(was, is, all, listed.getFirst().file());
        add(filters, new ChangeList(listed, Optional.of(files::show)), files);
    }

    private static List<Change> of(String severity, List<Change> changes) {
        return changes.stream()
                .filter(change -> change.severity().name().equals(severity))
                .toList();
    }

    private Anchor filter(String severity, List<Change> changes, String chosen, UnaryOperator<String> address) {
        String words = getTranslation(severity.isEmpty() ? "changes.all" : "changes.severity." + severity);
        Anchor link = new Anchor();
        link.setText(getTranslation(
                "changes.count", words, changes.stream().mapToInt(Change::count).sum()));
        link.getElement().setAttribute("data-filter", severity);
        if (!changes.isEmpty()) {
            link.setHref(address.apply(severity));
        }
        if (severity.equals(chosen)) {
            link.getElement().setAttribute("aria-current", "true");
        }
        return link;
    }
}

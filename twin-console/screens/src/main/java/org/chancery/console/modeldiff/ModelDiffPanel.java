package org.chancery.console.modeldiff;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Nav;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.workbench.ModelDiffService.Change;
import org.chancery.engine.api.workbench.ModelDiffService.Severity;

/** Compares two revisions: change counts by severity, the list of changes and the files side by side. */
class ModelDiffPanel extends Div {

    /**
     * @param severity the name of the severity to list; any other value lists all
     * @param urlFor returns this comparison's URL for a severity name or an empty string
     */
    ModelDiffPanel(
            RevisionLookup revisions,
            Optional<ModelRevisionRef> before,
            ModelRevisionRef after,
            String severity,
            UnaryOperator<String> urlFor) {
        addClassName("comparison");
        DiffSide oldSide = revisions.loadSide(true, before, Optional.of(after));
        DiffSide newSide = revisions.loadSide(false, Optional.of(after), before);
        List<Change> all =
                revisions.context().workbench().diffs().compare(revisions.actor(), oldSide.files(), newSide.files());
        if (all.isEmpty()) {
            add(new ModelChangeList(all));
            return;
        }
        String selected = withSeverity(severity, all).isEmpty() ? "" : severity;
        List<Change> listed = selected.isEmpty() ? all : withSeverity(selected, all);
        Nav filters = Widgets.styled(new Nav(), "filters");
        filters.setAriaLabel(getTranslation("changes.filter"));
        Stream.concat(Stream.of(""), Stream.of(Severity.values()).map(Severity::name))
                .forEach(name -> filters.add(
                        filterLink(name, name.isEmpty() ? all : withSeverity(name, all), selected, urlFor)));
        SideBySideDiff files =
                new SideBySideDiff(oldSide, newSide, all, listed.getFirst().file());
        add(filters, new ModelChangeList(listed, Optional.of(files::scrollTo)), files);
    }

    private static List<Change> withSeverity(String severity, List<Change> changes) {
        return changes.stream()
                .filter(change -> change.severity().name().equals(severity))
                .toList();
    }

    private Anchor filterLink(String severity, List<Change> changes, String selected, UnaryOperator<String> urlFor) {
        String label = getTranslation(severity.isEmpty() ? "changes.all" : "changes.severity." + severity);
        Anchor link = new Anchor();
        link.setText(getTranslation(
                "changes.count", label, changes.stream().mapToInt(Change::count).sum()));
        link.getElement().setAttribute("data-filter", severity);
        if (!changes.isEmpty()) {
            link.setHref(urlFor.apply(severity));
        }
        if (severity.equals(selected)) {
            link.getElement().setAttribute("aria-current", "true");
        }
        return link;
    }
}

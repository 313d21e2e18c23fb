package org.chancery.console.scenarios;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.shell.Widgets;
import org.chancery.console.workbench.DraftSession;
import org.chancery.console.workbench.DraftTab;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ScenarioService;

/** Lists a draft's scenarios with their results. */
final class ScenarioList extends Nav {

    private final transient Map<String, Span> states = new HashMap<>();

    ScenarioList(DraftSession draft, String selected) {
        addClassName("scenario-list");
        setAriaLabel(getTranslation("workbench.tab.scenarios"));
        UnorderedList list = new UnorderedList();
        for (String file : draft.files().filterBySuffix(ModelFiles.SCENARIO).keySet()) {
            Span state = Widgets.styled(new Span(), "scenario-state");
            states.put(file, state);
            Anchor link = new Anchor(
                    DraftTab.SCENARIOS.url(draft.id(), "file", file), new Span(ScenarioSummaryPanel.name(file)), state);
            link.getElement().setAttribute("data-scenario", ScenarioSummaryPanel.name(file));
            if (file.equals(selected)) {
                link.getElement().setAttribute("aria-current", "true");
            }
            list.add(new ListItem(link));
        }
        add(list);
    }

    /** Updates in place, so that a link does not move during a click. */
    void show(ScenarioResultCache results) {
        states.forEach((file, span) -> {
            Optional<ScenarioService.Result> result = results.find(file);
            String state = results.isShared(file)
                    ? "shared"
                    : result.map(known -> known.passed() ? "passed" : "failed").orElse("waiting");
            span.setText(getTranslation("scenarios.state." + state));
            span.getElement().setAttribute("data-state", state);
        });
    }
}

package org.chancery.console.scenarios;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.workbench.OpenDraft;
import org.chancery.console.workbench.Tab;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.Scenarios;

/** Lists a draft's scenarios with their results. */
final class ScenarioList extends Nav {

    private static final long serialVersionUID = 1;

    private final transient Map<String, Span> states = new HashMap<>();

    ScenarioList(OpenDraft draft, String chosen) {
        addClassName("scenario-list");
        setAriaLabel(getTranslation("workbench.tab.scenarios"));
        UnorderedList list = new UnorderedList();
        for (String file : draft.files().ending(ModelFiles.SCENARIO).keySet()) {
            Span state = new Span();
            state.addClassName("scenario-state");
            states.put(file, state);
            Anchor link = new Anchor(
                    Tab.SCENARIOS.address(draft.id(), "file", file), new Span(ScenarioSummary.name(file)), state);
            link.getElement().setAttribute("data-scenario", ScenarioSummary.name(file));
            if (file.equals(chosen)) {
                link.getElement().setAttribute("aria-current", "true");
            }
            list.add(new ListItem(link));
        }
        add(list);
    }

    /** Updates in place, so that a link does not move during a click. */
    void show(Results results) {
        states.forEach((file, span) -> {
            Optional<Scenarios.Result> result = results.of(file);
            String state = results.isShared(file)
                    ? "shared"
                    : result.map(known -> known.passed() ? "passed" : "failed").orElse("waiting");
            span.setText(getTranslation("scenarios.state." + state));
            span.getElement().setAttribute("data-state", state);
        });
    }
}

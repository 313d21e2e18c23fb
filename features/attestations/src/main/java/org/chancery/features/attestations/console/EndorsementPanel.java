package org.chancery.features.attestations.console;

import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.features.attestations.EndorsementService;

/** Shows which peers have endorsed a case that waits for them. If the applicant must ask them, the model's text {@code endorsing.STEP} says how. */
class EndorsementPanel extends Section implements ConsoleModule.CasePanel {

    private final transient AttestationScreenContext context;
    private transient List<EndorsementService.Progress> shown = List.of();
    private boolean asksForAction;

    EndorsementPanel(AttestationScreenContext context) {
        this.context = context;
        addClassName("endorsements");
        setVisible(false);
    }

    @Override
    public void show(CaseService.Summary summary, boolean current) {
        Actor user = CurrentUser.actor();
        List<EndorsementService.Progress> steps =
                current ? context.engine().service(EndorsementService.class).list(user, summary.number()) : List.of();
        if (steps.equals(shown)) {
            return;
        }
        shown = steps;
        setVisible(!steps.isEmpty());
        removeAll();
        add(new H2(getTranslation("endorsing.title")));
        Map<String, String> texts = steps.isEmpty() || !user.hasRole(Actor.Role.APPLICANT)
                ? Map.of()
                : context.models()
                        .get(
                                context.engine()
                                        .cases()
                                        .view(user, summary.number())
                                        .definitionId(),
                                getLocale());
        List<String> instructions = steps.stream()
                .map(step -> texts.get("endorsing." + step.element()))
                .filter(Objects::nonNull)
                .toList();
        instructions.forEach(text -> add(new Paragraph(text)));
        asksForAction = !instructions.isEmpty();
        setClassName("case-needed", asksForAction);
        for (EndorsementService.Progress step : steps) {
            UnorderedList peers = new UnorderedList();
            step.peers()
                    .forEach(peer -> peers.add(new ListItem(getTranslation(
                            step.endorsed().contains(peer) ? "endorsing.given" : "endorsing.open",
                            Widgets.departmentName(this, peer)))));
            add(new Paragraph(getTranslation("endorsing.count", step.endorsed().size(), step.needed())), peers);
        }
    }

    @Override
    public boolean asksForAction() {
        return asksForAction;
    }

    @Override
    public ConsoleModule.Placement placement() {
        return ConsoleModule.Placement.ACTIONS;
    }
}

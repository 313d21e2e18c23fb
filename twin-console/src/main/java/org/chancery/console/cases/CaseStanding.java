package org.chancery.console.cases;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.router.RouterLink;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.console.access.SignedIn;
import org.chancery.console.inbox.InboxView;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.Notice;
import org.chancery.engine.Actor;
import org.chancery.engine.Cases;
import org.chancery.engine.Tasks;

/** Describes a case's current steps and links to the user's tasks in it. */
class CaseStanding extends Div {

    private static final long serialVersionUID = 1;

    private final transient ModelTexts texts;

    CaseStanding(ModelTexts texts) {
        this.texts = texts;
        addClassName("standing");
    }

    /** @param present whether the current state is shown, rather than a past one */
    void show(Cases.View view, Elements elements, List<Tasks.Task> mine, boolean present) {
        removeAll();
        add(new H2(getTranslation(present ? "case.where" : "case.past.where")));
        Locale locale = getLocale();
        UnorderedList now = new UnorderedList();
        now.addClassName("tokens");
        for (String token : view.tokens()) {
            if (!elements.onlyWaits(token)) {
                now.add(new ListItem(texts.element(view.definitionId(), token, "", locale)));
            }
        }
        if (view.tokens().stream().anyMatch(elements.clocks()::contains)) {
            now.add(new ListItem(getTranslation("case.clock")));
        }
        boolean administrator = SignedIn.actor().roles().contains(Actor.Role.ADMINISTRATOR);
        view.incidents()
                .forEach((element, reason) -> add(new Notice(
                        Notice.Kind.PROBLEM,
                        getTranslation("case.stuck", texts.element(view.definitionId(), element, "", locale)),
                        administrator ? reason : getTranslation("case.stuck.text"))));
        add(view.tokens().isEmpty() ? new Paragraph(getTranslation("case.finished")) : now);
        Optional.ofNullable(texts.of(view.definitionId(), locale)
                        .get("status." + view.summary().status()))
                .ifPresent(next -> add(new Paragraph(next)));
        if (present) {
            add(OperatorActs.link(view.summary().number()));
        }
        for (Tasks.Task task : mine) {
            RouterLink link = new RouterLink(
                    getTranslation(
                            "case.todo", texts.element(task.definitionId(), task.element(), task.name(), locale)),
                    InboxView.class);
            link.setQueryParameters(InboxView.address(task.id()));
            link.addClassNames("action", "primary");
            add(link);
        }
    }
}

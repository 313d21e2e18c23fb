package org.chancery.console.parties;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.PartyService;
import org.chancery.engine.api.node.Engine;

/** Shows who has joined a case as which party and, to the applicant, the invitation links. */
class PartiesPanel extends Section implements ConsoleModule.CasePanel {

    private final transient CaseService cases;
    private final transient PartyService service;
    private final transient ModelTextCache texts;
    private final transient DisplayNameResolver people;
    private final transient ErrorMessages errors;
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div body = new Div();
    private final String baseUrl;
    private transient List<PartyService.Party> shown = List.of();

    /** @param baseUrl the console's URL, without a trailing slash */
    PartiesPanel(
            Engine engine, ModelTextCache texts, DisplayNameResolver people, ErrorMessages errors, String baseUrl) {
        this.cases = engine.cases();
        this.service = engine.service(PartyService.class);
        this.texts = texts;
        this.people = people;
        this.errors = errors;
        this.baseUrl = baseUrl;
        addClassName("case-parties");
        add(new H2(getTranslation("parties.title")), feedback, body);
    }

    @Override
    public ConsoleModule.Placement placement() {
        return ConsoleModule.Placement.ACTIONS;
    }

    /** Redraws only after a change, so that a selected link stays selected. */
    @Override
    public void show(CaseService.Summary summary, boolean current) {
        List<PartyService.Party> parties = current ? service.list(CurrentUser.actor(), summary.number()) : List.of();
        setVisible(!parties.isEmpty());
        if (!parties.equals(shown)) {
            shown = parties;
            body.removeAll();
            CaseService.View view = cases.view(CurrentUser.actor(), summary.number());
            parties.forEach(party -> addParty(view, party));
        }
    }

    private void addParty(CaseService.View view, PartyService.Party party) {
        String number = view.summary().number();
        String label = texts.partyName(view.definitionId(), party.name(), getLocale());
        body.add(
                new H3(label),
                new Paragraph(party.personId()
                        .map(person -> people.name(person, getLocale())
                                .orElseGet(() -> getTranslation(people.placeholderKey(person))))
                        .map(name -> getTranslation("parties.joined", name))
                        .orElseGet(() -> getTranslation("parties.not-joined"))));
        party.invitation().ifPresent(invitation -> {
            LabelledField link = LabelledField.textArea(
                    "invitation-" + party.name(),
                    getTranslation("parties.link", label),
                    getTranslation("parties.link.hint"));
            link.with("readonly", "").setValue(baseUrl + JoinCaseView.path(number, invitation));
            body.add(link);
        });
        if (party.invitable()) {
            body.add(new ActionButton(
                            "replace-" + party.name(),
                            getTranslation("parties.replace", label),
                            () -> feedback.report(errors, () -> {
                                service.replaceInvitation(CurrentUser.actor(), number, party.name());
                                show(view.summary(), true);
                                feedback.show(MessageBanner.done(getTranslation("parties.replaced"), ""));
                            }))
                    .plain());
        }
    }
}

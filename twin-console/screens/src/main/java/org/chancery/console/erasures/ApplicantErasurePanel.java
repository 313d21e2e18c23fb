package org.chancery.console.erasures;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.List;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.privacy.ErasureFormatter;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.PartyService;
import org.chancery.engine.api.erasure.ErasureService.Erasure;
import org.chancery.engine.api.erasure.ErasureService.LegalBasis;
import org.chancery.engine.api.erasure.ErasureService.State;
import org.chancery.engine.api.node.Engine;

/** The section of the case page in which applicants and parties request their erasure and see its status. */
public class ApplicantErasurePanel extends Section {

    private final transient Engine engine;
    private final transient ErrorMessages errors;
    private final transient ErasureFormatter formatter;
    private final Div body = new Div();
    private String caseNumber = "";

    public ApplicantErasurePanel(Engine engine, ErrorMessages errors, ErasureFormatter formatter) {
        this.engine = engine;
        this.errors = errors;
        this.formatter = formatter;
        addClassName("own-erasure");
        add(new H2(getTranslation("erasure.own")), body);
    }

    public void show(String number) {
        caseNumber = number;
        Actor actor = CurrentUser.actor();
        body.removeAll();
        boolean applicant = actor.hasRole(Actor.Role.APPLICANT)
                && engine.cases().findPrincipal(actor, number).isEmpty(); // an agent cannot ask for it
        setVisible(applicant);
        if (!applicant) {
            return;
        }
        List<Erasure> requests = engine.erasures().list(actor).stream()
                .filter(one -> one.caseNumber().equals(number) && one.state() != State.DECLINED)
                .toList();
        requests.forEach(one -> body.add(formatter.details(one, getLocale())));
        String subject = subjectId(actor);
        if (requests.stream().noneMatch(one -> one.person().equals(subject))) {
            NativeDetails confirmation = new NativeDetails(
                    getTranslation("erasure.own.ask"),
                    new ActionButton(getTranslation("erasure.own.sure"), this::requestErasure));
            body.add(
                    new Paragraph(getTranslation(
                            subject.equals(actor.personId()) ? "erasure.own.text" : "erasure.own.party")),
                    confirmation);
        }
    }

    private String subjectId(Actor actor) {
        return engine.service(PartyService.class).list(actor, caseNumber).stream()
                .filter(party -> party.personId().equals(Optional.of(actor.personId())))
                .map(PartyService.Party::subjectId)
                .findFirst()
                .orElse(actor.personId());
    }

    private void requestErasure() {
        Actor actor = CurrentUser.actor();
        try {
            engine.erasures().request(actor, caseNumber, subjectId(actor), LegalBasis.PERSON_REQUEST, false);
            show(caseNumber);
        } catch (EngineException error) {
            body.addComponentAsFirst(errors.banner(error, getLocale()));
        }
    }
}

package org.chancery.console.erasures;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.List;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.privacy.AffectedDocumentsPanel;
import org.chancery.console.privacy.ErasureFormatter;
import org.chancery.console.privacy.ErasureRequestBar;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBanner;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.erasure.ErasureService.DataSubject;
import org.chancery.engine.api.erasure.ErasureService.Hold;
import org.chancery.engine.api.erasure.ErasureService.HoldKind;
import org.chancery.engine.api.erasure.ErasureService.LegalBasis;
import org.chancery.engine.api.node.Engine;

/** Lists a case's data subjects and offers to request the erasure of each, after showing any holds. */
class DataSubjectsPanel extends Section {

    private final transient Engine engine;
    private final transient ErrorMessages errors;
    private final transient ErasureFormatter formatter;
    private final String caseNumber;
    private final Div request = new Div();

    DataSubjectsPanel(Engine engine, ErrorMessages errors, ErasureFormatter formatter, String caseNumber) {
        this.engine = engine;
        this.errors = errors;
        this.formatter = formatter;
        this.caseNumber = caseNumber;
        addClassName("erasure-persons");
        List<DataSubject> persons = engine.erasures().dataSubjects(CurrentUser.actor(), caseNumber);
        add(new H2(getTranslation("erasures.persons", caseNumber)));
        if (persons.isEmpty()) {
            add(new Paragraph(getTranslation("erasures.persons.none")));
            return;
        }
        DataTable rows =
                DataTable.translated("erasures.persons.caption", "erasures.whom", "erasure.state", "erasure.open");
        for (DataSubject person : persons) {
            rows.addRow(formatter.describePerson(person, getLocale()), stateCell(person), actionCell(person));
        }
        add(rows, request, new LegalHoldPanel(engine.erasures(), errors, formatter, caseNumber, request::removeAll));
    }

    private Paragraph stateCell(DataSubject person) {
        return new Paragraph(getTranslation(person.erased() ? "erasures.person.erased" : "erasures.person.kept"));
    }

    private Div actionCell(DataSubject person) {
        if (person.erased()) {
            return new Div();
        }
        return new Div(new ActionButton(getTranslation("erasures.request"), () -> openRequestForm(person)).plain());
    }

    private void openRequestForm(DataSubject person) {
        errors.reportIn(request, () -> {
            Actor actor = CurrentUser.actor();
            List<Hold> holds = engine.erasures().holds(actor, caseNumber, person.id());
            Optional<Hold> legal = holds.stream()
                    .filter(hold -> hold.kind() == HoldKind.LEGAL_HOLD)
                    .findFirst();
            if (legal.isPresent()) {
                request.add(MessageBanner.note(
                        getTranslation("legal-hold.title"), formatter.hold(legal.get(), getLocale())));
                return;
            }
            MessageBanner banner = MessageBanner.note(
                    getTranslation("erasures.request.title"),
                    getTranslation(person.applicant() ? "erasures.request.applicant" : "erasures.request.text"));
            banner.add(formatter.describePerson(person, getLocale()));
            banner.add(new AffectedDocumentsPanel(
                    engine.erasures().affectedDocuments(actor, caseNumber, person.id()), formatter));
            Div form = new Div(banner);
            if (!holds.isEmpty()) {
                UnorderedList holdList = new UnorderedList();
                holds.forEach(hold -> holdList.add(new ListItem(formatter.hold(hold, getLocale()))));
                form.add(new Paragraph(getTranslation("erasures.held")), holdList);
            }
            form.add(new ErasureRequestBar(
                    List.of(LegalBasis.values()),
                    getTranslation(holds.isEmpty() ? "erasures.request.send" : "erasures.request.despite"),
                    errors,
                    reason -> engine.erasures().request(actor, caseNumber, person.id(), reason, !holds.isEmpty())));
            request.add(form);
        });
    }
}

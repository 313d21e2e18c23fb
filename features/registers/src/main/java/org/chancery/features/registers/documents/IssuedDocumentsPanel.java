package org.chancery.features.registers.documents;

import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.features.registers.IssuedDocumentService.IssuedDocument;

/** The section of a case page with the documents that the case has issued. */
class IssuedDocumentsPanel extends Section implements ConsoleModule.CasePanel {

    private final transient IssuedDocumentsConsoleModule module;
    private final Paragraph alreadyIssued = new Paragraph(getTranslation("issued.already"));
    private transient List<IssuedDocument> shown = List.of();

    IssuedDocumentsPanel(IssuedDocumentsConsoleModule module) {
        this.module = module;
        addClassName("issued-documents");
        getElement().setAttribute("aria-label", getTranslation("issued.title"));
        setVisible(false);
    }

    @Override
    public void show(CaseService.Summary summary, boolean current) {
        Actor user = CurrentUser.actor();
        List<IssuedDocument> documents = current ? module.documents().list(user, summary.number()) : List.of();
        alreadyIssued.setVisible(summary.ended().isEmpty() && user.hasRole(Actor.Role.APPLICANT));
        if (documents.equals(shown)) {
            return;
        }
        shown = documents;
        IssuedDocumentList list = new IssuedDocumentList(module);
        documents.forEach(document -> list.addDocument(summary.number(), document));
        removeAll();
        add(alreadyIssued, list);
        setVisible(!documents.isEmpty());
    }

    @Override
    public ConsoleModule.Placement placement() {
        return ConsoleModule.Placement.OUTCOME;
    }
}

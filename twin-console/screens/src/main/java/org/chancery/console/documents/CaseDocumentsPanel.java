package org.chancery.console.documents;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.TabPanel;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.document.DocumentService.DocumentSet;

/** Shows a case's documents, messages and comments in three tabs. Only changed lists are redrawn, which preserves input. */
class CaseDocumentsPanel extends Div {

    private final transient DocumentPanelFactory context;
    private final String number;
    private final CaseDocumentList documents;
    private final InternalStatusForm status;
    private final CaseCommentList comments;
    private final CaseMessagesPanel messages;
    private final TabPanel tabs;
    private final Div errorArea = new Div();

    CaseDocumentsPanel(DocumentPanelFactory context, String number, TabPanel tabs) {
        this.tabs = tabs;
        this.context = context;
        this.number = number;
        addClassName("folder");
        documents = new CaseDocumentList(context, number, this::refresh);
        status = new InternalStatusForm(context, number);
        comments = new CaseCommentList(context, number, this::refresh);
        Paragraph hint = Widgets.hint(getTranslation("papers.internal.hint"));
        errorArea.getElement().setAttribute("role", "status");
        add(errorArea, documents);
        tabs.addTab("documents", this).getElement().setAttribute("data-key", "papers");
        messages = new CaseMessagesPanel(context, number, tabs);
        tabs.addTab("comments", Widgets.styled(new Div(hint, status, comments), "folder", "internal"));
        tabs.setAvailable("comments", false);
        refresh();
        context.live.subscribe(this, this::refresh);
    }

    /** Shows read errors inline, so that they do not break the adjacent form. */
    private void refresh() {
        try {
            show(context.documentService().documentSet(CurrentUser.actor(), number));
            messages.refresh();
            errorArea.removeAll();
        } catch (EngineException error) {
            if (errorArea.getComponentCount() == 0) {
                errorArea.add(new Paragraph(context.errors.text(error, getLocale())));
            }
        }
    }

    private void show(DocumentSet documentSet) {
        documents.show(documentSet.documents(), documentSet.canAttach(), documentSet.parties());
        documents.offerItems(documentSet.checklist());
        tabs.setCount("documents", documentSet.documents().size());
        tabs.setAvailable("comments", documentSet.internal().isPresent());
        documentSet.internal().ifPresent(internalPart -> {
            tabs.setCount("comments", internalPart.comments().size());
            status.show(internalPart.status());
            status.setVisible(documentSet.canAttach());
            comments.show(internalPart.comments(), documentSet.parties());
        });
    }
}

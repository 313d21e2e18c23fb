package org.chancery.console.documents;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.function.Function;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.DocumentService.DocumentSet;
import org.chancery.engine.EngineException;

/** Shows a case's documents and comments. Only changed lists are redrawn, which preserves the user's input. */
class CaseDocumentsPanel extends Div {

    private final transient DocumentPanelFactory context;
    private final String number;
    private final CaseDocumentList documents;
    private final InternalStatusForm status;
    private final CaseCommentList comments;
    private final Section internal;
    private final Div errorArea = new Div();

    CaseDocumentsPanel(DocumentPanelFactory context, String number, Function<String, Component> heading) {
        this.context = context;
        this.number = number;
        addClassName("folder");
        documents = new CaseDocumentList(context, number, this::refresh);
        status = new InternalStatusForm(context, number);
        comments = new CaseCommentList(context, number, this::refresh);
        Paragraph hint = Widgets.hint(getTranslation("papers.internal.hint"));
        Section documentSection = new Section(heading.apply(getTranslation("papers.documents")), errorArea, documents);
        internal = new Section(heading.apply(getTranslation("papers.internal")), hint, status, comments);
        internal.addClassName("internal");
        internal.setVisible(false);
        errorArea.getElement().setAttribute("role", "status");
        add(documentSection, internal);
        refresh();
        context.live.subscribe(this, this::refresh);
    }

    /** Shows read errors inline, so that they do not break the adjacent form. */
    private void refresh() {
        try {
            show(context.documentService().documentSet(CurrentUser.actor(), number));
            errorArea.removeAll();
        } catch (EngineException error) {
            if (errorArea.getComponentCount() == 0) {
                errorArea.add(new Paragraph(context.errors.text(error, getLocale())));
            }
        }
    }

    private void show(DocumentSet documentSet) {
        documents.show(documentSet.documents(), documentSet.canAttach(), documentSet.parties());
        internal.setVisible(documentSet.internal().isPresent());
        documentSet.internal().ifPresent(internalPart -> {
            status.show(internalPart.status());
            status.setVisible(documentSet.canAttach());
            comments.show(internalPart.comments(), documentSet.parties());
        });
    }
}

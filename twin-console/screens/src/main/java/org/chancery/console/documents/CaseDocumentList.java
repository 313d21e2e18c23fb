package org.chancery.console.documents;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AnchorTarget;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.List;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.document.DocumentService.ChecklistItem;
import org.chancery.engine.api.document.DocumentService.Document;
import org.chancery.engine.api.document.DocumentService.Party;
import org.chancery.engine.api.document.DocumentService.State;

/** Lists a case's documents as links, with an upload field. */
class CaseDocumentList extends Div {

    private final transient DocumentPanelFactory context;
    private final String number;
    private final transient Runnable onChange;
    private final Div list = new Div();
    private final ActionFeedback feedback;
    private final DataSubjectSelector subjects = new DataSubjectSelector(
            getTranslation("papers.about.document"), getTranslation("papers.about.document.hint"));
    private final DocumentUploadField upload;
    private transient Optional<ViewState> shown = Optional.empty();

    private record ViewState(List<Document> documents, boolean editable, List<Party> parties) {}

    CaseDocumentList(DocumentPanelFactory context, String number, Runnable onChange) {
        this.context = context;
        this.number = number;
        this.onChange = onChange;
        addClassName("documents");
        feedback = new ActionFeedback(context.errors);
        upload = new DocumentUploadField("document-file", context.documentService(), number, error -> {
            if (feedback.showResult(error, getTranslation("papers.attached"))) {
                subjects.clear();
            }
            onChange.run();
        });
        upload.addComponentAsFirst(subjects);
        add(list, feedback, upload);
    }

    /** @param editable whether the user may add and withdraw documents */
    void show(List<Document> documents, boolean editable, List<Party> parties) {
        Optional<ViewState> now = Optional.of(new ViewState(documents, editable, parties));
        if (now.equals(shown)) {
            return;
        }
        shown = now;
        subjects.setParties(parties);
        upload.setVisible(editable);
        UnorderedList items = Widgets.styled(new UnorderedList(), "papers");
        documents.forEach(document -> items.add(item(document, editable)));
        list.removeAll();
        list.add(documents.isEmpty() ? new Paragraph(getTranslation("papers.documents.none")) : items);
    }

    void offerItems(List<ChecklistItem> checklist) {
        upload.offerItems(checklist);
    }

    private ListItem item(Document document, boolean editable) {
        Span byline = context.byline(document.by(), document.organisation(), document.at(), getLocale());
        if (document.state() != State.SHOWN) {
            return new ListItem(Widgets.span("muted", getTranslation("papers.document." + document.state())), byline);
        }
        Span about = Widgets.span(
                "byline",
                getTranslation(
                        document.scanned() ? "papers.document.scanned" : "papers.document.unscanned",
                        document.type().name(),
                        Math.ceilDiv(document.size(), 1024)));
        Span erasedWith = Widgets.styled(new Span(subjects.describe(document.about())), "byline");
        Div actions = Widgets.box("paper-acts", proof(document));
        if (editable && document.by().equals(context.actingAs(number))) {
            actions.add(new WithdrawalConfirmation(document.name(), () -> withdraw(document)));
        }
        return new ListItem(link(number, document), about, byline, erasedWith, actions);
    }

    static Anchor link(String number, Document document) {
        Anchor link =
                new Anchor(DocumentDownloadController.url(number, document.id()), document.name(), AnchorTarget.BLANK);
        link.setRouterIgnore(true);
        link.getElement().setAttribute("data-icon", "clip");
        return link;
    }

    private NativeDetails proof(Document document) {
        KeyValueList details = new KeyValueList()
                .addItem(getTranslation("papers.proof.commitment"), new Code(document.commitment()))
                .addItem(getTranslation("papers.proof.salt"), new Code(document.salt()));
        return new NativeDetails(
                getTranslation("papers.proof"), new Div(new Paragraph(getTranslation("papers.proof.text")), details));
    }

    private void withdraw(Document document) {
        feedback.runAndFocus(
                () -> context.documentService().withdrawDocument(CurrentUser.actor(), number, document.id()),
                getTranslation("papers.withdrawn"));
        onChange.run();
    }
}

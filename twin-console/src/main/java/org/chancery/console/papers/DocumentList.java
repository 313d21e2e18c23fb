package org.chancery.console.papers;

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
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Facts;
import org.chancery.engine.Papers.Document;
import org.chancery.engine.Papers.Party;
import org.chancery.engine.Papers.State;

/** Lists a case's documents as links, with an upload field. */
class DocumentList extends Div {

    private static final long serialVersionUID = 1;

    private final transient Folders with;
    private final String number;
    private final transient Runnable changed;
    private final Div list = new Div();
    private final Outcome outcome;
    private final AboutWhom whom =
            new AboutWhom(getTranslation("papers.about.document"), getTranslation("papers.about.document.hint"));
    private final DocumentUpload upload;
    private transient Optional<Shown> shown = Optional.empty();

    private record Shown(List<Document> documents, boolean open, List<Party> parties) {}

    DocumentList(Folders with, String number, Runnable changed) {
        this.with = with;
        this.number = number;
        this.changed = changed;
        addClassName("documents");
        outcome = new Outcome(with.refusals);
        upload = new DocumentUpload(with.papers(), number, whom, refusal -> {
            if (outcome.tell(refusal, getTranslation("papers.attached"))) {
                whom.clear();
            }
            changed.run();
        });
        add(list, outcome, upload);
    }

    /** @param open whether the user may add and withdraw documents */
    void show(List<Document> documents, boolean open, List<Party> parties) {
        Optional<Shown> now = Optional.of(new Shown(documents, open, parties));
        if (now.equals(shown)) {
            return;
        }
        shown = now;
        whom.offer(parties);
        upload.setVisible(open);
        UnorderedList items = new UnorderedList();
        items.addClassName("papers");
        documents.forEach(document -> items.add(item(document, open)));
        list.removeAll();
        list.add(documents.isEmpty() ? new Paragraph(getTranslation("papers.documents.none")) : items);
    }

    private ListItem item(Document document, boolean open) {
        Span byline = with.byline(document.by(), document.organisation(), document.at(), getLocale());
        if (document.state() != State.SHOWN) {
            Span absent = new Span(getTranslation("papers.document." + document.state()));
            absent.addClassName("muted");
            return new ListItem(absent, byline);
        }
        Anchor link = new Anchor(DocumentDownload.address(number, document.id()), document.name(), AnchorTarget.BLANK);
        link.setRouterIgnore(true);
        link.getElement().setAttribute("data-icon", "clip");
        Span about = new Span(getTranslation(
                document.scanned() ? "papers.document.scanned" : "papers.document.unscanned",
                document.type().name(),
                Math.ceilDiv(document.size(), 1024)));
        about.addClassName("byline");
        Span erasedWith = new Span(whom.told(document.about()));
        erasedWith.addClassName("byline");
        Div more = new Div(proof(document));
        more.addClassName("paper-acts");
        if (open && document.by().equals(SignedIn.actor().personId())) {
            more.add(new Withdrawal(document.name(), () -> withdraw(document)));
        }
        return new ListItem(link, about, byline, erasedWith, more);
    }

    private NativeDetails proof(Document document) {
        Facts facts = new Facts()
                .fact(getTranslation("papers.proof.commitment"), new Code(document.commitment()))
                .fact(getTranslation("papers.proof.salt"), new Code(document.salt()));
        return new NativeDetails(
                getTranslation("papers.proof"), new Div(new Paragraph(getTranslation("papers.proof.text")), facts));
    }

    private void withdraw(Document document) {
        outcome.instead(
                () -> with.papers().withdrawDocument(SignedIn.actor(), number, document.id()),
                getTranslation("papers.withdrawn"));
        changed.run();
    }
}

package org.chancery.console.documents;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import java.util.List;
import java.util.Optional;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.document.DocumentService.ChecklistItem;
import org.chancery.engine.api.document.DocumentService.Document;
import org.chancery.engine.api.document.DocumentService.DocumentSet;
import org.chancery.engine.api.document.DocumentService.State;

/** Lists the documents that a case needs, each with links to its files or marked as missing, and then its other files. */
public final class DocumentChecklistPanel extends Div {

    private final transient DocumentPanelFactory context;
    private final String number;
    private transient List<ChecklistItem> shown = List.of();
    private transient List<Document> shownOthers = List.of();

    /** @param number empty for a task without a case */
    DocumentChecklistPanel(DocumentPanelFactory context, String number) {
        this.context = context;
        this.number = number;
        addClassName("document-checklist");
        if (!number.isEmpty()) {
            refresh();
            context.live.subscribe(this, this::refresh);
        }
    }

    /** Returns the keys of the form fields that the checklist shows. */
    public List<String> fields() {
        return shown.stream().map(ChecklistItem::field).toList();
    }

    private void refresh() {
        Optional<DocumentSet> documents = context.findDocuments(number);
        List<ChecklistItem> items = documents.map(DocumentSet::checklist).orElse(List.of());
        List<Document> others = documents.stream()
                .flatMap(set -> set.documents().stream())
                .filter(document -> document.state() == State.SHOWN)
                .filter(document ->
                        items.stream().noneMatch(item -> item.documents().contains(document)))
                .toList();
        if (items.equals(shown) && others.equals(shownOthers)) {
            return;
        }
        shown = items;
        shownOthers = others;
        removeAll();
        if (!others.isEmpty()
                || items.stream()
                        .anyMatch(item -> item.required() || !item.documents().isEmpty())) {
            long missing = items.stream().filter(ChecklistItem::isMissing).count();
            KeyValueList list = new KeyValueList();
            items.forEach(item -> list.addItem(ModelTextCache.localize(item.labels(), getLocale()), files(item)));
            if (!others.isEmpty()) {
                list.addItem(getTranslation("checklist.others"), links(others));
            }
            add(new H3(getTranslation(missing == 0 ? "checklist.title" : "checklist.title.missing", missing)), list);
        }
    }

    private Div files(ChecklistItem item) {
        Div files = links(item.documents());
        if (item.isMissing()) {
            files.add(Widgets.styled(Widgets.span("tag", getTranslation("checklist.missing")), "tag-missing"));
        } else if (item.documents().isEmpty()) {
            files.add(Widgets.span("muted", getTranslation("checklist.optional")));
        }
        return files;
    }

    private Div links(List<Document> documents) {
        Div files = new Div();
        for (Document document : documents) {
            files.add(new Div(
                    document.state() == State.SHOWN
                            ? CaseDocumentList.link(number, document)
                            : Widgets.span("muted", getTranslation("papers.document." + document.state()))));
        }
        return files;
    }
}

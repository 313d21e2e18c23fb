package org.chancery.console.privacy;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.List;
import org.chancery.engine.api.erasure.ErasureService.AffectedDocument;

/** Previews the documents and comments that an erasure would remove, before it is requested or confirmed. */
public class AffectedDocumentsPanel extends Div {

    public AffectedDocumentsPanel(List<AffectedDocument> documents, ErasureFormatter formatter) {
        addClassName("papers-at-stake");
        List<AffectedDocument> affected =
                documents.stream().filter(AffectedDocument::becomesUnreadable).toList();
        add(new Paragraph(getTranslation(
                documents.isEmpty() ? "erasures.papers.none" : "erasures.papers",
                affected.size(),
                documents.size() - affected.size())));
        if (!affected.isEmpty()) {
            UnorderedList list = new UnorderedList();
            affected.forEach(document -> list.add(new ListItem(formatter.document(document, getLocale()))));
            add(list, new Paragraph(getTranslation("erasures.papers.hint")));
        }
    }
}

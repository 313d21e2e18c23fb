package org.chancery.console.erasures;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.List;
import org.chancery.engine.Erasures.Paper;

/** Previews the documents and comments that an erasure would remove, before it is requested or confirmed. */
class PapersAtStake extends Div {

    private static final long serialVersionUID = 1;

    PapersAtStake(List<Paper> papers, ErasureWords words) {
        addClassName("papers-at-stake");
        List<Paper> going = papers.stream().filter(Paper::goes).toList();
        add(new Paragraph(getTranslation(
                papers.isEmpty() ? "erasures.papers.none" : "erasures.papers",
                going.size(),
                papers.size() - going.size())));
        if (!going.isEmpty()) {
            UnorderedList list = new UnorderedList();
            going.forEach(paper -> list.add(new ListItem(words.paper(paper, getLocale()))));
            add(list, new Paragraph(getTranslation("erasures.papers.hint")));
        }
    }
}

package org.chancery.console.documents;

import com.vaadin.flow.component.html.Div;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.console.shell.HtmlCheckboxGroup;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.engine.api.document.DocumentService.Party;

/** Lets an author select the data subjects of a document or comment, whose erasure also erases it. */
class DataSubjectSelector extends Div {

    private final String question;
    private final String hint;
    private transient List<Party> parties = List.of();
    private HtmlCheckboxGroup checkboxes;

    /** @param hint explains the meaning of an empty selection */
    DataSubjectSelector(String question, String hint) {
        this.question = question;
        this.hint = hint;
        addClassName("about-whom");
        clear();
    }

    void setParties(List<Party> options) {
        if (!options.equals(parties)) {
            parties = options;
            clear();
        }
    }

    /** Clears the selection for the next document or comment. */
    final void clear() {
        Map<String, String> labels = parties.stream().collect(Collectors.toMap(Party::id, this::label));
        List<String> ids = parties.stream().map(Party::id).toList();
        checkboxes = new HtmlCheckboxGroup(question, ids, labels::get).withHint(hint);
        removeAll();
        add(checkboxes);
        setVisible(parties.size() > 1);
    }

    Set<String> selectedIds() {
        return Set.copyOf(checkboxes.selectedValues());
    }

    /** Describes a stored document's data subjects in one line. */
    String describe(List<Party> subjects) {
        boolean all = parties.size() > 2
                && parties.stream()
                        .allMatch(
                                party -> subjects.contains(party) || party.id().equals(Party.NEWCOMER));
        String names = subjects.stream().map(this::label).collect(Collectors.joining(" · "));
        return getTranslation(all ? "papers.about.all" : "papers.about.these", names);
    }

    private String label(Party party) {
        String label = ModelTextCache.localize(party.labels(), getLocale());
        return switch (party.id()) {
            case Party.APPLICANT -> getTranslation("erasure.applicant");
            case Party.NEWCOMER -> getTranslation("papers.about.newcomer");
            default -> party.name().isEmpty() ? label : getTranslation("erasure.entry", label, party.name());
        };
    }
}

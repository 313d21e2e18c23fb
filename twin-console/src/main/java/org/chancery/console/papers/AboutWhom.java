package org.chancery.console.papers;

import com.vaadin.flow.component.html.Div;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.Ticks;
import org.chancery.engine.Papers.Party;

/** Lets an author select the data subjects of a document or comment, whose erasure also erases it. */
class AboutWhom extends Div {

    private static final long serialVersionUID = 1;

    private final String question;
    private final String hint;
    private transient List<Party> parties = List.of();
    private Ticks ticks;

    /** @param hint explains the meaning of an empty selection */
    AboutWhom(String question, String hint) {
        this.question = question;
        this.hint = hint;
        addClassName("about-whom");
        clear();
    }

    void offer(List<Party> offered) {
        if (!offered.equals(parties)) {
            parties = offered;
            clear();
        }
    }

    /** Clears the selection for the next document or comment. */
    final void clear() {
        Map<String, String> words = parties.stream().collect(Collectors.toMap(Party::id, this::words));
        List<String> ids = parties.stream().map(Party::id).toList();
        ticks = new Ticks(question, ids, words::get).hinting(hint);
        removeAll();
        add(ticks);
        setVisible(parties.size() > 1);
    }

    Set<String> ticked() {
        return Set.copyOf(ticks.ticked());
    }

    /** Describes a stored document's data subjects in one line. */
    String told(List<Party> about) {
        boolean all = parties.size() > 2
                && parties.stream()
                        .allMatch(party -> about.contains(party) || party.id().equals(Party.NEWCOMER));
        String whom = about.stream().map(this::words).collect(Collectors.joining(" · "));
        return getTranslation(all ? "papers.about.all" : "papers.about.these", whom);
    }

    private String words(Party party) {
        String label = ModelTexts.choose(party.labels(), getLocale());
        return switch (party.id()) {
            case Party.APPLICANT -> getTranslation("erasure.applicant");
            case Party.NEWCOMER -> getTranslation("papers.about.newcomer");
            default -> party.name().isEmpty() ? label : getTranslation("erasure.entry", label, party.name());
        };
    }
}

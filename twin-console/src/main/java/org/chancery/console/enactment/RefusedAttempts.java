package org.chancery.console.enactment;

import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.console.shell.Rows;
import org.chancery.console.workbench.Bench;
import org.chancery.engine.Actor;
import org.chancery.engine.Enactments.Attempt;

/** Lists the rejected attempts to change an active model. */
class RefusedAttempts extends Section {

    private static final long serialVersionUID = 1;

    RefusedAttempts(Bench bench, Actor reader) {
        setId("refused-attempts");
        add(new H2(getTranslation("attempts.title")), Words.muted(getTranslation("attempts.lead")));
        List<Attempt> attempts = bench.workbench().enactments().attempts(reader);
        if (attempts.isEmpty()) {
            add(new Paragraph(getTranslation("attempts.none")));
            return;
        }
        Words words = new Words(bench, getLocale());
        Rows rows = new Rows(
                getTranslation("attempts.title"),
                Stream.of("enact.when", "enact.who", "attempts.way", "enact.receipt")
                        .map(this::getTranslation)
                        .toList());
        for (Attempt attempt : attempts) {
            rows.row(
                            new Span(bench.time().second(attempt.at(), getLocale())),
                            new Span(attempt.by()
                                    .map(person -> bench.person(person, getLocale()))
                                    .orElse("–")),
                            new Span(getTranslation("attempts.way." + attempt.way())),
                            words.receipt(attempt.leaf()))
                    .getElement()
                    .setAttribute("data-way", attempt.way().name());
        }
        add(rows);
    }
}

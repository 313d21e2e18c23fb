package org.chancery.console.cases;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.engine.Cases;
import org.chancery.engine.Engine;
import org.chancery.engine.Ratings;

/** Shows the rated case next to the follow-up of a poor rating. Hidden if the engine withholds it from the user. */
public class RatedCase extends Section {

    private static final long serialVersionUID = 1;

    private final transient Ratings ratings;
    private final transient ModelTexts texts;
    private final transient OfficeTime time;
    private final transient Function<String, Component> heading;
    private transient Optional<Ratings.Subject> shown = Optional.empty();

    /** @param heading creates a heading of the appropriate level */
    public RatedCase(Engine engine, ModelTexts texts, OfficeTime time, Function<String, Component> heading) {
        this.heading = heading;
        this.ratings = engine.workplace().ratings();
        this.texts = texts;
        this.time = time;
        addClassName("rated-case");
        setVisible(false);
    }

    /** @param number the number of any case, not only a follow-up */
    public void show(String number) {
        Optional<Ratings.Subject> now = ratings.subject(SignedIn.actor(), number);
        if (!now.equals(shown)) {
            shown = now;
            removeAll();
            setVisible(now.isPresent());
            now.ifPresent(this::show);
        }
    }

    private void show(Ratings.Subject subject) {
        Cases.Summary rated = subject.summary();
        Facts list = new Facts();
        list.fact(getTranslation("case.number"), new Span((rated.number() + " " + rated.title()).strip()));
        list.fact(getTranslation("rated.outcome"), new Span(getTranslation("status." + rated.status())));
        date(list, "case.started", Optional.of(rated.started()));
        date(list, "case.promised", rated.promised());
        date(list, "case.ended", rated.ended());
        Element more = new Element("details");
        more.appendChild(new Element("summary").setText(getTranslation("case.facts")));
        more.appendChild(new CaseFacts(texts)
                .list(subject.definitionId(), subject.fields())
                .getElement());
        Paragraph hint = new Paragraph(getTranslation("rated.hint"));
        hint.addClassName("muted");
        add(heading.apply(getTranslation("rated.title")), hint, list);
        getElement().appendChild(more);
    }

    private void date(Facts list, String label, Optional<Instant> date) {
        date.ifPresent(at -> list.fact(getTranslation(label), new Span(time.minute(at, getLocale()))));
    }
}

package org.chancery.console.papers;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Span;
import java.time.Instant;
import java.util.Locale;
import java.util.function.Function;
import org.chancery.console.access.Accounts;
import org.chancery.console.access.People;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Engine;
import org.chancery.engine.Papers;

/** Creates case document panels and holds their dependencies. */
public final class Folders {

    final Refusals refusals;
    final Colleagues colleagues;
    final LiveChanges live;
    private final Engine engine;
    private final People people;
    private final OfficeTime time;
    private final Texts texts;

    public Folders(
            Engine engine,
            Accounts accounts,
            People people,
            Refusals refusals,
            OfficeTime time,
            Texts texts,
            LiveChanges live) {
        this.engine = engine;
        this.colleagues = new Colleagues(accounts, people);
        this.people = people;
        this.refusals = refusals;
        this.time = time;
        this.texts = texts;
        this.live = live;
    }

    /**
     * Creates a self-refreshing panel with a case's documents and, for its staff, the internal status and comments.
     *
     * @param heading creates a heading of the appropriate level
     */
    public Component panel(String caseNumber, Function<String, Component> heading) {
        return new FolderPanel(this, caseNumber, heading);
    }

    Papers papers() {
        return engine.workplace().papers();
    }

    /** Returns a line with the person, their organisation and the time. */
    Span byline(String person, String organisation, Instant at, Locale locale) {
        String name = people.name(person, locale).orElseGet(() -> texts.getTranslation(people.unnamed(person), locale));
        String who = texts.find("org." + organisation, locale)
                .map(office -> texts.getTranslation("person.of", locale, name, office))
                .orElse(name);
        Span line = new Span(who + " · " + time.minute(at, locale));
        line.addClassName("byline");
        return line;
    }
}

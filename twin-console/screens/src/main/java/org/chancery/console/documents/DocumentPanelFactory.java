package org.chancery.console.documents;

import com.vaadin.flow.component.html.Span;
import java.time.Instant;
import java.util.Locale;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.TabPanel;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.node.Engine;

/** Creates case document panels and holds their dependencies. */
public final class DocumentPanelFactory {

    final ErrorMessages errors;
    final MentionResolver mentions;
    final UiChangeBroadcaster live;
    private final Engine engine;
    private final DisplayNameResolver people;
    private final DateTimeFormats time;
    private final MessageBundles texts;

    public DocumentPanelFactory(
            Engine engine,
            AccountStore accounts,
            DisplayNameResolver people,
            ErrorMessages errors,
            DateTimeFormats time,
            MessageBundles texts,
            UiChangeBroadcaster live) {
        this.engine = engine;
        this.mentions = new MentionResolver(accounts, people);
        this.people = people;
        this.errors = errors;
        this.time = time;
        this.texts = texts;
        this.live = live;
    }

    /** Adds self-refreshing tabs with a case's documents and, for its staff, the internal status and comments. */
    public void addTabs(TabPanel tabs, String caseNumber) {
        new CaseDocumentsPanel(this, caseNumber, tabs);
    }

    DocumentService documentService() {
        return engine.documents();
    }

    /** Returns a line with the person, their organisation and the time. */
    Span byline(String person, String organisation, Instant at, Locale locale) {
        String name = people.name(person, locale)
                .orElseGet(() -> texts.getTranslation(people.placeholderKey(person), locale));
        String author = texts.find("org." + organisation, locale)
                .map(office -> texts.getTranslation("person.of", locale, name, office))
                .orElse(name);
        return Widgets.styled(new Span(author + " · " + time.dateTime(at, locale)), "byline");
    }
}

package org.chancery.console.documents;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Span;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.TabPanel;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.Principal;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.task.StandardActionService;

/** Creates case document panels and holds their dependencies. */
public final class DocumentPanelFactory {

    final ErrorMessages errors;
    final MentionResolver mentions;
    final UiChangeBroadcaster live;
    final DateTimeFormats time;
    private final Engine engine;
    private final DisplayNameResolver people;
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

    /** Returns the id under which the user adds documents to a case: their principal's, or their own. */
    String actingAs(String caseNumber) {
        Actor user = CurrentUser.actor();
        return engine.cases().findPrincipal(user, caseNumber).map(Principal::id).orElse(user.personId());
    }

    /** Adds self-refreshing tabs with a case's documents and, for its staff, the internal status and comments. */
    public void addTabs(TabPanel tabs, String caseNumber) {
        new CaseDocumentsPanel(this, caseNumber, tabs);
    }

    /**
     * Creates a self-refreshing panel with a staff task's requests and standard actions.
     *
     * @param stepNames returns the name of a step in the task's process
     * @param onTaskEnded shows the confirmation after the case is sent back
     * @param onCorrected shows the task again after the applicant has changed its values
     */
    public StandardActionPanel standardActionPanel(
            String taskId,
            String caseNumber,
            UnaryOperator<String> stepNames,
            Consumer<MessageBanner> onTaskEnded,
            Runnable onCorrected) {
        return new StandardActionPanel(this, taskId, caseNumber, stepNames, onTaskEnded, onCorrected);
    }

    /** Creates the panel in which the user answers the requests that a case has for them. */
    public ConsoleModule.CasePanel requestAnswerPanel() {
        return new RequestAnswerPanel(this);
    }

    /** Creates a self-refreshing checklist of a case's documents, for the summary of a task. */
    public DocumentChecklistPanel checklistPanel(String caseNumber) {
        return new DocumentChecklistPanel(this, caseNumber);
    }

    /** Creates the panel in which the applicant attaches the documents that their case lacks. */
    public Component missingDocumentsPanel(String caseNumber) {
        MissingDocumentsPanel panel = new MissingDocumentsPanel(this);
        panel.show(caseNumber);
        return panel;
    }

    /** Returns no items if the user may not see the case, as is possible for the assignee of one of its tasks. */
    List<DocumentService.ChecklistItem> checklist(String caseNumber) {
        return findDocuments(caseNumber)
                .map(DocumentService.DocumentSet::checklist)
                .orElse(List.of());
    }

    Optional<DocumentService.DocumentSet> findDocuments(String caseNumber) {
        try {
            return Optional.of(documentService().documentSet(CurrentUser.actor(), caseNumber));
        } catch (EngineException unavailable) { // the tab with the documents reports it
            return Optional.empty();
        }
    }

    String officeName(String organisation, Locale locale) {
        return texts.find("org." + organisation, locale).orElse(organisation);
    }

    StandardActionService standardActions() {
        return engine.service(StandardActionService.class);
    }

    OrderedList commentList(List<DocumentService.Comment> comments) {
        OrderedList items = Widgets.styled(new OrderedList(), "papers");
        comments.forEach(comment -> items.add(new CaseCommentItem(this, comment)));
        return items;
    }

    String nameOf(String person, Locale locale) {
        return people.name(person, locale).orElseGet(() -> texts.getTranslation(people.placeholderKey(person), locale));
    }

    DocumentService documentService() {
        return engine.documents();
    }

    /** Returns a line with the person, their organisation and the time. Without a person, it names the office. */
    Span byline(String person, String organisation, Instant at, Locale locale) {
        Optional<String> office = texts.find("org." + organisation, locale);
        String author = person.isEmpty()
                ? office.orElseGet(() -> texts.getTranslation("messages.office", locale))
                : office.map(name -> texts.getTranslation("person.of", locale, nameOf(person, locale), name))
                        .orElseGet(() -> nameOf(person, locale));
        return Widgets.styled(new Span(author + " · " + time.dateTime(at, locale)), "byline");
    }
}

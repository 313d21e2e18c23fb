package org.chancery.console.inbox;

import com.vaadin.flow.component.Component;
import java.util.List;
import java.util.Locale;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.cases.AppealPanel;
import org.chancery.console.cases.CaseProgressPanel;
import org.chancery.console.documents.DocumentChecklistPanel;
import org.chancery.console.documents.DocumentPanelFactory;
import org.chancery.console.documents.StandardActionPanel;
import org.chancery.console.organisation.OrganisationViewContext;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.TabPanel;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.sla.SlaPanelFactory;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.task.StandardActionService;
import org.chancery.engine.api.task.UserTaskService;

/** Creates task panels and holds their dependencies. */
public final class TaskPanelFactory {

    final Engine engine;
    final ModelTextCache texts;
    final ErrorMessages errors;
    final SlaPanelFactory slaPanels;
    final DateTimeFormats time;
    private final DocumentPanelFactory documentPanels;
    private final UiChangeBroadcaster live;
    private final DisplayNameResolver people;
    private final MessageBundles messages;
    private final List<ConsoleModule> modules;

    public TaskPanelFactory(
            Engine engine,
            ModelTextCache texts,
            ErrorMessages errors,
            DisplayNameResolver people,
            MessageBundles messages,
            DateTimeFormats time,
            DocumentPanelFactory documentPanels,
            SlaPanelFactory slaPanels,
            UiChangeBroadcaster live,
            List<ConsoleModule> modules) {
        this.modules = modules;
        this.slaPanels = slaPanels;
        this.engine = engine;
        this.texts = texts;
        this.errors = errors;
        this.people = people;
        this.messages = messages;
        this.time = time;
        this.documentPanels = documentPanels;
        this.live = live;
    }

    TaskPanel create(String taskId, String tab, TaskPanel.Listener listener) {
        return new TaskPanel(this, taskId, tab, listener);
    }

    OrganisationViewContext organisationContext() {
        return new OrganisationViewContext(engine.organisation(), errors, people, messages);
    }

    /** Adds the tabs of a task's case: documents, comments, history and diagram. */
    void addCaseTabs(TabPanel tabs, String caseNumber) {
        documentPanels.addTabs(tabs, caseNumber);
        new CaseProgressPanel(engine, texts, time, people, live, caseNumber).addTo(tabs);
    }

    DocumentChecklistPanel checklist(UserTaskService.Task task) {
        return documentPanels.checklistPanel(task.caseNumber());
    }

    StandardActionPanel standardActions(UserTaskService.Task task, Locale locale, TaskPanel.Listener listener) {
        return documentPanels.standardActionPanel(
                task.id(),
                task.caseNumber(),
                step -> texts.findElementName(task.definitionId(), step, locale).orElse(step),
                listener::onFinished,
                listener::onChanged);
    }

    /** Returns how often the applicant has corrected their answers during the task; 0 if the user may not know. */
    long countCorrections(String taskId) {
        try {
            return engine.service(StandardActionService.class)
                    .options(CurrentUser.actor(), taskId)
                    .countCorrections();
        } catch (EngineException unavailable) {
            return 0;
        }
    }

    Component appealPanel(String caseNumber) {
        return new AppealPanel(engine, texts, time, errors).showOrigin(caseNumber);
    }

    List<Component> modulePanels(String caseNumber) {
        return EngineModules.withoutPending(modules).stream()
                .flatMap(module -> module.taskPanels(caseNumber).stream())
                .toList();
    }

    /** Describes the task's assignee. */
    String assigneeLabel(UserTaskService.Task task, Locale locale) {
        return task.assignee()
                .map(person -> person.equals(CurrentUser.actor().personId())
                        ? messages.getTranslation("inbox.task.mine", locale)
                        : messages.getTranslation(
                                "inbox.task.held",
                                locale,
                                people.name(person, locale)
                                        .orElseGet(() -> messages.getTranslation("person.unnamed", locale))))
                .orElseGet(() -> messages.getTranslation("inbox.task.free", locale));
    }
}

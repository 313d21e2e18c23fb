package org.chancery.console.inbox;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import java.util.Locale;
import org.chancery.console.access.People;
import org.chancery.console.access.SignedIn;
import org.chancery.console.cases.CaseCourse;
import org.chancery.console.cases.RatedCase;
import org.chancery.console.city.CaseExhibits;
import org.chancery.console.city.ExhibitsPanel;
import org.chancery.console.clock.ClockPanels;
import org.chancery.console.duties.DutyScreens;
import org.chancery.console.papers.Folders;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Engine;
import org.chancery.engine.Tasks;

/** Creates task panels and holds their dependencies. */
public final class TaskPanels {

    final Engine engine;
    final ModelTexts texts;
    final Refusals refusals;
    final ClockPanels clocks;
    final OfficeTime time;
    private final Folders folders;
    private final CaseExhibits exhibits;
    private final LiveChanges live;
    private final People people;
    private final Texts words;

    public TaskPanels(
            Engine engine,
            ModelTexts texts,
            Refusals refusals,
            People people,
            Texts words,
            OfficeTime time,
            Folders folders,
            CaseExhibits exhibits,
            ClockPanels clocks,
            LiveChanges live) {
        this.clocks = clocks;
        this.engine = engine;
        this.texts = texts;
        this.refusals = refusals;
        this.people = people;
        this.words = words;
        this.time = time;
        this.folders = folders;
        this.exhibits = exhibits;
        this.live = live;
    }

    TaskPanel panel(String taskId, TaskPanel.Listener listener) {
        return new TaskPanel(this, taskId, listener);
    }

    DutyScreens duties() {
        return new DutyScreens(engine.workplace().duties(), refusals, people, words);
    }

    /** Creates the sidebar of a task form: the case's diagram, documents, comments and history. */
    Div beside(Tasks.Task task) {
        Div beside = new Div();
        beside.addClassName("task-beside");
        if (!task.caseNumber().isEmpty()) {
            CaseCourse course = new CaseCourse(engine, texts, time, people, live, task.caseNumber());
            RatedCase rated = new RatedCase(engine, texts, time, H3::new);
            rated.show(task.caseNumber());
            ExhibitsPanel evidence = exhibits.panel(H3::new);
            evidence.show(task.caseNumber());
            beside.add(rated, evidence, course, folders.panel(task.caseNumber(), H3::new), course.trail());
        }
        return beside;
    }

    /** Describes the task's assignee. */
    String holder(Tasks.Task task, Locale locale) {
        return task.assignee()
                .map(person -> person.equals(SignedIn.actor().personId())
                        ? words.getTranslation("inbox.task.mine", locale)
                        : words.getTranslation(
                                "inbox.task.held",
                                locale,
                                people.name(person, locale)
                                        .orElseGet(() -> words.getTranslation("person.unnamed", locale))))
                .orElseGet(() -> words.getTranslation("inbox.task.free", locale));
    }
}

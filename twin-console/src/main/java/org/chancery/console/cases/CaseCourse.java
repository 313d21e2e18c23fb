package org.chancery.console.cases;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.console.access.People;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.engine.Cases;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;

/** Shows the model, current position and history of a task's case next to the task. Refreshes automatically. */
public class CaseCourse extends Section {

    private static final long serialVersionUID = 1;

    private final transient Engine engine;
    private final transient ModelTexts texts;
    private final transient OfficeTime time;
    private final transient People people;
    private final String number;
    private final CaseDiagram diagram;
    private final Paragraph model = new Paragraph();
    private final Div steps = new Div();
    private final Section trail = new Section();
    private transient Optional<List<Cases.Step>> shown = Optional.empty();

    public CaseCourse(
            Engine engine, ModelTexts texts, OfficeTime time, People people, LiveChanges live, String number) {
        this.engine = engine;
        this.texts = texts;
        this.time = time;
        this.people = people;
        this.number = number;
        diagram = new CaseDiagram(engine, texts);
        model.addClassNames("hint", "task-model");
        add(new H3(getTranslation("case.where")), diagram, model);
        steps.addClassName("task-trail");
        trail.add(new H3(getTranslation("trail.title")), steps);
        show();
        live.refresh(this, this::show);
    }

    /** Returns the history section, to be placed separately from the diagram. */
    public Component trail() {
        return trail;
    }

    private void show() {
        try {
            List<Cases.Step> now = engine.cases().trail(SignedIn.actor(), number);
            if (!shown.equals(Optional.of(now))) {
                show(engine.cases().view(SignedIn.actor(), number), now);
                shown = Optional.of(now);
            }
        } catch (EngineException refusal) { // the task form next to it must remain usable
            shown = Optional.empty();
            model.setText(getTranslation("papers.course.unread"));
        }
    }

    private void show(Cases.View view, List<Cases.Step> now) {
        String definition = view.definitionId();
        Elements elements = Elements.in(engine.models().diagram(definition));
        diagram.show(view);
        String current = view.tokens().stream()
                .filter(token -> !elements.onlyWaits(token))
                .map(token -> texts.element(definition, token, "", getLocale()))
                .collect(Collectors.joining(", "));
        model.setText(engine.models().versions().stream()
                .filter(version -> version.definitionId().equals(definition))
                .findFirst()
                .map(version -> getTranslation("papers.model", current, version.key(), version.version()))
                .orElse(current));
        steps.removeAll();
        steps.add(new Trail(number, CaseView.NOW, definition, elements, now, texts, time, people, engine));
    }
}

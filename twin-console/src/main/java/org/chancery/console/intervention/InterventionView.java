package org.chancery.console.intervention;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.console.access.SignedIn;
import org.chancery.console.batches.Workshop;
import org.chancery.console.cases.OperatorActs;
import org.chancery.console.diagram.Diagram;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Rows;
import org.chancery.console.shell.Screen;
import org.chancery.engine.Cases;
import org.chancery.engine.Operations.Course;
import org.chancery.engine.Operations.Incident;
import org.chancery.engine.Operations.Source;
import org.chancery.engine.Operations.Variable;

/** Lets an operator modify the case given in the URL. An open form retains the state that it was opened with. */
@Route("intervene")
@RolesAllowed({"PROCESS_OPERATOR", "ADMINISTRATOR"})
public class InterventionView extends Screen implements BeforeEnterObserver {

    private static final long serialVersionUID = 1;

    private record Shown(Course course, List<Cases.Step> steps) {}

    private final transient Workshop workshop;
    private final Div head = new Div();
    private final Div told = new Div();
    private final Diagram diagram = new Diagram();
    private final Div standing = new Div();
    private final Div acting = new Div();
    private final Div below = new Div();
    private transient Optional<Shown> shown = Optional.empty();
    private String number = "";

    public InterventionView(Workshop workshop, LiveChanges live) {
        super("intervene.title");
        this.workshop = workshop;
        addClassNames("wide", "workshop");
        add(head, told, Workshop.styled(new Div(diagram), "diagram-place"), standing, acting, below);
        live.refresh(this, this::show);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        number = event.getLocation()
                .getQueryParameters()
                .getSingleParameter("case")
                .orElse("");
        shown = Optional.empty();
        List.of(head, told, acting).forEach(Div::removeAll);
        head.add(
                Workshop.styled(new Anchor("case/" + number, t("intervene.back")), "back"),
                Workshop.styled(new Paragraph(number), "caption", "case-number"),
                new H1(t("intervene.title")));
        show();
    }

    private void show() {
        Shown now = new Shown(
                workshop.operations().course(SignedIn.actor(), number),
                workshop.engine().cases().trail(SignedIn.actor(), number));
        if (shown.equals(Optional.of(now))) {
            return;
        }
        shown = Optional.of(now);
        Course course = now.course();
        CaseActs acts = new CaseActs(workshop, number, course, acting, this::done);
        Cases.View view = workshop.engine().cases().view(SignedIn.actor(), number);
        diagram.show(
                workshop.engine().models().diagram(course.definitionId()),
                t("case.diagram"),
                workshop.texts().of(course.definitionId(), getLocale()),
                view.tokens(),
                view.passed(),
                view.incidents().keySet());
        standing(course, acts);
        below.removeAll();
        if (!course.variables().isEmpty()) {
            below.add(new H2(t("intervene.variables")), variables(course, acts));
        }
        below.add(
                new H2(t("intervene.history")),
                new OperatorActs(
                        number,
                        course.definitionId(),
                        now.steps(),
                        workshop.texts(),
                        workshop.time(),
                        workshop.people()));
    }

    private void done() {
        told.removeAll();
        told.add(new Notice(Notice.Kind.DONE, t("act.done"), t("intervene.done")));
        show();
    }

    private void standing(Course course, CaseActs acts) {
        String state = course.ended() ? "ended" : course.suspended() ? "suspended" : "running";
        Facts facts = new Facts()
                .fact(t("batch.state"), Workshop.styled(text(t("intervene.state." + state)), "tag"))
                .fact(t("batch.version"), String.valueOf(course.version()));
        standing.removeAll();
        standing.add(facts);
        if (course.ended()) {
            return;
        }
        facts.fact(t("intervene.current-steps"), acts.names(course.tokens()));
        for (Incident incident : course.incidents()) {
            Component retry = incident.source() == Source.MESSAGE
                    ? text(t("incidents.by-itself"))
                    : Workshop.action(t("act.retry"), () -> acts.retry(incident));
            standing.add(new Notice(
                    Notice.Kind.PROBLEM, t("incidents.at", acts.names(List.of(incident.element()))), "", retry));
        }
        Div buttons = Workshop.styled(new Div(), "links", "acts");
        if (!course.suspended()) {
            buttons.add(
                    Workshop.action(t("intervene.move"), acts::move),
                    Workshop.action(t("intervene.restart"), acts::restart));
        }
        buttons.add(Workshop.action(t(course.suspended() ? "intervene.resume" : "intervene.suspend"), acts::suspend));
        standing.add(buttons);
    }

    /** Lists the variables, editable ones first. */
    private Component variables(Course course, CaseActs acts) {
        Map<Boolean, List<Variable>> locked = course.variables().stream()
                .collect(Collectors.partitioningBy(variable -> variable.lock().isPresent()));
        Div all = new Div(
                locked.get(false).isEmpty()
                        ? new Paragraph(t("intervene.variables.none"))
                        : rows(t("intervene.variables"), locked.get(false), acts));
        String others = t("intervene.locked", locked.get(true).size());
        all.add(new NativeDetails(others, rows(others, locked.get(true), acts)));
        return all;
    }

    private Rows rows(String caption, List<Variable> variables, CaseActs acts) {
        Rows rows = new Rows(caption, List.of(t("intervene.name"), t("intervene.value"), t("act.column")));
        for (Variable variable : variables) {
            NativeButton edit = new NativeButton(t("intervene.correct"), click -> acts.edit(variable));
            edit.setAriaLabel(t("intervene.correct.of", variable.name()));
            rows.row(
                    new Code(variable.name()),
                    new Code(variable.value().isEmpty() ? "–" : variable.value()),
                    variable.lock()
                            .<Component>map(lock -> Workshop.styled(text(t("intervene.lock." + lock)), "muted"))
                            .orElse(Workshop.styled(edit, "link")));
        }
        return rows;
    }
}

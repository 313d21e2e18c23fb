package org.chancery.console.batches;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.Rows;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Models;
import org.chancery.engine.Operations.Act;
import org.chancery.engine.Operations.Batch;
import org.chancery.engine.Operations.DryRun;
import org.chancery.engine.Operations.Failure;
import org.chancery.engine.Operations.Ground;
import org.chancery.engine.Operations.Request;
import org.chancery.engine.Operations.State;
import org.chancery.engine.Operations.Steering;

/** Shows a batch as it runs. Only changed parts are redrawn, so that buttons do not vanish during a click. */
class BatchPanel extends Div {

    private static final long serialVersionUID = 1;
    private static final int LISTED = 200;

    private final transient Workshop workshop;
    private final String id;
    private final Paragraph state = Workshop.styled(new Paragraph(), "batch-state");
    private final BatchProgress progress = new BatchProgress();
    private final Div buttons = Workshop.styled(new Div(), "links", "acts");
    private final Div next = Workshop.styled(new Div(), "links", "acts");
    private final Div acting = new Div();
    private final Div failed = new Div();
    private transient List<Steering> offered = List.of();
    private transient List<Failure> listed = List.of();

    BatchPanel(Workshop workshop, Batch batch) {
        this.workshop = workshop;
        this.id = batch.id();
        state.getElement().setAttribute("role", "status");
        Facts facts = new RequestFacts(workshop, batch.request(), batch.service(), getLocale())
                .fact(getTranslation("act.ground"), getTranslation("act.ground." + batch.ground()))
                .fact(getTranslation("batch.by"), workshop.person(batch.by(), this))
                .fact(getTranslation("batch.at"), workshop.time().second(batch.at(), getLocale()));
        add(state, progress, buttons, next, acting, facts, failed);
        show(batch);
    }

    void refresh() {
        workshop.operations().batch(SignedIn.actor(), id).ifPresent(this::show);
    }

    private void show(Batch batch) {
        String now = getTranslation("batch.state." + batch.state());
        if (!now.equals(state.getText())) {
            state.setText(now);
            leadOn(batch);
        }
        progress.show(batch);
        List<Failure> failures = workshop.operations().failures(SignedIn.actor(), id);
        List<Steering> possible = Stream.of(Steering.values())
                .filter(how -> mayOrder(batch.request().act()))
                .filter(how -> how.fits(batch.state()) && (how != Steering.REPEAT || !failures.isEmpty()))
                .toList();
        if (!possible.equals(offered)) {
            offered = possible;
            buttons.removeAll();
            possible.forEach(
                    how -> buttons.add(Workshop.action(getTranslation("batch.steer." + how), () -> ask(batch, how))));
        }
        if (!failures.equals(listed)) {
            listed = failures;
            list(batch, failures);
        }
    }

    /** Only decides what the UI offers; the engine enforces permissions. */
    private static boolean mayOrder(Act act) {
        return SignedIn.actor().is(Role.ADMINISTRATOR)
                || SignedIn.actor().is(act.records() ? Role.AUDITOR : Role.PROCESS_OPERATOR);
    }

    /** Once the batch ends, offers a batch for the remaining items and the next step in recording its changes. */
    private void leadOn(Batch batch) {
        next.removeAll();
        if (batch.state() == State.RUNNING || batch.state() == State.PAUSED) {
            return;
        }
        Act act = batch.request().act();
        if (!act.records() && (batch.total() >= DryRun.MOST || batch.state() == State.CANCELLED)) {
            offer("batch.next.rest", batch, batch.request(), Optional.empty());
        }
        if (act == Act.MIGRATE) {
            offer("batch.next.PROPOSE", batch, Request.proposal(batch), Optional.empty());
        }
        if (act == Act.PROPOSE) {
            offer("batch.next.CONFIRM", batch, Request.confirmation(batch), Optional.of(batch.ground()));
        }
    }

    private void offer(String key, Batch after, Request request, Optional<Ground> ground) {
        if (mayOrder(request.act())) {
            next.add(Workshop.action(
                    getTranslation(key),
                    () -> new BatchOrder(workshop, acting)
                            .open(request, after.service(), definition(after).orElse(""), ground)));
        }
    }

    private void ask(Batch batch, Steering how) {
        ActForm form = new ActForm(
                workshop,
                getTranslation("batch.steer." + how),
                ground -> {
                    workshop.operations().steer(SignedIn.actor(), id, how, ground);
                    refresh();
                },
                new Paragraph(getTranslation("batch.steer." + how + ".text")));
        // both approvers must record the same reason for all cases
        boolean settled = how == Steering.REPEAT && batch.request().act().records();
        (settled ? form.on(batch.ground()) : form).openIn(acting);
    }

    private void list(Batch batch, List<Failure> failures) {
        failed.removeAll();
        if (failures.isEmpty()) {
            return;
        }
        String title = getTranslation("batch.failures", failures.size());
        Rows rows = new Rows(title, List.of(getTranslation("case.number"), getTranslation("batch.why")));
        Optional<String> definition = definition(batch);
        failures.stream()
                .limit(LISTED)
                .forEach(failure -> rows.row(link(failure.caseNumber()), new Span(why(failure, definition))));
        failed.add(new H2(title), rows);
        if (failures.size() > LISTED) {
            failed.add(new Paragraph(getTranslation("batch.more", failures.size() - LISTED)));
        }
    }

    /** Auditors cannot intervene in a case, so they get a link to the case page instead. */
    private static Component link(String number) {
        return number.isEmpty() || mayOrder(Act.RETRY)
                ? Workshop.link(number)
                : Workshop.styled(new Anchor("case/" + number, number), "case-number");
    }

    private String why(Failure failure, Optional<String> definition) {
        return definition
                .map(found -> workshop.refusal(failure.code(), found, failure.element(), getLocale()))
                .orElseGet(() -> workshop.refusals().text(failure.code(), Map.of(), Map.of(), getLocale()));
    }

    private Optional<String> definition(Batch batch) {
        return workshop.engine().models().versions().stream()
                .filter(version -> version.key().equals(batch.service())
                        && version.version() == batch.request().from())
                .map(Models.Version::definitionId)
                .findFirst();
    }
}

package org.chancery.engine.backtest;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Backtests.Reason;
import org.chancery.engine.conformance.Node;
import org.chancery.engine.conformance.Node.Kind;

/** Schedules the events that simulated tokens wait for: results, timers, messages and conditions. */
final class Waiting {

    /** A condition for which a token waits. */
    private record Watch(Token of, Node event, Runnable act) {}

    private final Plan plan;
    private final Past past;
    private final Instant horizon;
    private final Answers answers;
    private final Computer computer;
    private final Agenda agenda;
    private final List<Watch> watches = new ArrayList<>();
    private final Set<String> changed = new HashSet<>();

    /** @param horizon the end time used for activity instances that are still active */
    Waiting(Plan plan, Past past, Instant horizon, Answers answers, Computer computer, Agenda agenda) {
        this.plan = plan;
        this.past = past;
        this.horizon = horizon;
        this.answers = answers;
        this.computer = computer;
        this.agenda = agenda;
    }

    void changed(String variable) {
        changed.add(variable);
    }

    /** Schedules a step's completion after its recorded or assumed duration. */
    void ask(Token token, Runnable act) {
        Optional<Past.Visit> visit = answers.recorded(token.node, token.nth);
        if (visit.isEmpty()) {
            agenda.at(agenda.now().plus(answers.assumed(token.node)), Agenda.LAST, token, act);
        } else if (visit.get().completed()) {
            Instant answered = agenda.now().plus(visit.get().took(horizon));
            agenda.at(answered, visit.get().lastLeaf(), token, act);
        } else {
            outwait(token, visit.get(), token.node);
        }
    }

    /** Aborts the simulation once the token waits longer than the case did, since later events are unknown. */
    private void outwait(Token token, Past.Visit visit, Node awaited) {
        agenda.at(agenda.now().plus(visit.took(horizon)).plusMillis(1), Agenda.LAST, token, () -> {
            throw new Undecided(Reason.NOT_ANSWERED, awaited.id());
        });
    }

    /** @param act runs when the event occurs, unless the token has been removed */
    void await(Node event, Token token, Runnable act) {
        if (token.isGone()) {
            return;
        }
        switch (event.event().trigger()) {
            case TIMER ->
                agenda.timer(
                        computer.due(event, token.variables, agenda.now()),
                        Computer.variable(event.event().detail()).orElse(""),
                        token,
                        act);
            case CONDITION -> {
                if (!event.event().interrupting() || event.event().condition().isEmpty()) {
                    throw new Undecided(Reason.NOT_INTERPRETED, event.id());
                }
                Watch watch = new Watch(token, event, act);
                watches.add(watch);
                look(watch);
            }
            case MESSAGE, SIGNAL, ERROR -> awaitFromOutside(event, token, act);
            case COMPENSATION, ESCALATION, CANCEL -> {} // the events that throw these are not supported
            default -> throw new Undecided(Reason.NOT_INTERPRETED, event.id());
        }
    }

    /** Schedules an external event with its recorded delay after the token's arrival. */
    private void awaitFromOutside(Node event, Token token, Runnable act) {
        Past.Visit stay = answers.recorded(token.node, token.nth)
                .filter(visit -> answers.wasAsked(event.id()))
                .orElseThrow(() -> new Undecided(Reason.NOT_ANSWERED, event.id()));
        for (Past.Visit came : past.at(event.id())) {
            if (came.begin.leaf() > stay.begin.leaf() && came.begin.leaf() <= stay.lastLeaf()) {
                Duration after = Duration.between(stay.begin.at(), came.begin.at());
                agenda.at(agenda.now().plus(after), came.begin.leaf(), token, act);
            }
        }
        if (token.node.is(Kind.EVENT_GATEWAY)) {
            outwait(token, stay, event);
        }
    }

    /** Re-evaluates the conditions affected by changed variables. */
    void heed() {
        if (changed.isEmpty()) {
            return;
        }
        watches.removeIf(watch -> watch.of().isGone());
        List<Watch> concerned = watches.stream()
                .filter(watch -> {
                    String watched = plan.detail(watch.event()).watched();
                    return watched.isEmpty() || changed.contains(watched);
                })
                .toList();
        changed.clear();
        concerned.forEach(this::look);
    }

    private void look(Watch watch) {
        Node event = watch.event();
        if (!watch.of().isGone()
                && computer.holds(event.event().condition().orElseThrow(), watch.of().variables, event.id())) {
            watch.act().run();
        }
    }
}

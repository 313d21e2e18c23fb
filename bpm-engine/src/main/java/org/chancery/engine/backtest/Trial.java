package org.chancery.engine.backtest;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Backtests.Reason;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.Counting;
import org.chancery.engine.Limits;
import org.chancery.engine.backtest.Effect.Assigned;
import org.chancery.engine.conformance.Feel;
import org.chancery.engine.conformance.Node;
import org.chancery.engine.conformance.Node.Flow;
import org.chancery.engine.conformance.Node.Kind;
import org.chancery.engine.conformance.Node.Trigger;

/** Simulates a past case under a plan. Follows BPMN 2.0 chapter 13, or the engine where the two differ. */
final class Trial {

    /** @param now the time up to which an open case is simulated */
    record Setting(Feel feel, Optional<Counting> counting, Habits habits, Instant now) {}

    /** Maximum number of tokens per scope. It stops unbounded forking early. */
    private static final int MOST_TOKENS = 500;

    private final Plan plan;
    private final Past past;
    private final Instant horizon;
    private final Course course;
    private final Answers answers;
    private final Computer computer;
    private final Agenda agenda;
    private final Waiting waiting;
    private final Token root;
    private final Map<String, Integer> visited = new HashMap<>();

    private Trial(Setting setting, Past past, Plan own, Plan plan) {
        this.plan = plan;
        this.past = past;
        horizon = setting.now();
        course = new Course(plan, new Clocks(setting.counting()));
        answers = new Answers(past, own, course, setting.habits());
        computer = new Computer(setting.feel(), plan);
        agenda = new Agenda(past.whole.begin.at());
        waiting = new Waiting(plan, past, horizon, answers, computer, agenda);
        root = new Token(plan.model().process(), new Variables(name -> course.readWithheld = true));
    }

    /** @param own the version under which the case was recorded */
    static Course of(Setting setting, Past past, Plan own, Plan plan) {
        Trial trial = new Trial(setting, past, own, plan);
        try {
            trial.play();
        } catch (Undecided stopped) {
            trial.course.doubt = Optional.of(stopped.doubt);
        }
        return trial.course;
    }

    private void play() {
        answers.requireSameListeners(root.node.id());
        answers.application(open(root)).forEach(effect -> apply(effect, root));
        past.clockActs.forEach(act -> agenda.at(act.at(), act.leaf(), root, () -> follow(course.clocks.apply(act))));
        Optional<Instant> until = past.hasEnded() ? Optional.empty() : Optional.of(horizon);
        while (!root.isGone() && (agenda.stepAtOnce() || joinInclusive(root) || agenda.advance(until))) {
            waiting.heed();
        }
        if (!root.isGone() && past.hasEnded()) {
            throw new Undecided(Reason.STUCK, root.within.getFirst().node.id());
        }
    }

    /**
     * Starts a process or subprocess.
     *
     * @return its start event
     */
    private Node open(Token scope) {
        List<Node> starts = plan.within(scope.node).stream()
                .filter(node -> node.is(Kind.START) && node.triggeredBy(Trigger.NONE))
                .toList();
        for (Node node : plan.within(scope.node)) {
            if (node.is(Kind.EVENT_SUBPROCESS)) {
                throw new Undecided(Reason.NOT_INTERPRETED, node.id());
            }
        }
        if (starts.size() != 1) {
            throw new Undecided(Reason.NOT_INTERPRETED, scope.node.id());
        }
        send(starts.getFirst(), scope);
        return starts.getFirst();
    }

    private void send(Node to, Token scope) {
        computer.spend(1 + scope.within.size(), to.id());
        if (scope.within.size() > MOST_TOKENS) {
            throw new Undecided(Reason.STUCK, to.id());
        }
        Token token = new Token(to, scope);
        agenda.first(token, () -> arrive(token));
    }

    private void arrive(Token token) {
        Node node = token.node;
        if (node.is(Kind.CALL, Kind.OTHER) || node.repetition().isPresent()) {
            throw new Undecided(Reason.NOT_INTERPRETED, node.id());
        }
        token.nth = visited.merge(node.id(), 1, Integer::sum) - 1;
        plan.detail(node)
                .inputs()
                .forEach((name, expression) -> token.variables.setHere(
                        new Assigned(name, computer.value(expression, token.variables, node.id()), false)));
        for (Node boundary : plan.boundaries(node)) {
            waiting.await(
                    boundary,
                    token,
                    () -> happen(boundary, token, boundary.event().interrupting()));
        }
        if (!token.isGone()) {
            work(token);
        }
    }

    private void work(Token token) {
        Node node = token.node;
        switch (node.kind()) {
            case SUBPROCESS -> open(token);
            case PARALLEL -> joinParallel(token);
            case INCLUSIVE -> {
                token.joining = node.isJoin();
                if (!token.joining) {
                    complete(token);
                }
            }
            case EVENT_GATEWAY -> {
                for (Flow flow : node.out()) {
                    Node event = plan.node(flow.target());
                    waiting.await(event, token, () -> happen(event, token, true));
                }
            }
            case CATCH -> {
                switch (node.event().trigger()) {
                    case TIMER, CONDITION -> waiting.await(node, token, () -> complete(token));
                    case LINK -> complete(token);
                    default -> waiting.ask(token, () -> complete(token));
                }
            }
            case THROW, END -> tell(token);
            default -> perform(token);
        }
    }

    private void perform(Token token) {
        Detail detail = plan.detail(token.node);
        if (detail.programmed() || detail.external()) {
            var visible = token.variables.visible();
            computer.spend(visible.size(), token.node.id());
            course.handed
                    .computeIfAbsent(token.node.id(), id -> new ArrayList<>())
                    .add(visible);
        }
        if (detail.asks()) {
            waiting.ask(token, () -> complete(token));
        } else {
            complete(token);
        }
    }

    private void tell(Token token) {
        Token scope = token.scope.orElseThrow();
        switch (token.node.event().trigger()) {
            case NONE, MESSAGE -> perform(token);
            case TERMINATE -> {
                scope.within.stream().filter(other -> other != token).toList().forEach(Token::remove);
                complete(token);
            }
            case LINK -> {
                token.remove();
                send(
                        plan.model().links(token.node, Kind.CATCH).stream()
                                .findFirst()
                                .orElseThrow(() -> new Undecided(Reason.STUCK, token.node.id())),
                        scope);
            }
            default -> throw new Undecided(Reason.NOT_INTERPRETED, token.node.id());
        }
    }

    private void happen(Node event, Token host, boolean interrupts) {
        Token token = new Token(event, host.scope.orElseThrow());
        token.nth = visited.merge(event.id(), 1, Integer::sum) - 1;
        if (interrupts) {
            host.remove();
        }
        agenda.first(token, () -> complete(token));
    }

    /** Joins like the engine, which counts tokens regardless of their incoming flows. */
    private void joinParallel(Token token) {
        token.joining = true;
        if (waitingWith(token).size() >= token.node.in().size()) {
            merge(token);
        }
    }

    /** @return whether a join fired because no other token can still reach it */
    private boolean joinInclusive(Token scope) {
        for (Token token : scope.within) {
            boolean ready = token.joining
                    && token.node.is(Kind.INCLUSIVE)
                    && scope.within.stream()
                            .noneMatch(other -> other.node != token.node && plan.leads(other.node, token.node));
            if (ready) {
                merge(token);
                return true;
            }
            if (joinInclusive(token)) {
                return true;
            }
        }
        return false;
    }

    private static List<Token> waitingWith(Token token) {
        return token.scope.orElseThrow().within.stream()
                .filter(other -> other.joining && other.node == token.node)
                .toList();
    }

    private void merge(Token token) {
        waitingWith(token).stream().filter(other -> other != token).forEach(Token::remove);
        complete(token);
    }

    private void complete(Token token) {
        Node node = token.node;
        Token scope = token.scope.orElseThrow();
        answers.at(node, token.nth, agenda.now()).forEach(effect -> apply(effect, token));
        if (node.is(Kind.RULE) && !plan.detail(node).asks()) {
            decide(token);
        }
        plan.detail(node)
                .outputs()
                .forEach((name, expression) -> apply(
                        new Assigned(name, computer.value(expression, token.variables, node.id()), false), scope));
        if (Course.counts(node)) {
            course.steps.merge(node.id(), 1, Integer::sum);
        }
        List<Flow> taken = taken(node, scope.variables);
        token.remove();
        for (Flow flow : taken.reversed()) {
            answers.requireSameListeners(flow.id());
            if (Course.chooses(node)) {
                course.branches.merge(flow.id(), 1, Integer::sum);
            }
            send(plan.node(flow.target()), scope);
        }
        if (scope.within.isEmpty()) {
            agenda.first(scope, scope == root ? this::end : () -> complete(scope));
        }
    }

    private void decide(Token token) {
        List<Map<String, Object>> result =
                computer.decide(token.node, token.variables, course.decisions).result();
        token.variables.setHere(new Assigned("decisionResult", result, false));
        String variable = token.node.ruling().result();
        if (!variable.isEmpty()) {
            List<Object> entries = new ArrayList<>();
            result.forEach(row -> entries.addAll(row.values()));
            if (entries.size() > 1) {
                throw new Undecided(Reason.STUCK, token.node.id());
            }
            apply(new Assigned(variable, entries.isEmpty() ? null : entries.getFirst(), false), token);
        }
    }

    private List<Flow> taken(Node node, Variables variables) {
        List<Flow> taken = new ArrayList<>();
        for (Flow flow : node.out()) {
            boolean open = node.is(Kind.PARALLEL)
                    || !flow.id().equals(node.fallback())
                            && flow.condition()
                                    .map(condition -> computer.holds(condition, variables, node.id()))
                                    .orElse(true);
            if (open) {
                taken.add(flow);
                if (node.is(Kind.EXCLUSIVE)) {
                    break;
                }
            }
        }
        if (taken.isEmpty() && !node.out().isEmpty()) {
            taken.add(node.out().stream()
                    .filter(flow -> flow.id().equals(node.fallback()))
                    .findFirst()
                    .orElseThrow(() -> new Undecided(Reason.STUCK, node.id())));
        }
        return taken;
    }

    private void apply(Effect effect, Token at) {
        switch (effect) {
            case Assigned variable -> {
                at.variables.set(variable);
                waiting.changed(variable.name());
            }
            case Effect.Stated said -> course.status = said.status();
            case Effect.ClockStarted limits -> follow(course.clocks.start(limits, agenda.now()));
            case Effect.Dated dates -> course.clocks.begin(dates, agenda.now());
        }
    }

    private void follow(Effect.Dated dates) {
        apply(new Assigned(Limits.PROMISED_DUE, dates.promised(), false), root);
        apply(new Assigned(Limits.STATUTORY_DUE, dates.statutory(), false), root);
        agenda.move(Limits.PROMISED_DUE, dates.promised());
        agenda.move(Limits.STATUTORY_DUE, dates.statutory());
    }

    /** Ends the case. If the model set no outcome, the application counts as granted. */
    private void end() {
        root.remove();
        course.ended = Optional.of(agenda.now());
        if (!new Effect.Stated(course.status).isOutcome()) {
            course.status = Status.GRANTED;
        }
    }
}

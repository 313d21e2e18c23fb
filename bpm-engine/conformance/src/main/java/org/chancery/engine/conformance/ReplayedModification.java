package org.chancery.engine.conformance;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.engine.conformance.StartInstruction.Position;

/** A process instance modification, which cancels activities by id and starts others that have no token. */
final class ReplayedModification implements ManualIntervention {

    private final ReplayScope process;
    private final Set<String> cancelled;
    private final List<StartInstruction> instructions = new ArrayList<>();

    /** The elements before or after which it cancelled a waiting token. */
    private final Set<String> cancelledTokens = new TreeSet<>();

    ReplayedModification(RecordStep step, ReplayScope process) {
        this.process = process;
        this.cancelled = Set.copyOf(elements(step, "cancelled"));
        elements(step, "before")
                .forEach(id -> instructions.add(new StartInstruction(Position.BEFORE, id, process.model)));
        elements(step, "after")
                .forEach(id -> instructions.add(new StartInstruction(Position.AFTER, id, process.model)));
        step.texts("on").forEach(id -> instructions.add(new StartInstruction(Position.ON, id, process.model)));
    }

    /** Creates the move of a task that sends its case back within its scope. */
    ReplayedModification(ReplayScope scope, String task, String target) {
        this.process = scope;
        this.cancelled = Set.of(task);
        instructions.add(new StartInstruction(Position.BEFORE, target, scope.model));
    }

    private static List<String> elements(RecordStep step, String member) {
        return step.texts(member).stream().map(RecordStep::stripBodySuffix).toList();
    }

    Set<String> cancelled() {
        return new TreeSet<>(cancelled);
    }

    /** Returns the elements at which the modification makes the case continue. */
    Set<String> startedElements() {
        Set<String> started = new TreeSet<>();
        for (StartInstruction instruction : instructions) {
            switch (instruction.position) {
                case BEFORE -> started.add(instruction.id);
                case AFTER ->
                    process.model
                            .node(instruction.id)
                            .ifPresent(from -> from.outgoing().forEach(flow -> started.add(flow.target())));
                case ON -> process.model.flow(instruction.id).ifPresent(flow -> started.add(flow.target()));
            }
        }
        return started;
    }

    /** Cancels tokens at asynchronous continuations, for which no transition is recorded. */
    void cancelWaiting(ReplayedCaseState state) {
        state.scopes().stream().filter(this::isOfProcess).forEach(scope -> {
            scope.tokens.forEach(token -> cancelledTokens.add(token.target.id()));
            cancelledTokens.addAll(scope.pendingExits.keySet());
            cancelledTokens.retainAll(cancelled);
            scope.tokens.removeIf(token -> cancelled.contains(token.target.id()));
            scope.pendingExits.keySet().removeAll(cancelled);
        });
    }

    /** Allows one recorded cancellation of such a token, which the engine emits if it was the process's only one. */
    boolean consumeCancelledToken(String element) {
        return cancelledTokens.remove(element);
    }

    private boolean isOfProcess(ReplayScope scope) {
        return scope.model == process.model && scope.isWithin(process);
    }

    /** Cancels the listed activities, everything inside them and any enclosing scope left empty. */
    @Override
    public boolean cancels(ReplayedActivity activity) {
        Optional<ReplayedActivity> at = Optional.of(activity);
        while (at.isPresent()) {
            ReplayedActivity enclosing = at.get();
            if (isOfProcess(enclosing.scope) && cancelled.contains(enclosing.node.id())) {
                return true;
            }
            at = enclosing.scope.owner;
        }
        return isOfProcess(activity.scope)
                && cancelled.stream().anyMatch(id -> process.model.isInside(id, activity.node));
    }

    @Override
    public Optional<StartMode> tryStart(ReplayScope scope, ProcessNode node) {
        if (!isOfProcess(scope)) {
            return Optional.empty();
        }
        boolean hasToken =
                scope.tokens.stream().anyMatch(token -> token.target.id().equals(node.id()));
        for (StartInstruction instruction : instructions) { // instructions are executed in order
            if (instruction.matches(Position.BEFORE, node.id())) {
                instructions.remove(instruction);
                return Optional.of(StartMode.ORDERED);
            }
            if (!hasToken && instruction.consumeEnclosing(node)) {
                return Optional.of(StartMode.AROUND);
            }
        }
        return Optional.empty();
    }

    @Override
    public boolean tryTakeFlow(ReplayScope scope, ProcessNode from, String flow) {
        return isOfProcess(scope)
                && (consumeInstruction(Position.ON, flow) || consumeInstruction(Position.AFTER, from.id()));
    }

    private boolean consumeInstruction(Position position, String id) {
        Optional<StartInstruction> found = instructions.stream()
                .filter(instruction -> instruction.matches(position, id))
                .findFirst();
        found.ifPresent(instructions::remove);
        return found.isPresent();
    }

    /** An element with an asynchronous start appears in a later record, so it is not missing. */
    @Override
    public Set<String> unfulfilledElements(ReplayedCaseState state) {
        instructions.removeIf(
                instruction -> instruction.position == Position.BEFORE && tryAddWaitingToken(instruction.id, state));
        return new TreeSet<>(
                instructions.stream().map(instruction -> instruction.id).toList());
    }

    private boolean tryAddWaitingToken(String id, ReplayedCaseState state) {
        return process.model
                .node(id)
                .filter(ProcessNode::asyncBefore)
                .flatMap(node -> state.scopes().stream()
                        .filter(scope -> isOfProcess(scope) && scope.node.id().equals(node.parent()))
                        .findFirst()
                        .map(scope -> scope.tokens.add(new ReplayScope.Token("", node))))
                .isPresent();
    }
}

package org.chancery.engine.gate;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Merges consecutive transitions to make records smaller. An activity instance that starts and ends within one
 * transaction and one second becomes a single 'passed' transition. Flows taken within a second are attached to the end
 * of their source activity, with the facts that their conditions read.
 *
 * <p>No information is lost, because the model defines each flow's source and target. Longer activities keep separate,
 * timestamped transitions for their start, their end and events in between.
 */
final class Passages {

    private final List<Transition> told = new ArrayList<>();

    private Passages() {}

    static List<Transition> of(List<Transition> transitions) {
        Passages passages = new Passages();
        transitions.forEach(passages::add);
        return passages.told;
    }

    private void add(Transition transition) {
        Optional<Transition> merged = switch (transition.type()) {
            case "completed" -> begun(transition);
            case "taken" -> left(transition);
            default -> Optional.empty();
        };
        if (merged.isEmpty()) {
            told.add(transition);
        }
    }

    /** Merges an end into its start, unless another activity was entered in between. Enclosing scopes keep both. */
    private Optional<Transition> begun(Transition end) {
        for (int i = told.size() - 1; i >= 0; i--) {
            Transition before = told.get(i);
            if (before.type().equals("started") && before.instance().equals(end.instance())) {
                if (end.instance().isPresent() && end.isWithinAMomentOf(before)) {
                    before.passed(end);
                    return Optional.of(before);
                }
                return Optional.empty();
            }
            if (before.type().equals("started") || before.type().equals("passed")) {
                return Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** Merges a taken flow into the end transition of its source activity. */
    private Optional<Transition> left(Transition flow) {
        if (flow.element().isEmpty()) {
            return Optional.empty(); // deployed before flow ids became mandatory
        }
        for (int i = told.size() - 1; i >= 0; i--) {
            Transition source = told.get(i);
            boolean ended = source.type().equals("completed") || source.type().equals("passed");
            if (ended
                    && source.isWithinAMomentOf(flow)
                    && source.root().equals(flow.root())
                    && source.element()
                            .equals(Optional.ofNullable(flow.members().get("from")))) {
                flow(source, flow);
                return Optional.of(source);
            }
        }
        return Optional.empty();
    }

    @SuppressWarnings("unchecked")
    private static void flow(Transition source, Transition flow) {
        List<String> flows = new ArrayList<>((List<String>) source.members().getOrDefault("flows", List.of()));
        flows.add(flow.element().orElseThrow());
        source.with("flows", flows);
        source.with("facts", flow.members().get("facts"));
        source.take(flow);
    }
}

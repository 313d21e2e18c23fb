package org.chancery.engine.gate;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.spi.record.BusinessTransition;

/**
 * Merges consecutive transitions to make records smaller. An activity instance that starts and ends within one
 * transaction and one second becomes a single 'passed' transition. Flows are attached to the end of their source
 * activity, with the facts that their conditions read.
 *
 * <p>No information is lost, because the model defines each flow's source and target. Longer activities keep separate,
 * timestamped transitions for their start, their end and events in between.
 */
final class TransitionCompactor {

    private final List<BusinessTransition> compacted = new ArrayList<>();

    private TransitionCompactor() {}

    static List<BusinessTransition> compact(List<BusinessTransition> transitions) {
        TransitionCompactor compactor = new TransitionCompactor();
        transitions.forEach(compactor::add);
        return compactor.compacted;
    }

    private void add(BusinessTransition transition) {
        Optional<BusinessTransition> merged = switch (transition.type()) {
            case "completed" -> mergeIntoStart(transition);
            case "taken" -> mergeIntoSource(transition);
            default -> Optional.empty();
        };
        if (merged.isEmpty()) {
            compacted.add(transition);
        }
    }

    /** Merges an end into its start, unless another activity was entered in between. Enclosing scopes keep both. */
    private Optional<BusinessTransition> mergeIntoStart(BusinessTransition end) {
        for (int i = compacted.size() - 1; i >= 0; i--) {
            BusinessTransition before = compacted.get(i);
            if (before.type().equals("started") && before.instance().equals(end.instance())) {
                if (end.instance().isPresent() && end.isSimultaneousWith(before)) {
                    before.markPassed(end);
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

    /**
     * Merges a taken flow into the end transition of its source activity, however much later it is taken. Operaton
     * takes a fork's next flow only once the previous branch waits, and a witness needs all of them together.
     */
    private Optional<BusinessTransition> mergeIntoSource(BusinessTransition flow) {
        if (flow.element().isEmpty()) {
            return Optional.empty(); // deployed before flow ids became mandatory
        }
        for (int i = compacted.size() - 1; i >= 0; i--) {
            BusinessTransition source = compacted.get(i);
            boolean ended = source.type().equals("completed") || source.type().equals("passed");
            if (ended
                    && source.root().equals(flow.root())
                    && source.scope().equals(flow.scope())
                    && !(source.members().get("flows") instanceof List<?> flows
                            && flows.contains(flow.element().get()))
                    && source.element()
                            .equals(Optional.ofNullable(flow.members().get("from")))) {
                addFlow(source, flow);
                return Optional.of(source);
            }
        }
        return Optional.empty();
    }

    @SuppressWarnings("unchecked")
    private static void addFlow(BusinessTransition source, BusinessTransition flow) {
        List<String> flows = new ArrayList<>((List<String>) source.members().getOrDefault("flows", List.of()));
        flows.add(flow.element().orElseThrow());
        source.with("flows", flows);
        source.with("facts", flow.members().get("facts"));
        source.mergeCommitments(flow);
    }
}

package org.chancery.engine.modeldiff;

import static org.chancery.engine.modeldiff.ModelChangeReporter.BREAKS;
import static org.chancery.engine.modeldiff.ModelChangeReporter.COSMETIC;
import static org.chancery.engine.modeldiff.ModelChangeReporter.OUTCOMES;
import static org.chancery.engine.modeldiff.ModelChangeReporter.cosmeticIf;

import java.util.List;
import java.util.Set;
import org.chancery.engine.api.workbench.ModelDiffService.Severity;
import org.chancery.engine.modeldiff.ModelChangeReporter.ChangeBuilder;
import org.chancery.engine.modeldiff.ModelDisplayNames.Name;

/**
 * Compares two BPMN files. A change breaks running cases if those waiting at the element could not be migrated without
 * a manual mapping, or would be stuck.
 */
final class BpmnDiff {

    private final BpmnDiffModel before;
    private final BpmnDiffModel after;
    private final ModelChangeReporter reporter;
    private final RevisionMatcher<ModelPart> pairs;
    private final StepMoveDetector routes;

    BpmnDiff(BpmnDiffModel before, BpmnDiffModel after, ModelChangeReporter reporter) {
        this.before = before;
        this.after = after;
        this.reporter = reporter;
        pairs = new RevisionMatcher<>(before.elements, after.elements)
                .matchBy(part -> part.parent == null ? "the file" : "")
                .matchBy(part -> part.id)
                .matchBy(part -> part.has("@name") ? List.of(part.kind, part.get("@name")) : "")
                .matchBy(part -> part.id.isEmpty() ? List.of(part.kind, part.properties()) : "")
                .matchBy(part -> part.kind.equals("process") ? part.kind : "");
        routes = new StepMoveDetector(before, after, pairs);
    }

    void report() {
        pairs.removed().forEach(this::reportRemoved);
        pairs.added().forEach(this::reportAdded);
        pairs.forEachPair(this::compareElement);
        Set<ModelPart> moved = pairs.moved(BpmnDiff::orderingGroup);
        after.elements.stream()
                .filter(moved::contains)
                .forEach(newPart -> changeFor(newPart).report("tried-in-turn", OUTCOMES));
        Set<String> unchangedIds = new SequenceFlowDiff(routes, reporter).report();
        pairs.forEachPair((oldPart, newPart) -> unchangedIds.add(oldPart.id.equals(newPart.id) ? newPart.id : ""));
        before.layout.compare(after.layout, unchangedIds, reporter);
    }

    /** Groups the elements that could catch the same event, which the engine evaluates in file order. */
    private static Object orderingGroup(ModelPart element) {
        boolean starts = element.kind.equals("startEvent") || element.has("@triggeredByEvent");
        return starts ? element.parent : element.get("@attachedToRef");
    }

    private void reportRemoved(ModelPart oldPart) {
        Severity severity = before.isWaitState(oldPart) ? BREAKS : cosmeticIf(before.isDecorative(oldPart));
        if (routes.bypassed.contains(oldPart)) {
            withNeighbours(changeFor(oldPart), "from", "to", before, oldPart).report("taken-out", severity);
        } else {
            changeFor(oldPart).report("removed", severity);
        }
    }

    private void reportAdded(ModelPart newPart) {
        boolean decorative = after.isDecorative(newPart);
        ChangeBuilder element =
                decorative ? changeFor(newPart) : changeFor(newPart).withProperties(newPart.properties());
        if (routes.bypassed.contains(newPart)) {
            withNeighbours(element, "from", "to", after, newPart).report("put-in", OUTCOMES);
        } else {
            element.report("added", cosmeticIf(decorative));
        }
    }

    private void compareElement(ModelPart oldPart, ModelPart newPart) {
        ChangeBuilder element = changeFor(newPart).withPreviousId(oldPart.id);
        boolean decorative = before.isDecorative(oldPart) && after.isDecorative(newPart);
        Severity structuralSeverity = before.isWaitState(oldPart) ? BREAKS : cosmeticIf(decorative);
        if (!oldPart.id.equals(newPart.id)) {
            element.withValues(oldPart.id, newPart.id).report("id", structuralSeverity);
        }
        if (!oldPart.kind.equals(newPart.kind)) {
            element.with("wasKind", oldPart.kind).report("retyped", structuralSeverity);
        }
        if (newPart.parent != null && pairs.later(oldPart.parent) != newPart.parent) {
            element.with("was", name(oldPart.parent))
                    .with("is", name(newPart.parent))
                    .report("other-scope", structuralSeverity);
        }
        if (routes.bypassed.contains(newPart)) {
            withNeighbours(withNeighbours(element, "from", "to", after, newPart), "wasFrom", "wasTo", before, oldPart)
                    .report("moved", OUTCOMES);
        }
        compareLane(element, before.lane(oldPart), after.lane(newPart));
        compareJoinBranches(element, oldPart, newPart);
        for (ModelProperty.Difference difference : oldPart.differencesTo(newPart)) {
            if (newPart.parent != null && isRenaming(difference)) {
                element.withValues(difference.before(), difference.after()).report("renamed", COSMETIC);
            } else if (structuralSeverity == BREAKS && blocksMigration(oldPart, newPart, difference)) {
                element.report(difference, BREAKS);
            } else {
                element.report(difference, cosmeticIf(decorative || difference.isCosmetic()));
            }
        }
    }

    private static boolean isRenaming(ModelProperty.Difference difference) {
        return difference.either().name().equals("name") && difference.isCosmetic() && !difference.isAddedOrRemoved();
    }

    /** Returns whether the difference prevents migrating the cases that wait at the element. */
    private boolean blocksMigration(ModelPart oldPart, ModelPart newPart, ModelProperty.Difference difference) {
        return switch (difference.either().name()) {
            case "camunda:candidateGroups", "triggeredByEvent", "isExecutable" -> true;
            case "multiInstanceLoopCharacteristics" ->
                difference.isAddedOrRemoved()
                        || isSequential(difference.before()) != isSequential(difference.after())
                        || !after.isWaitState(newPart);
            case "camunda:type", "messageEventDefinition" ->
                BpmnDiffModel.isExternal(oldPart) != BpmnDiffModel.isExternal(newPart);
            case "camunda:async", "camunda:asyncBefore", "camunda:asyncAfter" -> difference.after() == null;
            case "conditionalEventDefinition" -> difference.isAddedOrRemoved();
            default -> false;
        };
    }

    private static boolean isSequential(ModelProperty loop) {
        return loop.display().contains("isSequential");
    }

    /** Compares a join's incoming flows. Fewer block the migration; with more, a case past the fork waits forever. */
    private void compareJoinBranches(ChangeBuilder element, ModelPart oldPart, ModelPart newPart) {
        int earlier = before.incoming(oldPart).size();
        int later = after.incoming(newPart).size();
        if (later < earlier && before.isJoin(oldPart)
                || later > earlier && after.isJoin(newPart) && newPart.kind.equals("parallelGateway")) {
            element.with("was", earlier).with("is", later).report("branches", BREAKS);
        }
    }

    private void compareLane(ChangeBuilder element, ModelPart oldPart, ModelPart newPart) {
        if (newPart == null && oldPart != null) {
            element.with("was", name(oldPart)).report("no-lane", COSMETIC);
        } else if (newPart != null && (oldPart == null || pairs.later(oldPart) != newPart)) {
            element.with("is", name(newPart)).report("other-lane", COSMETIC);
        }
    }

    private ChangeBuilder withNeighbours(
            ChangeBuilder element, String from, String to, BpmnDiffModel process, ModelPart step) {
        List<Name> sources = process.incoming(step).stream()
                .map(flow -> name(flow.source()))
                .distinct()
                .toList();
        return element.with(from, Name.join(sources))
                .with(to, name(process.outgoing(step).getFirst().target()));
    }

    private ChangeBuilder changeFor(ModelPart element) {
        return element.parent == null
                ? reporter.forFile()
                : reporter.forElement(element.id, element.kind).with("name", name(element));
    }

    private Name name(ModelPart element) {
        return reporter.names().of(element);
    }
}

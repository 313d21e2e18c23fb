package org.chancery.engine.comparison;

import static org.chancery.engine.comparison.Telling.BREAKS;
import static org.chancery.engine.comparison.Telling.COSMETIC;
import static org.chancery.engine.comparison.Telling.OUTCOMES;
import static org.chancery.engine.comparison.Telling.cosmeticIf;

import java.util.List;
import java.util.Set;
import org.chancery.engine.Comparisons.Severity;
import org.chancery.engine.comparison.Names.Name;
import org.chancery.engine.comparison.Telling.About;

/**
 * Compares two BPMN files. A change breaks running cases if those waiting at the element could not be migrated without
 * a manual mapping, or would be stuck.
 */
final class ProcessChanges {

    private final ProcessParts before;
    private final ProcessParts after;
    private final Telling telling;
    private final Pairs<Part> pairs;
    private final Routes routes;

    ProcessChanges(ProcessParts before, ProcessParts after, Telling telling) {
        this.before = before;
        this.after = after;
        this.telling = telling;
        pairs = new Pairs<>(before.elements, after.elements)
                .by(part -> part.parent == null ? "the file" : "")
                .by(part -> part.id)
                .by(part -> part.has("@name") ? List.of(part.kind, part.get("@name")) : "")
                .by(part -> part.id.isEmpty() ? List.of(part.kind, part.facts()) : "")
                .by(part -> part.kind.equals("process") ? part.kind : "");
        routes = new Routes(before, after, pairs);
    }

    void tell() {
        pairs.removed().forEach(this::removed);
        pairs.added().forEach(this::added);
        pairs.each(this::kept);
        Set<Part> moved = pairs.moved(ProcessChanges::rivals);
        after.elements.stream().filter(moved::contains).forEach(is -> about(is).tell("tried-in-turn", OUTCOMES));
        Set<String> alike = new FlowChanges(routes, telling).tell();
        pairs.each((was, is) -> alike.add(was.id.equals(is.id) ? is.id : ""));
        before.drawing.compare(after.drawing, alike, telling);
    }

    /** Groups the elements that could catch the same event, which the engine evaluates in file order. */
    private static Object rivals(Part element) {
        boolean starts = element.kind.equals("startEvent") || element.has("@triggeredByEvent");
        return starts ? element.parent : element.get("@attachedToRef");
    }

    private void removed(Part was) {
        Severity severity = before.waitsAt(was) ? BREAKS : cosmeticIf(before.onlyDraws(was));
        if (routes.lifted.contains(was)) {
            between(about(was), "from", "to", before, was).tell("taken-out", severity);
        } else {
            about(was).tell("removed", severity);
        }
    }

    private void added(Part is) {
        boolean drawn = after.onlyDraws(is);
        About element = drawn ? about(is) : about(is).withParticulars(is.facts());
        if (routes.lifted.contains(is)) {
            between(element, "from", "to", after, is).tell("put-in", OUTCOMES);
        } else {
            element.tell("added", cosmeticIf(drawn));
        }
    }

    private void kept(Part was, Part is) {
        About element = about(is).formerly(was.id);
        boolean drawn = before.onlyDraws(was) && after.onlyDraws(is);
        Severity lost = before.waitsAt(was) ? BREAKS : cosmeticIf(drawn);
        if (!was.id.equals(is.id)) {
            element.withValues(was.id, is.id).tell("id", lost);
        }
        if (!was.kind.equals(is.kind)) {
            element.with("wasKind", was.kind).tell("retyped", lost);
        }
        if (is.parent != null && pairs.later(was.parent) != is.parent) {
            element.with("was", name(was.parent)).with("is", name(is.parent)).tell("other-scope", lost);
        }
        if (routes.lifted.contains(is)) {
            between(between(element, "from", "to", after, is), "wasFrom", "wasTo", before, was)
                    .tell("moved", OUTCOMES);
        }
        lane(element, before.lane(was), after.lane(is));
        branches(element, was, is);
        for (Fact.Difference difference : was.differencesTo(is)) {
            if (is.parent != null && isRenaming(difference)) {
                element.withValues(difference.was(), difference.is()).tell("renamed", COSMETIC);
            } else if (lost == BREAKS && strands(was, is, difference)) {
                element.tell(difference, BREAKS);
            } else {
                element.tell(difference, cosmeticIf(drawn || difference.cosmetic()));
            }
        }
    }

    private static boolean isRenaming(Fact.Difference difference) {
        return difference.either().term().equals("name") && difference.cosmetic() && !difference.cameOrWent();
    }

    /** Returns whether the difference prevents migrating the cases that wait at the element. */
    private boolean strands(Part was, Part is, Fact.Difference difference) {
        return switch (difference.either().term()) {
            case "camunda:candidateGroups", "triggeredByEvent", "isExecutable" -> true;
            case "multiInstanceLoopCharacteristics" ->
                difference.cameOrWent()
                        || isSequential(difference.was()) != isSequential(difference.is())
                        || !after.waitsAt(is);
            case "camunda:type", "messageEventDefinition" ->
                ProcessParts.isExternal(was) != ProcessParts.isExternal(is);
            case "camunda:async", "camunda:asyncBefore", "camunda:asyncAfter" -> difference.is() == null;
            case "conditionalEventDefinition" -> difference.cameOrWent();
            default -> false;
        };
    }

    private static boolean isSequential(Fact loop) {
        return loop.shown().contains("isSequential");
    }

    /** Compares a join's incoming flows. Fewer block the migration; with more, a case past the fork waits forever. */
    private void branches(About element, Part was, Part is) {
        int earlier = before.into(was).size();
        int later = after.into(is).size();
        if (later < earlier && before.joins(was)
                || later > earlier && after.joins(is) && is.kind.equals("parallelGateway")) {
            element.with("was", earlier).with("is", later).tell("branches", BREAKS);
        }
    }

    private void lane(About element, Part was, Part is) {
        if (is == null && was != null) {
            element.with("was", name(was)).tell("no-lane", COSMETIC);
        } else if (is != null && (was == null || pairs.later(was) != is)) {
            element.with("is", name(is)).tell("other-lane", COSMETIC);
        }
    }

    private About between(About element, String from, String to, ProcessParts process, Part step) {
        List<Name> sources = process.into(step).stream()
                .map(flow -> name(flow.source()))
                .distinct()
                .toList();
        return element.with(from, Name.all(sources))
                .with(to, name(process.outOf(step).getFirst().target()));
    }

    private About about(Part element) {
        return element.parent == null
                ? telling.ofFile()
                : telling.about(element.id, element.kind).with("name", name(element));
    }

    private Name name(Part element) {
        return telling.names().of(element);
    }
}

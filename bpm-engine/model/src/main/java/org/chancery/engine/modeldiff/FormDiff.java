package org.chancery.engine.modeldiff;

import static org.chancery.engine.modeldiff.ModelChangeReporter.COSMETIC;
import static org.chancery.engine.modeldiff.ModelChangeReporter.cosmeticIf;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.modeldiff.ModelChangeReporter.ChangeBuilder;
import org.chancery.engine.modeldiff.ModelDisplayNames.Name;

/**
 * Compares two forms. Open tasks switch to the new form on migration, so no change breaks running cases.
 *
 * @param form the form's display name
 */
record FormDiff(FormDiffModel before, FormDiffModel after, Name form, ModelChangeReporter reporter) {

    private static final Set<String> DECORATIVE_TYPES = Set.of("group", "spacer", "separator");

    void report() {
        RevisionMatcher<ModelPart> pairs = new RevisionMatcher<>(before.parts, after.parts)
                .matchBy(part -> part.parent == null ? "the form" : "")
                .matchBy(part -> part.id.isEmpty() ? "" : List.of(part.kind, enclosingListKey(part), part.id))
                .matchBy(
                        previous -> before.componentIds.getOrDefault(previous, ""),
                        current -> after.componentIds.getOrDefault(current, ""))
                .matchBy(part -> part.kind.equals("field")
                        ? part.id
                        : List.of(part.get("type"), part.get("label"), part.get("text")));
        pairs.removed().forEach(previous -> changeFor(previous).report("removed", cosmeticIf(isDecorative(previous))));
        pairs.added()
                .forEach(current -> changeFor(current)
                        .withProperties(current.properties())
                        .report("added", cosmeticIf(isDecorative(current))));
        Set<ModelPart> moved = pairs.moved(current -> hasSameParent(pairs, current) ? current.parent : "");
        boolean rearranged =
                !moved.isEmpty() || !pairs.added().isEmpty() || !pairs.removed().isEmpty();
        pairs.forEachPair((previous, current) -> {
            ChangeBuilder field = changeFor(current).withPreviousId(previous.id);
            if (current.parent != null && !hasSameParent(pairs, current)) {
                field.with("was", name(previous.parent))
                        .with("is", name(current.parent))
                        .report(
                                "other-scope",
                                cosmeticIf(isLayoutContainer(previous.parent) && isLayoutContainer(current.parent)));
            } else if (moved.contains(current)) {
                field.report("field-moved", COSMETIC);
            }
            if (!previous.id.equals(current.id) && !previous.id.isEmpty() && !current.kind.equals("field")) {
                field.withValues(previous.id, current.id)
                        .report("id", cosmeticIf(isDecorative(current))); // its texts are keyed by the id
            }
            compareOptionOrder(field, previous.remove("/options"), current.remove("/options"));
            previous.differencesTo(current).stream()
                    .filter(difference ->
                            !(rearranged && difference.either().name().equals("beside")))
                    .forEach(field::report);
        });
    }

    private static void compareOptionOrder(
            ChangeBuilder field, List<ModelProperty> earlier, List<ModelProperty> later) {
        Set<ModelProperty> common = new HashSet<>(earlier);
        common.retainAll(new HashSet<>(later));
        String previous = earlier.stream()
                .filter(common::contains)
                .map(ModelProperty::display)
                .collect(Collectors.joining(", "));
        String current = later.stream()
                .filter(common::contains)
                .map(ModelProperty::display)
                .collect(Collectors.joining(", "));
        if (!previous.equals(current)) {
            field.report(new ModelProperty.Difference(
                    ModelProperty.of("options", previous, true), ModelProperty.of("options", current, true)));
        }
    }

    private static boolean hasSameParent(RevisionMatcher<ModelPart> pairs, ModelPart current) {
        return current.parent != null && pairs.later(pairs.earlier(current).parent) == current.parent;
    }

    /** Returns the key of the list that contains the field; empty for a top-level field. */
    private static String enclosingListKey(ModelPart part) {
        ModelPart container = part.parent;
        return container == null ? "" : container.kind.equals("field") ? container.id : enclosingListKey(container);
    }

    /** Returns whether being inside this container is equivalent to being at the top level. */
    private static boolean isLayoutContainer(ModelPart container) {
        return container.parent == null || isDecorative(container) && isLayoutContainer(container.parent);
    }

    private static boolean isDecorative(ModelPart part) {
        return DECORATIVE_TYPES.contains(part.get("type")) && part.isCosmetic("type");
    }

    private ChangeBuilder changeFor(ModelPart part) {
        return reporter.forElement(part.id, part.kind).with("form", form).with("name", name(part));
    }

    private Name name(ModelPart part) {
        if (part.parent == null) {
            return form;
        }
        return part.has("text")
                ? reporter.names().of("text." + part.id, part.get("text"), part.id)
                : reporter.names().of("field." + part.id, part.get("label"), part.id);
    }
}

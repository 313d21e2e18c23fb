package org.chancery.engine.modeldiff;

import static org.chancery.engine.modeldiff.ModelChangeReporter.OUTCOMES;
import static org.chancery.engine.modeldiff.ModelChangeReporter.cosmeticIf;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.modeldiff.ModelChangeReporter.ChangeBuilder;

/** Compares two DMN files. Cases never wait in a decision, so no change breaks running cases. */
record DmnDiff(XmlDiffModel before, XmlDiffModel after, ModelChangeReporter reporter) {

    private static final Set<String> TABLE_PARTS = Set.of("input", "output", "rule");

    void report() {
        Map<ModelPart, List<ModelPart>> earlier = tables(before);
        Map<ModelPart, List<ModelPart>> later = tables(after);
        RevisionMatcher<ModelPart> pairs = new RevisionMatcher<>(elements(before), elements(after))
                .matchBy(part -> part.parent == null ? "the file" : "")
                .matchBy(
                        part -> part.id.isEmpty() ? List.of(part.kind, part.properties()) : List.of(part.kind, part.id))
                .matchBy(part -> part.has("@name") ? List.of(part.kind, part.get("@name")) : "");
        pairs.removed().forEach(oldPart -> changeFor(oldPart).report("removed", cosmeticIf(isAnnotation(oldPart))));
        for (ModelPart newPart : pairs.added()) {
            changeFor(newPart).withProperties(newPart.properties()).report("added", cosmeticIf(isAnnotation(newPart)));
            new DecisionTableDiff(
                            new DecisionTableDiff.Table(newPart, List.of()),
                            new DecisionTableDiff.Table(newPart, later.getOrDefault(newPart, List.of())),
                            reporter)
                    .report();
        }
        Set<String> unchangedIds = new HashSet<>();
        pairs.forEachPair((oldPart, newPart) -> {
            ChangeBuilder element = changeFor(newPart).withPreviousId(oldPart.id);
            if (oldPart.id.equals(newPart.id)) {
                unchangedIds.add(newPart.id);
            } else {
                element.withValues(oldPart.id, newPart.id).report("id", OUTCOMES);
            }
            if (newPart.parent != null && pairs.later(oldPart.parent) != newPart.parent) {
                element.with("was", oldPart.parent.id)
                        .with("is", newPart.parent.id)
                        .report("other-scope", OUTCOMES);
            }
            compareRequirements(element, oldPart, newPart);
            oldPart.differencesTo(newPart).forEach(element::report);
            new DecisionTableDiff(
                            new DecisionTableDiff.Table(oldPart, earlier.getOrDefault(oldPart, List.of())),
                            new DecisionTableDiff.Table(newPart, later.getOrDefault(newPart, List.of())),
                            reporter)
                    .report();
        });
        before.layout.compare(after.layout, unchangedIds, reporter);
    }

    private void compareRequirements(ChangeBuilder element, ModelPart oldPart, ModelPart newPart) {
        List<ModelProperty> earlier = oldPart.remove("informationRequirement");
        List<ModelProperty> later = newPart.remove("informationRequirement");
        Set<ModelProperty> common = new HashSet<>(earlier);
        common.retainAll(new HashSet<>(later));
        earlier.stream()
                .filter(requirement -> !common.contains(requirement))
                .forEach(requirement ->
                        element.with("was", requiredName(requirement, before)).report("needs-no-more", OUTCOMES));
        later.stream()
                .filter(requirement -> !common.contains(requirement))
                .forEach(requirement ->
                        element.with("is", requiredName(requirement, after)).report("needs", OUTCOMES));
        // order matters: if two produce the same name, the later one wins
        if (!earlier.stream()
                .filter(common::contains)
                .toList()
                .equals(later.stream().filter(common::contains).toList())) {
            element.report("needs-in-turn", OUTCOMES);
        }
    }

    private ModelDisplayNames.Name requiredName(ModelProperty requirement, XmlDiffModel file) {
        String id = requirement.display().substring(requirement.display().indexOf('#') + 1);
        return reporter.names().of("decision." + id, file.nameOf(id), id);
    }

    private static boolean isAnnotation(ModelPart element) {
        return element.kind.equals("association") || element.kind.equals("textAnnotation") && element.isCosmetic();
    }

    private static boolean isTablePart(ModelPart part) {
        return TABLE_PARTS.contains(part.kind) && part.parent != null && part.parent.has("table");
    }

    private static List<ModelPart> elements(XmlDiffModel file) {
        return file.parts.stream().filter(part -> !isTablePart(part)).toList();
    }

    private static Map<ModelPart, List<ModelPart>> tables(XmlDiffModel file) {
        return file.parts.stream().filter(DmnDiff::isTablePart).collect(Collectors.groupingBy(part -> part.parent));
    }

    private ChangeBuilder changeFor(ModelPart element) {
        return element.parent == null
                ? reporter.forFile()
                : reporter.forElement(element.id, element.kind)
                        .with("name", reporter.names().of("decision." + element.id, element.get("@name"), element.id));
    }
}

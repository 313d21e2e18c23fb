package org.chancery.engine.comparison;

import static org.chancery.engine.comparison.Telling.OUTCOMES;
import static org.chancery.engine.comparison.Telling.cosmeticIf;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.comparison.Telling.About;

/** Compares two DMN files. Cases never wait in a decision, so no change breaks running cases. */
record DecisionChanges(XmlParts before, XmlParts after, Telling telling) {

    private static final Set<String> OF_TABLES = Set.of("input", "output", "rule");

    void tell() {
        Map<Part, List<Part>> earlier = tables(before);
        Map<Part, List<Part>> later = tables(after);
        Pairs<Part> pairs = new Pairs<>(elements(before), elements(after))
                .by(part -> part.parent == null ? "the file" : "")
                .by(part -> part.id.isEmpty() ? List.of(part.kind, part.facts()) : List.of(part.kind, part.id))
                .by(part -> part.has("@name") ? List.of(part.kind, part.get("@name")) : "");
        pairs.removed().forEach(was -> about(was).tell("removed", cosmeticIf(isANote(was))));
        for (Part is : pairs.added()) {
            about(is).withParticulars(is.facts()).tell("added", cosmeticIf(isANote(is)));
            new TableChanges(
                            new TableChanges.Table(is, List.of()),
                            new TableChanges.Table(is, later.getOrDefault(is, List.of())),
                            telling)
                    .tell();
        }
        Set<String> alike = new HashSet<>();
        pairs.each((was, is) -> {
            About element = about(is).formerly(was.id);
            if (was.id.equals(is.id)) {
                alike.add(is.id);
            } else {
                element.withValues(was.id, is.id).tell("id", OUTCOMES);
            }
            if (is.parent != null && pairs.later(was.parent) != is.parent) {
                element.with("was", was.parent.id).with("is", is.parent.id).tell("other-scope", OUTCOMES);
            }
            requirements(element, was, is);
            was.differencesTo(is).forEach(element::tell);
            new TableChanges(
                            new TableChanges.Table(was, earlier.getOrDefault(was, List.of())),
                            new TableChanges.Table(is, later.getOrDefault(is, List.of())),
                            telling)
                    .tell();
        });
        before.drawing.compare(after.drawing, alike, telling);
    }

    private void requirements(About element, Part was, Part is) {
        List<Fact> earlier = was.take("informationRequirement");
        List<Fact> later = is.take("informationRequirement");
        Set<Fact> kept = new HashSet<>(earlier);
        kept.retainAll(new HashSet<>(later));
        earlier.stream()
                .filter(one -> !kept.contains(one))
                .forEach(one -> element.with("was", required(one, before)).tell("needs-no-more", OUTCOMES));
        later.stream()
                .filter(one -> !kept.contains(one))
                .forEach(one -> element.with("is", required(one, after)).tell("needs", OUTCOMES));
        // order matters: if two produce the same name, the later one wins
        if (!earlier.stream()
                .filter(kept::contains)
                .toList()
                .equals(later.stream().filter(kept::contains).toList())) {
            element.tell("needs-in-turn", OUTCOMES);
        }
    }

    private Names.Name required(Fact requirement, XmlParts file) {
        String id = requirement.shown().substring(requirement.shown().indexOf('#') + 1);
        return telling.names().of("decision." + id, file.nameOf(id), id);
    }

    private static boolean isANote(Part element) {
        return element.kind.equals("association") || element.kind.equals("textAnnotation") && element.isCosmetic();
    }

    private static boolean isOfATable(Part part) {
        return OF_TABLES.contains(part.kind) && part.parent != null && part.parent.has("table");
    }

    private static List<Part> elements(XmlParts file) {
        return file.parts.stream().filter(part -> !isOfATable(part)).toList();
    }

    private static Map<Part, List<Part>> tables(XmlParts file) {
        return file.parts.stream()
                .filter(DecisionChanges::isOfATable)
                .collect(Collectors.groupingBy(part -> part.parent));
    }

    private About about(Part element) {
        return element.parent == null
                ? telling.ofFile()
                : telling.about(element.id, element.kind)
                        .with("name", telling.names().of("decision." + element.id, element.get("@name"), element.id));
    }
}

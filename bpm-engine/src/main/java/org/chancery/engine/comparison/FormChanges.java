package org.chancery.engine.comparison;

import static org.chancery.engine.comparison.Telling.COSMETIC;
import static org.chancery.engine.comparison.Telling.cosmeticIf;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.comparison.Names.Name;
import org.chancery.engine.comparison.Telling.About;

/**
 * Compares two forms. Open tasks switch to the new form on migration, so no change breaks running cases.
 *
 * @param form the form's display name
 */
record FormChanges(FormParts before, FormParts after, Name form, Telling telling) {

    private static final Set<String> ONLY_SHOWN = Set.of("group", "spacer", "separator");

    void tell() {
        Pairs<Part> pairs = new Pairs<>(before.parts, after.parts)
                .by(part -> part.parent == null ? "the form" : "")
                .by(part -> part.id.isEmpty() ? "" : List.of(part.kind, list(part), part.id))
                .by(was -> before.handles.getOrDefault(was, ""), is -> after.handles.getOrDefault(is, ""))
                .by(part -> part.kind.equals("field")
                        ? part.id
                        : List.of(part.get("type"), part.get("label"), part.get("text")));
        pairs.removed().forEach(was -> about(was).tell("removed", cosmeticIf(onlyShows(was))));
        pairs.added().forEach(is -> about(is).withParticulars(is.facts()).tell("added", cosmeticIf(onlyShows(is))));
        Set<Part> moved = pairs.moved(is -> staysInside(pairs, is) ? is.parent : "");
        boolean rearranged =
                !moved.isEmpty() || !pairs.added().isEmpty() || !pairs.removed().isEmpty();
        pairs.each((was, is) -> {
            About field = about(is).formerly(was.id);
            if (is.parent != null && !staysInside(pairs, is)) {
                field.with("was", name(was.parent))
                        .with("is", name(is.parent))
                        .tell("other-scope", cosmeticIf(onlyFrames(was.parent) && onlyFrames(is.parent)));
            } else if (moved.contains(is)) {
                field.tell("field-moved", COSMETIC);
            }
            if (!was.id.equals(is.id) && !was.id.isEmpty() && !is.kind.equals("field")) {
                field.withValues(was.id, is.id).tell("id", cosmeticIf(onlyShows(is))); // its texts are keyed by the id
            }
            options(field, was.take("/options"), is.take("/options"));
            was.differencesTo(is).stream()
                    .filter(one -> !(rearranged && one.either().term().equals("beside")))
                    .forEach(field::tell);
        });
    }

    private static void options(About field, List<Fact> earlier, List<Fact> later) {
        Set<Fact> kept = new HashSet<>(earlier);
        kept.retainAll(new HashSet<>(later));
        String was = earlier.stream().filter(kept::contains).map(Fact::shown).collect(Collectors.joining(", "));
        String is = later.stream().filter(kept::contains).map(Fact::shown).collect(Collectors.joining(", "));
        if (!was.equals(is)) {
            field.tell(new Fact.Difference(Fact.of("options", was, true), Fact.of("options", is, true)));
        }
    }

    private static boolean staysInside(Pairs<Part> pairs, Part is) {
        return is.parent != null && pairs.later(pairs.earlier(is).parent) == is.parent;
    }

    /** Returns the key of the list that contains the field; empty for a top-level field. */
    private static String list(Part part) {
        Part around = part.parent;
        return around == null ? "" : around.kind.equals("field") ? around.id : list(around);
    }

    /** Returns whether being inside this container is equivalent to being at the top level. */
    private static boolean onlyFrames(Part around) {
        return around.parent == null || onlyShows(around) && onlyFrames(around.parent);
    }

    private static boolean onlyShows(Part part) {
        return ONLY_SHOWN.contains(part.get("type")) && part.isCosmetic("type");
    }

    private About about(Part part) {
        return telling.about(part.id, part.kind).with("form", form).with("name", name(part));
    }

    private Name name(Part part) {
        if (part.parent == null) {
            return form;
        }
        return part.has("text")
                ? telling.names().of("text." + part.id, part.get("text"), part.id)
                : telling.names().of("field." + part.id, part.get("label"), part.id);
    }
}

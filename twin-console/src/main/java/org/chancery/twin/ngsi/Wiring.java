package org.chancery.twin.ngsi;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.twin.Entity;
import org.chancery.twin.Terms;

/**
 * The entity data that determines which readings are trusted, what is monitored, where commands go and which licences
 * exist. Like device enrolment, it is restricted to administrators; otherwise an operator could act on the city without
 * a case.
 */
final class Wiring {

    /** All other city types, including any added later, are part of the topology. */
    private static final Set<String> UNWIRED = Set.of(Terms.PARCEL, Terms.BUILDING, Terms.SCHOOL, Terms.COMPANY);

    /** An entity of any type is part of the topology if it has one of these. */
    private static final List<String> MARKS = List.of(Terms.ON_CORRIDOR, Terms.PERIOD, Terms.PERSONAL);

    private Wiring() {}

    /** Returns whether a change affects the topology. An empty argument means that the entity does not exist. */
    static boolean differs(Optional<Entity> before, Optional<Entity> after) {
        return !before.flatMap(Wiring::of).equals(after.flatMap(Wiring::of));
    }

    private static Optional<List<?>> of(Entity entity) {
        boolean wired = Vocabulary.TYPES.contains(entity.type()) && !UNWIRED.contains(entity.type());
        return wired || MARKS.stream().anyMatch(entity.attributes()::containsKey)
                ? Optional.of(
                        Vocabulary.WIRING.stream().map(entity.attributes()::get).toList())
                : Optional.empty();
    }
}

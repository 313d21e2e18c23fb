package org.chancery.twin.ngsi;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.twin.Entity;
import org.chancery.twin.Terms;

/**
 * The part of a description on which it rests which readings are believed, what is watched and where orders go; and
 * which licences there are. Like the enrolment of devices it is for administrators, or an operator could act on the
 * city without a case.
 */
final class Wiring {

    /** Of the city's types, all others are wired: also one that is added. */
    private static final Set<String> UNWIRED = Set.of(Terms.PARCEL, Terms.BUILDING, Terms.SCHOOL, Terms.COMPANY);

    /** With one of these, an entity of any type takes part. */
    private static final List<String> MARKS = List.of(Terms.ON_CORRIDOR, Terms.PERIOD, Terms.PERSONAL);

    private Wiring() {}

    /** Each is empty where there is no such entity. */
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

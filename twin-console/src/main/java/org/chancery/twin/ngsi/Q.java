package org.chancery.twin.ngsi;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.chancery.twin.Attribute;

/** A condition in the query language (4.9), created by {@link QParser}. */
sealed interface Q {

    /** @param instances returns an attribute's current instance, or its instances in a time range */
    boolean holds(Function<String, List<Attribute>> instances);

    record All(List<Q> parts) implements Q {
        @Override
        public boolean holds(Function<String, List<Attribute>> instances) {
            return parts.stream().allMatch(part -> part.holds(instances));
        }
    }

    record Any(List<Q> parts) implements Q {
        @Override
        public boolean holds(Function<String, List<Attribute>> instances) {
            return parts.stream().anyMatch(part -> part.holds(instances));
        }
    }

    /**
     * A single term, which never matches an entity that lacks its target.
     *
     * @param path an attribute, followed by its sub-attributes or members
     * @param inside members of the target's value, or a language; {@code *} for any
     * @param test applied to the target's value, or to the elements of an array
     */
    record Term(List<String> path, List<String> inside, Predicate<List<?>> test) implements Q {
        @Override
        public boolean holds(Function<String, List<Attribute>> instances) {
            return instances.apply(path.getFirst()).stream()
                    .flatMap(attribute -> targets(Attributes.json(attribute)))
                    .anyMatch(target -> test.test(Json.oneOrMore(target)));
        }

        private Stream<?> targets(Object attribute) {
            Stream<?> found = down(Stream.of(attribute), path.subList(1, path.size()));
            if (!Attributes.MEMBERS.contains(path.getLast())) {
                found = found.map(
                        json -> json instanceof Map<?, ?> it ? it.get(Attributes.holder(it.get("type"))) : json);
            }
            return down(found, inside).filter(Objects::nonNull);
        }

        private static Stream<?> down(Stream<?> from, List<String> names) {
            Stream<?> found = from;
            for (String name : names) {
                found = found.flatMap(json -> json instanceof Map<?, ?> members
                        ? name.equals("*")
                                ? Stream.of(List.copyOf(members.values()))
                                : Stream.ofNullable(members.get(name))
                        : Stream.empty());
            }
            return found;
        }
    }
}

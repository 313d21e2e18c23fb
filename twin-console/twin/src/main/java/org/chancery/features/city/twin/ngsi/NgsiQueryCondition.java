package org.chancery.features.city.twin.ngsi;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.chancery.features.city.twin.EntityAttribute;

/** A condition in the query language (4.9), created by {@link NgsiQueryParser}. */
sealed interface NgsiQueryCondition {

    /** @param instances returns an attribute's current instance, or its instances in a time range */
    boolean matches(Function<String, List<EntityAttribute>> instances);

    record And(List<NgsiQueryCondition> parts) implements NgsiQueryCondition {
        @Override
        public boolean matches(Function<String, List<EntityAttribute>> instances) {
            return parts.stream().allMatch(part -> part.matches(instances));
        }
    }

    record Or(List<NgsiQueryCondition> parts) implements NgsiQueryCondition {
        @Override
        public boolean matches(Function<String, List<EntityAttribute>> instances) {
            return parts.stream().anyMatch(part -> part.matches(instances));
        }
    }

    /**
     * A single term, which never matches an entity that lacks its target.
     *
     * @param path an attribute, followed by its sub-attributes or members
     * @param valuePath members of the target's value, or a language; {@code *} for any
     * @param test applied to the target's value, or to the elements of an array
     */
    record Term(List<String> path, List<String> valuePath, Predicate<List<?>> test) implements NgsiQueryCondition {
        @Override
        public boolean matches(Function<String, List<EntityAttribute>> instances) {
            return instances.apply(path.getFirst()).stream()
                    .flatMap(attribute -> targets(NgsiAttributeCodec.toJson(attribute)))
                    .anyMatch(target -> test.test(NgsiJson.oneOrMore(target)));
        }

        private Stream<?> targets(Object attribute) {
            Stream<?> found = descend(Stream.of(attribute), path.subList(1, path.size()));
            if (!NgsiAttributeCodec.RESERVED_MEMBERS.contains(path.getLast())) {
                found = found.map(json ->
                        json instanceof Map<?, ?> it ? it.get(NgsiAttributeCodec.contentMember(it.get("type"))) : json);
            }
            return descend(found, valuePath).filter(Objects::nonNull);
        }

        private static Stream<?> descend(Stream<?> from, List<String> names) {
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

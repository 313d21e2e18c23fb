package org.chancery.engine.api.model;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Where the portal lists a service. It does not restrict who may apply.
 *
 * @param featured whether the home page offers it while too few services have published totals
 */
public record CataloguePlacement(Set<Audience> audiences, boolean featured) {

    /** A part of the catalogue. */
    public enum Audience {
        PEOPLE,
        BUSINESSES,
        /** Public bodies and their staff. */
        GOVERNMENT;

        /** Returns its name in models and addresses. */
        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }

        public static Optional<Audience> parse(String code) {
            return Stream.of(values())
                    .filter(audience -> audience.code().equals(code))
                    .findFirst();
        }
    }

    public CataloguePlacement {
        audiences = Set.copyOf(audiences);
    }

    public boolean isForGovernmentOnly() {
        return audiences.equals(Set.of(Audience.GOVERNMENT));
    }
}

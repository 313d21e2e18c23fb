package org.chancery.engine.organisation;

import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/** Stores a set of codes in one comma-separated column. */
final class CodeListCodec {

    private CodeListCodec() {}

    static String join(Collection<String> codes) {
        return String.join(",", new TreeSet<>(codes));
    }

    /** @param column {@code null} if an outer join found no row */
    static Set<String> split(String column) {
        return column == null || column.isEmpty() ? Set.of() : Set.of(column.split(","));
    }
}

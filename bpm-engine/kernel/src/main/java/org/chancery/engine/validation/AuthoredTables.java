package org.chancery.engine.validation;

import java.util.List;
import java.util.stream.Stream;

/** The tables whose rows speak in a person's name, as the term {@code author} in {@code owners.txt} declares them. */
public final class AuthoredTables {

    private static final OwnershipPolicy.Catalog POLICIES = OwnershipPolicy.Catalog.load();

    private AuthoredTables() {}

    /** Returns the prefixes of the commands for which an author's organisation signs a change; empty if there are none. */
    public static List<String> findCommands(String table) {
        return POLICIES.byTable().getOrDefault(table, List.of()).stream()
                .flatMap(policy -> policy.limits("author").stream())
                .flatMap(author -> Stream.of(author.table().split(",")))
                .filter(command -> !command.isEmpty())
                .toList();
    }
}

package org.chancery.engine.validation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.rowimage.SchemaModules;
import org.chancery.engine.rowimage.TableDefinition;
import org.chancery.engine.spi.conformance.RowChange;

/**
 * Says to whom each row of a table belongs: one line of a module's {@code owners.txt}, whose format is specified in {@code
 * docs/reference/consortium.md}.
 *
 * @param keyPrefix limits it to the rows whose key starts with this text
 * @param columns if there are any, it applies only to updates of these columns. {@code NAME=} may only be emptied, and {@code +}
 *     stands for an insert.
 * @param terms each one that names an owner must name the executor; the first is the row's owner
 * @param fallbacks the first that names an owner does so if no term has
 * @param limits the terms {@code author} and {@code ref}, which name no owner
 */
record OwnershipPolicy(
        String keyPrefix, List<String> columns, List<Term> terms, List<Term> fallbacks, List<Term> limits) {
    private static final Pattern SELECTOR = Pattern.compile("(\\w+)(?:\\[(.+)]|\\((.+)\\))?");
    private static final OwnershipPolicy UNDECLARED =
            new OwnershipPolicy("", List.of(), List.of(), List.of(new Term("nobody", "", "")), List.of());

    /** {@code KIND}, {@code KIND:COLUMN} or {@code KIND:COLUMN:TABLE}. An author has commands in place of the table. */
    record Term(String kind, String column, String table) {
        static Term parse(String text) {
            String[] parts = (text + "::").split(":", -1);
            return new Term(parts[0], parts[1], parts[2]);
        }
    }

    List<Term> limits(String kind) {
        return limits.stream().filter(term -> term.kind().equals(kind)).toList();
    }

    /** The policies of all installed modules, by table. */
    record Catalog(Map<String, List<OwnershipPolicy>> byTable) {
        static Catalog load() {
            Map<String, List<OwnershipPolicy>> byTable = new HashMap<>();
            SchemaModules.installedVersions().keySet().stream()
                    .flatMap(module -> SchemaModules.ownerLines(module).stream())
                    .forEach(line -> {
                        String[] halves = (line + " |").split("\\|");
                        String[] words = halves[0].split(" +", 2);
                        MatchResult selector =
                                SELECTOR.matcher(words[0]).results().findFirst().orElseThrow();
                        Map<Boolean, List<Term>> byRole = parseTerms(words[1]).stream()
                                .collect(Collectors.partitioningBy(
                                        term -> term.kind().matches("author|ref")));
                        byTable.computeIfAbsent(selector.group(1), _ -> new ArrayList<>())
                                .add(new OwnershipPolicy(
                                        Objects.requireNonNullElse(selector.group(2), ""),
                                        selector.group(3) == null
                                                ? List.of()
                                                : List.of(selector.group(3).split(",")),
                                        byRole.get(false),
                                        parseTerms(halves.length > 1 ? halves[1] : ""),
                                        byRole.get(true)));
                    });
            return new Catalog(Map.copyOf(byTable));
        }

        private static List<Term> parseTerms(String text) {
            return Stream.of(text.split(" "))
                    .filter(word -> !word.isEmpty())
                    .map(Term::parse)
                    .toList();
        }

        /** Returns the first policy for a whole row. Without one, nobody may write it. */
        OwnershipPolicy forRow(RowChangeSet.Entry row) {
            return of(row).filter(policy -> policy.columns().isEmpty()
                            && String.valueOf(row.key[0]).startsWith(policy.keyPrefix()))
                    .findFirst()
                    .orElse(UNDECLARED);
        }

        /** Returns the policy for an update that changes only columns which have their own. */
        Optional<OwnershipPolicy> forColumns(RowChangeSet.Entry row) {
            RowChange change = row.toChange();
            return of(row).filter(policy -> !policy.columns().isEmpty() && !change.isDelete())
                    .filter(policy -> change.isInsert() == policy.columns().contains("+"))
                    .filter(policy -> row.table.columns().stream()
                            .map(TableDefinition.Column::name)
                            .filter(change::updates)
                            .allMatch(name -> policy.columns().contains(name)
                                    || policy.columns().contains(name + "=")
                                            && change.row().text(name).isEmpty()))
                    .findFirst();
        }

        private Stream<OwnershipPolicy> of(RowChangeSet.Entry row) {
            return byTable.getOrDefault(row.table.name(), List.of()).stream();
        }
    }
}

package org.chancery.engine.validation;

import static org.chancery.engine.spi.conformance.InvalidRecordException.require;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.gate.OpenedRecord;
import org.chancery.engine.spi.conformance.InvalidRecordException;
import org.chancery.engine.spi.conformance.RowChange;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.Violation.Rule;

/**
 * Finds the owner of each row that a record writes, and checks that its executor is that owner. A row must also refer only
 * to the executor's rows, or a query for another organisation's case could find it. Not thread-safe.
 */
final class OwnershipRules {
    private static final String PERSON = "person ";
    private static final String FILED = "filed ";
    /** The tables to which a term of each kind refers by primary key. */
    private static final Map<String, String> REFERENCES =
            Map.of("case", "CH_CASE", "root", "CH_CASE_SALT", "execution", "ACT_RU_EXECUTION", "task", "ACT_RU_TASK");

    private final InstalledSchema schema = InstalledSchema.INSTANCE;
    private final ValidatorStateFile state;
    private final MemberRoster roster;
    private final OpenedRecord record;
    private final RowChangeSet rows;
    /** The rows whose owner is being looked up, or has been. */
    private final Set<RowChangeSet.Entry> visited = new HashSet<>();

    /** Gives every row its owner. */
    OwnershipRules(ValidatorStateFile state, MemberRoster roster, OpenedRecord record, RowChangeSet rows) {
        this.state = state;
        this.roster = roster;
        this.record = record;
        this.rows = rows;
        rows.written().forEach(this::findOwner);
    }

    /** Returns empty for a missing row, and for a new one that is reached from itself. */
    private Optional<RowOwner> findOwner(RowChangeSet.Entry row) {
        if (row.values != null && row.written && visited.add(row)) {
            OwnershipPolicy policy = schema.policies().forRow(row);
            if (row.owner == null
                    || Stream.concat(policy.terms().stream(), policy.fallbacks().stream())
                            .anyMatch(term -> isUpdated(row, term.column()))) {
                row.owner = Stream.concat(policy.terms().stream(), policy.fallbacks().stream())
                        .map(term -> resolve(term, row))
                        .flatMap(Optional::stream)
                        .findFirst()
                        .orElse(RowOwner.of(RowOwner.Type.NOBODY));
            }
        }
        return Optional.ofNullable(row.owner);
    }

    private static boolean isUpdated(RowChangeSet.Entry row, String column) {
        return !column.isEmpty() && row.toChange().updates(column);
    }

    private Optional<RowOwner> resolve(OwnershipPolicy.Term term, RowChangeSet.Entry row) {
        if (term.column().isEmpty()) {
            return Optional.of(
                    switch (term.kind()) {
                        case "portal" -> RowOwner.PORTAL;
                        case "creator" -> row.before.map(StoredRow::owner).orElseGet(this::findCreator);
                        default -> RowOwner.of(RowOwner.Type.valueOf(term.kind().toUpperCase(Locale.ROOT)));
                    });
        }
        return valueOf(term, row).flatMap(value -> switch (term.kind()) {
            case "service" ->
                Optional.of(new RowOwner(
                        RowOwner.Type.SERVICE, value, row.table.name().equals("CH_CASE") ? (String) row.key[0] : ""));
            case "definition" ->
                rows.find(schema.tables().require("ACT_RE_PROCDEF"), value)
                        .after()
                        .map(definition -> new RowOwner(RowOwner.Type.SERVICE, definition.text("KEY_"), ""));
            case "department" -> Optional.of(RowOwner.department(value));
            case "member" -> Optional.of(new RowOwner(RowOwner.Type.MEMBER, value, ""));
            case "node" -> Optional.of(new RowOwner(RowOwner.Type.NODE, value, ""));
            // Before the ledger is shared, a row can precede what says where its person belongs.
            case "person" ->
                Optional.of(new RowOwner(RowOwner.Type.PERSON, value, ""))
                        .filter(_ ->
                                record.executor().isEmpty() || findPerson(value).isPresent());
            case "custodian" -> findCustodian(term.table(), value);
            default -> findOwner(referredRow(term, value));
        });
    }

    private static Optional<String> valueOf(OwnershipPolicy.Term term, RowChangeSet.Entry row) {
        return Optional.ofNullable((String) row.values[row.table.indexOf(term.column())])
                // Readers take an empty name for one that the roster does not list, which is the portal's.
                .filter(value -> !value.isEmpty() || term.kind().matches("department|service|node|member"));
    }

    private RowChangeSet.Entry referredRow(OwnershipPolicy.Term term, String key) {
        return rows.find(schema.tables().require(REFERENCES.getOrDefault(term.kind(), term.table())), key);
    }

    /** Returns the record's case, or else its user's department, unless another organisation has executed it. */
    private RowOwner findCreator() {
        String executor = record.executor();
        return record.part().cases().stream()
                .findFirst()
                .flatMap(this::findCase)
                .or(() -> Optional.of(record.actor("org"))
                        .filter(code -> !code.isEmpty())
                        .map(RowOwner::department))
                .filter(owner -> executor.isEmpty() || isExecutor(owner))
                .orElse(new RowOwner(RowOwner.Type.MEMBER, executor, ""));
    }

    Optional<RowOwner> findCase(String number) {
        return findOwner(rows.find(schema.tables().require("CH_CASE"), number));
    }

    Optional<RowOwner> findRoot(String root) {
        return findOwner(rows.find(schema.tables().require("CH_CASE_SALT"), root));
    }

    Optional<RowOwner> findPerson(String person) {
        return state.get(PERSON + person)
                .map(code -> RowOwner.department(new String(code, StandardCharsets.UTF_8)))
                .or(() -> roster.findIssuer(person)
                        .filter(_ -> !record.executor().isEmpty())
                        .map(issuer -> issuer.equals(roster.portal())
                                ? RowOwner.PORTAL
                                : new RowOwner(RowOwner.Type.MEMBER, issuer.name(), "")));
    }

    /** A declaration is a form whose rules are in one member. */
    Optional<RowOwner> findCustodian(String declarations, String name) {
        return rows.find(schema.tables().require(declarations), name)
                .after()
                .flatMap(row -> JsonCodec.parse(row.text("FILE_"))
                        .valueStream()
                        .map(rules -> rules.path("custodian").asString(""))
                        .filter(code -> !code.isEmpty())
                        .findFirst())
                .map(RowOwner::department);
    }

    boolean isExecutor(RowOwner owner) {
        return owner.type() == RowOwner.Type.ANYONE
                || findMember(owner).map(MemberRoster.Member::name).equals(Optional.of(record.executor()));
    }

    private Optional<MemberRoster.Member> findMember(RowOwner owner) {
        return (owner.type() == RowOwner.Type.PERSON ? findPerson(owner.name()).orElse(RowOwner.PORTAL) : owner)
                .member(roster);
    }

    void check() throws InvalidRecordException {
        Optional<RowOwner> user = record.part().actor().flatMap(this::findPerson);
        require(
                user.isEmpty() || user.get().member(roster).equals(roster.findByDepartment(record.actor("org"))),
                Rule.AUTHORITY,
                "its user belongs to another organisation");
        for (String number : record.part().cases()) {
            requireExecutor(findCase(number).orElse(RowOwner.of(RowOwner.Type.NOBODY)), "a case");
        }
        for (RowChangeSet.Entry row : rows.written()) {
            if (row.isChanged() || row.archived) {
                check(row);
            }
            if (row.isChanged()) {
                checkAuthors(row);
            }
        }
    }

    /** The owner of a case must not write, alter or remove anything in the name of another organisation's user. */
    private void checkAuthors(RowChangeSet.Entry row) throws InvalidRecordException {
        for (OwnershipPolicy.Term term : schema.policies().forRow(row).limits("author")) {
            RowChange change = row.toChange();
            for (RowChange.Row side : Stream.concat(change.before().stream(), change.after().stream())
                    .toList()) {
                String person = side.text(term.column());
                if (!person.isEmpty()) {
                    checkAuthor(row, side, person, !term.table().isEmpty());
                }
            }
        }
    }

    private void checkAuthor(RowChangeSet.Entry row, RowChange.Row values, String person, boolean openToGuests)
            throws InvalidRecordException {
        RowOwner author = findPerson(person)
                .or(() ->
                        record.part().actor().filter(person::equals).map(_ -> RowOwner.department(record.actor("org"))))
                .orElse(RowOwner.PORTAL);
        if (!(openToGuests && author.member(roster).equals(roster.findByDepartment(record.actor("org"))))
                && !isFiledDocument(row, person)) {
            requireExecutor(author, "the author of a row of " + row.table.name());
        }
        // The applicant sees only the department of a member of staff.
        require(
                row.before.isPresent() && !row.toChange().updates("ORG_")
                        || row.table.indexOf("ORG_") < 0
                        || author.member(roster).equals(Optional.of(roster.ownerOfDepartment(values.text("ORG_"))))
                        || rows.find(schema.tables().require("CH_CASE"), row.key[0]).after().stream()
                                .anyMatch(file -> file.text("APPLICANT_").equals(person)),
                Rule.AUTHORITY,
                "it writes in the name of another organisation's department");
    }

    /** An organisation adds the applicant's documents to a case that it has filed for them, or has reopened. */
    private boolean isFiledDocument(RowChangeSet.Entry row, String author) {
        return row.table.name().equals("CH_DOCUMENT")
                && row.before.isEmpty()
                && state.contains(FILED + row.key[0] + " " + author);
    }

    private void check(RowChangeSet.Entry row) throws InvalidRecordException {
        if (!row.archived && isException(row)
                || row.isGovernedBy(RowOwner.Type.RELEASE)
                || row.isGovernedBy(RowOwner.Type.APPROVED)) {
            return;
        }
        String what = "a row of " + row.table.name();
        require(
                row.before.isPresent() || schema.policies().forColumns(row).isEmpty(),
                Rule.AUTHORITY,
                "only another organisation inserts " + what);
        if (row.before.isPresent()) {
            requireExecutor(row.before.get().owner(), what);
        }
        if (row.values == null || row.before.isEmpty() && row.owner.type() == RowOwner.Type.APPEND) {
            return;
        }
        requireExecutor(row.owner, what);
        for (OwnershipPolicy.Term term : schema.policies().forRow(row).terms()) {
            if (!term.column().isEmpty() && (row.before.isEmpty() || isUpdated(row, term.column()))) {
                Optional<RowOwner> named = resolve(term, row);
                require(
                        named.isPresent()
                                || term.kind().equals("person")
                                || valueOf(term, row).isEmpty(),
                        Rule.ROWS,
                        what + " refers to nothing in " + term.column());
                checkReference(row, named);
            }
        }
        for (OwnershipPolicy.Term term : schema.policies().forRow(row).limits("ref")) {
            if (row.before.isEmpty() || isUpdated(row, term.column())) {
                checkReference(row, resolve(term, row));
            }
        }
        for (var reference :
                schema.constraints().get(row.table.name()).references().entrySet()) {
            if (row.values[reference.getKey()] instanceof String key && row.owner.type() != RowOwner.Type.ANYONE) {
                checkReference(
                        row,
                        findOwner(rows.find(reference.getValue(), key))
                                .filter(_ -> !reference.getValue().name().matches("ACT_RE_.*|ACT_RU_JOBDEF"))
                                // Bytes belong to the first case of the record that has stored them.
                                .map(owner -> reference.getValue().name().equals("ACT_GE_BYTEARRAY")
                                        ? new RowOwner(owner.type(), owner.name(), "")
                                        : owner));
            }
        }
    }

    /** Returns whether the change is of columns that have their own policy, which allows it to the executor. */
    boolean isException(RowChangeSet.Entry row) {
        return schema.policies()
                .forColumns(row)
                .map(policy -> policy.terms().getFirst())
                .filter(term -> {
                    boolean takesAway = isUpdated(row, term.column())
                            && !row.before.orElseThrow().text(term.column()).isEmpty();
                    return (takesAway ? row.before.map(StoredRow::owner) : resolve(term, row))
                            .map(this::isExecutor)
                            // A case can take a row and release it in one record.
                            .orElseGet(() -> valueOf(term, row).isEmpty()
                                    && !record.part().cases().isEmpty());
                })
                .isPresent();
    }

    private void checkReference(RowChangeSet.Entry row, Optional<RowOwner> other) throws InvalidRecordException {
        if (other.isPresent()) {
            requireExecutor(other.get(), "what a row of " + row.table.name() + " refers to");
            String number = other.get().caseNumber();
            require(
                    number.isEmpty() || row.owner.caseNumber().isEmpty() || number.equals(row.owner.caseNumber()),
                    Rule.ROWS,
                    "a row of " + row.table.name() + " belongs to two cases");
        }
    }

    void requireExecutor(RowOwner owner, String what) throws InvalidRecordException {
        if (!isExecutor(owner)) {
            throw findMember(owner)
                    .map(member -> new InvalidRecordException(Rule.AUTHORITY, what + " belongs to " + member.name()))
                    .orElseGet(
                            () -> new InvalidRecordException(Rule.SHARED_CHANGE, what + " belongs to no organisation"));
        }
    }

    /** Remembers each person's department: that of their account, or else the first in which they have acted or applied. */
    void store() {
        record.part().actor().ifPresent(person -> introduce(person, record.actor("org")));
        for (RowChangeSet.Entry row : rows.written()) {
            if (row.table.name().matches("CH_ACCOUNT|CH_STAFF") && row.isChanged()) {
                row.after()
                        .map(person -> person.text("ORG_"))
                        .filter(department -> !department.isEmpty())
                        .ifPresent(department -> storePerson((String) row.key[0], department));
            } else if (row.table.name().equals("CH_CASE") && row.before.isEmpty()) {
                row.after().ifPresent(this::storeCase);
            }
        }
    }

    private void storeCase(RowChange.Row file) {
        introduce(file.text("APPLICANT_"), file.text("ORG_"));
        boolean byExecutor = record.actor("org").isEmpty() || isExecutor(RowOwner.department(record.actor("org")));
        if (byExecutor
                && record.part().cases().equals(List.of(file.text("NUMBER_")))
                && record.transitions().stream()
                        .anyMatch(event -> event.type().matches("reopened|filed-on-behalf")
                                && event.members().has("for"))) {
            state.add(FILED + file.text("NUMBER_") + " " + file.text("APPLICANT_"));
        }
    }

    private void introduce(String person, String department) {
        if (!state.contains(PERSON + person)
                && findPerson(person).flatMap(issuer -> issuer.member(roster)).stream()
                        .allMatch(roster.ownerOfDepartment(department)::equals)) {
            storePerson(person, department);
        }
    }

    private void storePerson(String person, String department) {
        state.put(PERSON + person, department.getBytes(StandardCharsets.UTF_8));
    }
}

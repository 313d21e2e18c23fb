package org.chancery.features.registers.engine;

import static org.chancery.engine.spi.conformance.InvalidRecordException.require;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.engine.spi.conformance.InvalidRecordException;
import org.chancery.engine.spi.conformance.RecordedRows;
import org.chancery.engine.spi.conformance.RowChange;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.ledger.Violation.Rule;
import tools.jackson.databind.JsonNode;

/**
 * Compares the register rows of a record with its events. The owner of a service that a register lists as a writer may
 * write entries in that service's steps. Everything else is the custodian's.
 */
record RegisterRowRule(RecordedRows record) {
    /** A version, with what an event states about it. */
    private record Written(String register, String keyHash, String value) {
        static Written of(String register, JsonNode members) {
            return new Written(
                    register,
                    members.path("keyHash").asString(""),
                    members.path("value").asString(""));
        }
    }

    void check() throws InvalidRecordException {
        List<Written> stated = new ArrayList<>();
        for (ParsedTransition event : record.events()) {
            String register = event.text("register");
            if (event.type().matches("entry-(written|held)|document-issued")) {
                record.requireWriter(
                        event, register + ".register", declarationOf(register).custodian());
            }
            switch (event.type()) {
                case "entry-written" -> stated.add(Written.of(register, event.members()));
                case "entries-loaded" -> {
                    requireCustodian(register);
                    event.members().path("entries").forEach(entry -> stated.add(Written.of(register, entry)));
                }
                case "date-rule-applied" -> {
                    requireExecutorOf(register, event.text("rule"));
                    if (event.members().has("value")) {
                        stated.add(Written.of(register, event.members()));
                    }
                }
                case "load-proposed", "load-approved", "load-ended" ->
                    requireCustodian(record.find("CH_REGISTER_LOAD", event.text("load"))
                            .row()
                            .text("REGISTER_"));
                case "register-access-changed" -> checkGrant(event);
                case "register-declared" ->
                    require(
                            isDeclared(register)
                                    && record.find("CH_REGISTER_DECLARATION", register)
                                            .row()
                                            .text("FILE_")
                                            .equals(event.text("text")),
                            Rule.ROWS,
                            "it does not store the declaration that it states");
                default -> {}
            }
        }
        List<EntryVersion> entries = checkEntries(stated);
        checkIndexes(entries);
        checkChangeFeed(entries);
        checkDueRules(entries);
        checkHoldsAndDocuments();
        for (RowChange grant : record.changes("CH_REGISTER_GRANT")) {
            require(
                    hasEvent("register-access-changed", "grant", grant.row().text("ID_")),
                    Rule.ROWS,
                    "it changes a grant without an event");
        }
        for (RowChange root : record.changes("CH_STATE_ROOT")) {
            RowChange.Row row = root.row();
            require(
                    row.number("ID_") == StateRootRepository.KEY_ROW
                            ? root.isInsert() && hasEvent("state-key", "secret", row.text("ROOT_"))
                            : root.isDelete() || hasEvent("state-root", "size", Long.toString(row.number("SIZE_"))),
                    Rule.ROWS,
                    "its state root differs from its event");
        }
    }

    /** A release rebuilds the indexes and date rules of its own registers. The validator has checked its approval and files. */
    private boolean isDeclared(String register) {
        return record.changes("ACT_GE_BYTEARRAY").stream()
                        .anyMatch(file -> file.row().get("DEPLOYMENT_ID_") != null
                                && file.row().text("NAME_").equals(register + ".register"))
                || record.changes("CH_REGISTER_DECLARATION").stream()
                        .anyMatch(change -> change.row().text("NAME_").equals(register));
    }

    /** Leaves out the rows of the registers that the record declares. */
    private List<RowChange> changesInUse(String table) {
        return record.changes(table).stream()
                .filter(change -> !isDeclared(change.row().text("REGISTER_")))
                .toList();
    }

    private boolean hasEvent(String type, String member, String value) {
        return record.events().stream()
                .anyMatch(
                        event -> event.type().equals(type) && event.text(member).equals(value));
    }

    private RegisterDeclaration declarationOf(String register) {
        return DeclarationRepository.parse(
                record.find("CH_REGISTER_DECLARATION", register).row().text("FILE_"));
    }

    private void requireCustodian(String register) throws InvalidRecordException {
        require(
                record.executor().ownsDepartment(declarationOf(register).custodian()),
                Rule.AUTHORITY,
                "only its custodian may do this to the register " + register);
    }

    private void requireExecutorOf(String register, String rule) throws InvalidRecordException {
        RegisterDeclaration declaration = declarationOf(register);
        require(
                DateRuleRunner.applies(
                        record.executor(),
                        declaration,
                        declaration.dateRule(rule).orElseThrow()),
                Rule.AUTHORITY,
                "another organisation applies the date rule " + rule);
    }

    private List<EntryVersion> checkEntries(List<Written> stated) throws InvalidRecordException {
        List<EntryVersion> entries = new ArrayList<>();
        for (RowChange change : record.changes("CH_REGISTER_ENTRY")) {
            EntryVersion entry = toEntry(change.row());
            RowChange.Row row = change.row();
            require(
                    change.isInsert()
                            && row.text("REGISTER_").equals(entry.register())
                            && row.text("KEY_").equals(EntryRepository.encode(entry.key()))
                            && row.number("VERSION_") == entry.version()
                            && row.number("VALID_FROM_") == entry.validFrom().toEpochDay()
                            && row.number("CLOSED_") == (entry.closed() ? 1 : 0)
                            && stated.remove(new Written(
                                    entry.register(),
                                    EntryVersion.keyHash(entry.register(), entry.key()),
                                    entry.mapValue())),
                    Rule.ROWS,
                    "no event states its entry of a register");
            entries.add(entry);
        }
        require(stated.isEmpty(), Rule.ROWS, "it does not store an entry that it states");
        return entries;
    }

    private static EntryVersion toEntry(RowChange.Row row) {
        return EntryVersion.parse(row.text("DOCUMENT_"), row.text("CIPHERTEXTS_"), Instant.EPOCH, row.text("SOURCE_"));
    }

    private void checkIndexes(List<EntryVersion> entries) throws InvalidRecordException {
        Map<List<String>, Integer> expected = new HashMap<>();
        for (EntryVersion entry : entries) {
            Optional<EntryVersion> previous = record.find(
                            "CH_REGISTER_ENTRY",
                            entry.register(),
                            EntryRepository.encode(entry.key()),
                            entry.version() - 1L)
                    .after()
                    .map(RegisterRowRule::toEntry);
            for (String field : declarationOf(entry.register()).indexes()) {
                previous.flatMap(old -> EntryRepository.term(field, old))
                        .ifPresent(term -> expected.merge(List.of(entry.register(), field, term), -1, Integer::sum));
                EntryRepository.term(field, entry)
                        .ifPresent(term -> expected.merge(List.of(entry.register(), field, term), 1, Integer::sum));
            }
        }
        for (RowChange change : changesInUse("CH_REGISTER_INDEX")) {
            RowChange.Row row = change.row();
            expected.merge(
                    List.of(row.text("REGISTER_"), row.text("FIELD_"), row.text("TERM_")),
                    change.isInsert() ? -1 : 1,
                    Integer::sum);
        }
        require(
                expected.values().stream().allMatch(count -> count == 0),
                Rule.ROWS,
                "a register's index differs from its entries");
    }

    private void checkChangeFeed(List<EntryVersion> entries) throws InvalidRecordException {
        Set<List<String>> listed = new HashSet<>();
        long numbered = 0;
        for (RowChange change : record.changes("CH_REGISTER_CHANGE")) {
            RowChange.Row row = change.row();
            RowChange stripe = record.find("CH_REGISTER_LOCK", row.text("REGISTER_"), row.number("STRIPE_"));
            require(
                    change.isInsert()
                            && row.number("NUMBER_")
                                    > stripe.before().orElseThrow().number("CHANGES_")
                            && row.number("NUMBER_") <= stripe.row().number("CHANGES_"),
                    Rule.ROWS,
                    "it misnumbers a change of a register");
            row.text("KEYS_").lines().forEach(key -> listed.add(List.of(row.text("REGISTER_"), key)));
            numbered++;
        }
        for (RowChange stripe : changesInUse("CH_REGISTER_LOCK")) {
            long added = stripe.after().orElseThrow().number("CHANGES_")
                    - stripe.before().orElseThrow().number("CHANGES_");
            require(added > 0 && added <= numbered, Rule.ROWS, "it miscounts the changes of a register");
            numbered -= added;
        }
        require(
                entries.stream()
                        .map(entry -> List.of(entry.register(), entry.key()))
                        .collect(Collectors.toSet())
                        .containsAll(listed),
                Rule.ROWS,
                "it lists a change that it does not make");
    }

    private void checkDueRules(List<EntryVersion> entries) throws InvalidRecordException {
        for (RowChange due : changesInUse("CH_REGISTER_DUE")) {
            String register = due.row().text("REGISTER_");
            if (entries.stream()
                    .noneMatch(entry -> entry.register().equals(register)
                            && entry.key().equals(due.row().text("KEY_")))) {
                requireExecutorOf(register, due.row().text("RULE_"));
            }
        }
    }

    private void checkHoldsAndDocuments() throws InvalidRecordException {
        for (RowChange hold : record.changes("CH_REGISTER_HOLD")) {
            RowChange.Row row = hold.row();
            require(
                    hold.isDelete() || hasStep("entry-held", row, EntryRepository.decode(row.text("KEY_"))),
                    Rule.ROWS,
                    "it holds an entry without an event");
        }
        for (RowChange document : record.changes("CH_ISSUED_DOCUMENT")) {
            require(
                    document.isInsert()
                            && hasStep(
                                    "document-issued",
                                    document.row(),
                                    document.row().text("KEY_")),
                    Rule.ROWS,
                    "it issues a document without an event");
        }
    }

    private boolean hasStep(String type, RowChange.Row row, String key) {
        return record.events().stream()
                .anyMatch(event -> event.type().equals(type)
                        && record.caseNumber(event).equals(row.text("CASE_"))
                        && event.text("register").equals(row.text("REGISTER_"))
                        && event.text("keyHash").equals(EntryVersion.keyHash(row.text("REGISTER_"), key)));
    }

    /** The owner of a service may ask for access, and give it up. */
    private void checkGrant(ParsedTransition event) throws InvalidRecordException {
        RowChange grant = record.find("CH_REGISTER_GRANT", event.text("grant"));
        RowChange.Row row = grant.row();
        require(
                row.text("REGISTER_").equals(event.text("register"))
                        && row.text("PROCESS_").equals(event.text("reader"))
                        && event.text("state").equals(grant.isDelete() ? "ENDED" : row.text("STATE_"))
                        && !grant.updates("REGISTER_", "PROCESS_", "FIELDS_"),
                Rule.ROWS,
                "its grant differs from its event");
        if (!(grant.isDelete() || grant.isInsert() && row.text("STATE_").equals("REQUESTED"))
                || !record.executor().ownsService(row.text("PROCESS_"))) {
            requireCustodian(row.text("REGISTER_"));
        }
    }
}

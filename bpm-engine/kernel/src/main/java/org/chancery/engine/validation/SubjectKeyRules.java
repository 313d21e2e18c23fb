package org.chancery.engine.validation;

import static org.chancery.engine.spi.conformance.InvalidRecordException.require;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.gate.OpenedRecord;
import org.chancery.engine.spi.cases.CaseSubjectIds;
import org.chancery.engine.spi.conformance.InvalidRecordException;
import org.chancery.engine.spi.conformance.RowChange;
import org.chancery.ledger.Violation.Rule;

/**
 * Decides from the log which subject keys may be erased. All members hold the same keys, so without these rules one could
 * destroy the others' personal data. The table of kinds is in {@code docs/reference/consortium.md}.
 */
record SubjectKeyRules(ValidatorStateFile state, OpenedRecord record, RowValidator rows, OwnershipRules owners) {

    private static final String ERASABLE = "erasable ";
    private static final String REQUESTED = "erasure requested ";
    private static final String OWN_REQUEST = "erasure request ";
    private static final String AUTHORISED = "erasure authorised ";
    private static final String CASE_COUNT = "key cases ";
    private static final String USE = "key use ";
    private static final String DRAFT_EXPIRY = "draft expiry ";

    private static final String ACCOUNT_KEY = "account-of-";
    private static final String DRAFT_KEY = "draft-";
    private static final Pattern ENTRY_KEY = Pattern.compile("register:([^:]+):.+");
    private static final Pattern PORTAL_KEY = Pattern.compile("(vault:|access-log:|household ).+");

    /** The ids of persons and their pseudonyms. No case can claim any other key. */
    private static final Pattern CASE_KEY = Pattern.compile("p-.+|[\\w-]{22}");

    /** How one case depends on a key. */
    private enum Use {
        NONE,
        /** The person belongs to another organisation, and has not applied. The case's owner cannot have the key erased alone. */
        CLAIMED,
        ENTRUSTED,
        RELEASED
    }

    static boolean isErasable(ValidatorStateFile state, String subjectId, Instant now) {
        return state.contains(ERASABLE + subjectId)
                || state.contains(DRAFT_EXPIRY + subjectId)
                        && state.getLong(DRAFT_EXPIRY + subjectId) <= now.toEpochMilli();
    }

    void check() throws InvalidRecordException {
        for (RowChange erasure : rows.changes("CH_ERASURE")) {
            String person = erasure.row().text("PERSON_ID_");
            // Other organisations follow a person's own request without asking their officers.
            require(
                    !erasure.updates("CASE_NUMBER_", "PERSON_ID_", "REQUESTED_BY_")
                            && (!erasure.isInsert()
                                    || !erasure.row().text("REQUESTED_BY_").equals(person)
                                    || isRequestBy(person)
                                    || state.getLong(REQUESTED + person) > 0
                                            && findUse(person, erasure.row().text("CASE_NUMBER_")) != Use.NONE),
                    Rule.AUTHORITY,
                    "it invents a person's request for erasure");
            require(
                    Stream.of(ErasureService.LegalBasis.values())
                                    .anyMatch(basis ->
                                            basis.name().equals(erasure.row().text("REASON_")))
                            && erasure.row().text("OVERRIDDEN_HOLDS_").matches("((OPEN_CASE|RETENTION) ?)*")
                            && erasure.row().text("STATE_").matches("REQUESTED|DECLINED|CONFIRMED|ERASED"),
                    Rule.ROWS,
                    "its erasure cannot be read");
        }
        // Whoever a draft belongs to erases its key, in batches that one wrong row would block.
        require(
                rows.changes("CH_APPLICATION_DRAFT").stream()
                                .allMatch(draft -> draft.row().text("KEY_ID_").startsWith(DRAFT_KEY)
                                        && !draft.updates("PERSON_ID_"))
                        && rows.changes("CH_STAFF").stream().noneMatch(RowChange::isDelete),
                Rule.ROWS,
                "it leaves a draft whose key nobody can erase");
        for (RowChange erasure : rows.changes("CH_SUBJECT_ERASURE")) {
            owners.requireExecutor(findKeeper(erasure.row().text("SUBJECT_")), "the key that it erases");
        }
    }

    private boolean isRequestBy(String person) {
        return record.has("erasure-requested") && record.part().actor().equals(Optional.of(person));
    }

    private RowOwner findKeeper(String subjectId) {
        Matcher entry = ENTRY_KEY.matcher(subjectId);
        Optional<RowOwner> keeper = entry.matches()
                ? owners.findCustodian("CH_REGISTER_DECLARATION", entry.group(1))
                : Optional.of(RowOwner.PORTAL)
                        .filter(_ -> PORTAL_KEY.matcher(subjectId).matches());
        return keeper.orElse(RowOwner.of(RowOwner.Type.NOBODY));
    }

    void store() {
        inserted("CH_CASE").forEach(this::addCase);
        for (RowChange field : rows.changes("CH_FIELD")) {
            String key = field.row().text("PERSON_ID_");
            String number = field.row().text("CASE_NUMBER_");
            if (key.startsWith("p-") || isPseudonymIn(number, key, field.row().text("FIELD_"))) {
                addUse(key, number, false);
            }
        }
        inserted("CH_PARTY").forEach(party -> {
            String number = party.text("CASE_NUMBER_");
            addUse(subjectIdsOf(rows.find("CH_CASE", number).row()).forSubject(party.text("PARTY_")), number, false);
        });
        // A request stands until the erasure that the person has asked for is declined, whatever happens to its copies.
        inserted("CH_ERASURE")
                .filter(row -> isRequestBy(row.text("PERSON_ID_")))
                .forEach(row -> {
                    state.add(OWN_REQUEST + row.text("ID_"));
                    countRequests(row.text("PERSON_ID_"), 1);
                });
        inState("CH_ERASURE", "DECLINED")
                .filter(row -> state.contains(OWN_REQUEST + row.text("ID_")))
                .forEach(row -> {
                    state.remove(OWN_REQUEST + row.text("ID_"));
                    countRequests(row.text("PERSON_ID_"), -1);
                });
        inserted("CH_ERASURE_KEY")
                .forEach(key -> release(
                        key.text("PERSON_ID_"),
                        rows.find("CH_ERASURE", key.text("ERASURE_ID_")).row().text("CASE_NUMBER_")));
        inState("CH_SUBJECT_ERASURE", "CONFIRMED").forEach(row -> state.add(ERASABLE + row.text("SUBJECT_")));
        inState("CH_ACCOUNT", "ERASING").forEach(row -> state.add(ERASABLE + ACCOUNT_KEY + row.text("PERSON_")));
        for (RowChange draft : rows.changes("CH_APPLICATION_DRAFT")) {
            state.putLong(
                    DRAFT_EXPIRY + draft.row().text("KEY_ID_"), draft.row().number("EXPIRES_AT_"));
        }
    }

    private void countRequests(String person, int change) {
        state.putLong(REQUESTED + person, state.getLong(REQUESTED + person) + change);
    }

    private Stream<RowChange.Row> inserted(String table) {
        return rows.changes(table).stream().filter(RowChange::isInsert).map(RowChange::row);
    }

    private Stream<RowChange.Row> inState(String table, String name) {
        return rows.changes(table).stream()
                .flatMap(change -> change.after().stream())
                .filter(row -> row.text("STATE_").equals(name));
    }

    private static CaseSubjectIds subjectIdsOf(RowChange.Row file) {
        return CaseSubjectIds.of(file.text("APPLICANT_"), file.text("IDEMPOTENCY_KEY_"));
    }

    /** A case's documents may need a key that no field has used, so only the case that derives a key may claim it. */
    private boolean isPseudonymIn(String number, String key, String listEntry) {
        return rows.find("CH_CASE", number).after().map(SubjectKeyRules::subjectIdsOf).stream()
                .flatMap(ids -> Stream.concat(Stream.of(listEntry), RecordIndex.listSubjects(state).stream())
                        .map(ids::forSubject))
                .anyMatch(key::equals);
    }

    private void addCase(RowChange.Row file) {
        String applicant = subjectIdsOf(file).applicant();
        addUse(applicant, file.text("NUMBER_"), record.part().actor().equals(Optional.of(applicant)));
    }

    private void addUse(String key, String number, boolean byPerson) {
        if (CASE_KEY.matcher(key).matches() && findUse(key, number) == Use.NONE) {
            boolean entrusted = byPerson
                    || record.executor().isEmpty()
                    || owners.findPerson(key).stream().allMatch(owners::isExecutor);
            putUse(key, number, entrusted ? Use.ENTRUSTED : Use.CLAIMED);
            state.remove(ERASABLE + key);
            state.putLong(CASE_COUNT + key, state.getLong(CASE_COUNT + key) + 1);
        }
    }

    private void release(String key, String number) {
        if (!key.startsWith("p-") && isPseudonymIn(number, key, "")) {
            addUse(key, number, false); // the case may have used it only for documents
        }
        Use use = findUse(key, number);
        if (use == Use.ENTRUSTED || use == Use.CLAIMED) {
            putUse(key, number, Use.RELEASED);
            state.putLong(CASE_COUNT + key, state.getLong(CASE_COUNT + key) - 1);
            if (use == Use.ENTRUSTED || state.getLong(REQUESTED + key) > 0) {
                state.add(AUTHORISED + key);
            }
            if (state.getLong(CASE_COUNT + key) == 0 && state.contains(AUTHORISED + key)) {
                state.add(ERASABLE + key);
            }
        }
    }

    private Use findUse(String key, String number) {
        return Use.values()[(int) state.getLong(USE + key + " " + number)];
    }

    private void putUse(String key, String number, Use use) {
        state.putLong(USE + key + " " + number, use.ordinal());
    }
}

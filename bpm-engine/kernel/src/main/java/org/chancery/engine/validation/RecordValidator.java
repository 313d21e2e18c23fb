package org.chancery.engine.validation;

import static org.chancery.engine.spi.conformance.InvalidRecordException.require;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.chancery.audit.conformance.CheckerStateStore;
import org.chancery.engine.api.value.StoredVariable;
import org.chancery.engine.conformance.CommitConformance;
import org.chancery.engine.conformance.DisclosedValues;
import org.chancery.engine.gate.OpenedRecord;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.spi.conformance.InvalidRecordException;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.engine.spi.record.RecordDigests;
import org.chancery.ledger.CommittedValue;
import org.chancery.ledger.EntryValidator;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.Violation;
import org.chancery.ledger.Violation.Rule;
import org.chancery.ledger.proof.RosterParser;

/**
 * Validates the engine's records: first by the {@link RecordRules} and, on a shared ledger, the {@link RowValidator}, and
 * then by replaying their events on their models. It
 * reads only the log, never a database or a clock. See {@code docs/reference/consortium.md}.
 */
public final class RecordValidator implements EntryValidator {

    /** The version of the rules. Any change of a verdict needs a new one, including a change of the checker. */
    public static final int RULES = 1;

    private static final String SNAPSHOT = "validator snapshot";
    private static final String ROSTER = "validator roster";
    private static final String POSITION = "validator position";

    private final MemberRoster roster;
    private final GroupCipher cipher;
    private final LongFunction<Optional<Leaf>> leaves;
    private final ValidatorStateFile state;
    private final RecordIndex index;
    private CommitConformance checker;

    /** The roster that replay has last read, by its text. */
    private Map.Entry<String, MemberRoster> replayed;

    /** Makes this validator available to the ledger. */
    public static final class Provider implements EntryValidator.Factory {

        @Override
        public boolean supports(int rules) {
            return rules == RULES;
        }

        @Override
        public EntryValidator open(
                Path directory, MemberRoster roster, GroupCipher cipher, LongFunction<Optional<Leaf>> leaves) {
            return new RecordValidator(directory, roster, cipher, leaves);
        }
    }

    private final GatedSchema schema = InstalledSchema.INSTANCE.tables();

    private RecordValidator(
            Path directory, MemberRoster roster, GroupCipher cipher, LongFunction<Optional<Leaf>> leaves) {
        this.roster = roster;
        replayed = Map.entry("", roster);
        this.cipher = cipher;
        this.leaves = leaves;
        state = new ValidatorStateFile(directory.resolve("validator.sqlite"));
        index = new RecordIndex(state);
        boolean current = state.get(POSITION)
                .map(saved -> new String(saved, StandardCharsets.UTF_8))
                .filter(saved ->
                        describePosition(Long.parseLong(saved.split(" ")[0])).equals(Optional.of(saved)))
                .isPresent();
        if (!current) {
            state.clear();
        }
        checker = restoreChecker();
    }

    /** Identifies the checker's code and the log up to this size; empty if either is unavailable. */
    private Optional<String> describePosition(long size) {
        return leaves.apply(size - 1)
                .flatMap(last -> CommitConformance.version()
                        .map(code -> size + " " + RecordDigests.hash(last.publicPart()) + " " + code
                                + (roster.isShared() ? " with rows" : "")));
    }

    private CommitConformance restoreChecker() {
        CheckerStateStore store = new CheckerStateStore() {
            @Override
            public Optional<byte[]> get(String name) {
                return state.get("checker " + name);
            }

            @Override
            public void put(String name, byte[] value) {
                state.put("checker " + name, value);
            }

            @Override
            public byte[] entry(long leaf) {
                return readAccepted(leaf).json();
            }
        };
        return new CommitConformance(index::findFile, store, leaf -> disclose(readAccepted(leaf)), state.get(SNAPSHOT));
    }

    private OpenedRecord readAccepted(long leaf) {
        try {
            return open(leaves.apply(leaf).orElseThrow(), plain -> PrivatePart.decode(plain, schema));
        } catch (RuntimeException e) {
            throw state.fail(e);
        }
    }

    private OpenedRecord open(Leaf leaf, Function<byte[], PrivatePart> decoder) {
        byte[] plain =
                leaf.privatePart().length == 0 ? leaf.privatePart() : cipher.decrypt(leaf.id(), leaf.privatePart());
        return OpenedRecord.of(leaf.publicPart(), plain, decoder);
    }

    @Override
    public long size() {
        return checker.next();
    }

    @Override
    public void replay(Leaf leaf) {
        OpenedRecord record = readAccepted(leaf.index());
        if (record.header().path("kind").asString("").equals("roster")) {
            state.put(ROSTER, record.transitions().getFirst().text("text").getBytes(StandardCharsets.UTF_8));
        }
        MemberRoster then = findReplayedRoster();
        add(new CheckedRecord(record, disclose(record), applyRows(leaf, record, then)), then);
    }

    /** A leaf must leave the state that it left when it was validated, whatever rosters have followed. */
    private MemberRoster findReplayedRoster() {
        String text = state.get(ROSTER)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .orElse("");
        if (!replayed.getKey().equals(text)) {
            replayed = Map.entry(text, text.isEmpty() ? roster : RosterParser.parse(text));
        }
        return replayed.getValue();
    }

    /** A sole organisation owns all rows, so it keeps no copy of them. */
    private Optional<RowValidator> applyRows(Leaf leaf, OpenedRecord record, MemberRoster inForce) {
        return roster.isShared()
                ? Optional.of(new RowValidator(state, index, inForce, leaf, record))
                : Optional.empty();
    }

    @Override
    public Optional<Violation> precheck(Leaf candidate) {
        return findViolation(candidate, false);
    }

    @Override
    public Optional<Violation> validate(Leaf candidate) {
        return findViolation(candidate, true);
    }

    /** A record with the variables that its rows hold, and with its changes to the rows. */
    private record CheckedRecord(OpenedRecord record, DisclosedValues values, Optional<RowValidator> rows) {}

    private Optional<Violation> findViolation(Leaf candidate, boolean accept) {
        Optional<String> executor = Optional.empty();
        try {
            RecordRules rules = new RecordRules(index, roster);
            OpenedRecord record = guard(() -> open(candidate, plain -> PrivatePart.decodeUntrusted(plain, schema)));
            executor = guard(() -> rules.authenticate(candidate, record));
            CheckedRecord checked = guard(() -> checkRules(rules, candidate, record));
            if (accept) {
                checkEvents(checked);
            }
            return Optional.empty();
        } catch (InvalidRecordException e) {
            return Optional.of(new Violation(e.violation().rule(), e.violation().detail(), executor));
        }
    }

    private CheckedRecord checkRules(RecordRules rules, Leaf candidate, OpenedRecord record)
            throws InvalidRecordException {
        rules.check(record);
        List<CommittedValue> values = record.committedValues(index.firstSalt(record));
        for (CommittedValue value : values) {
            require(
                    value.opened().isPresent()
                            || !isCaseData(record.transitions().get(value.transition())),
                    Rule.VALUES,
                    "its rows do not hold the committed value of " + value.name());
        }
        Optional<RowValidator> rows = applyRows(candidate, record, roster);
        if (rows.isPresent() && !record.executor().isEmpty()) {
            Set<String> repaired = rows.get().check();
            new ConsortiumClock(state, roster).check(record);
            CaseRowRules.check(record, values, rows.get(), index, checker, repaired);
        }
        return new CheckedRecord(record, disclose(record, values), rows);
    }

    private interface Check<T> {
        T run() throws InvalidRecordException;
    }

    /** Runs a check that may fail in any way on a malformed record. */
    private <T> T guard(Check<T> check) throws InvalidRecordException {
        try {
            return check.run();
        } catch (RuntimeException | StackOverflowError malformed) {
            state.requireHealthy();
            // Other messages may quote the record.
            boolean plain = malformed instanceof LedgerException.Unreadable
                    || malformed.getClass() == IllegalArgumentException.class;
            throw new InvalidRecordException(
                    Rule.FORMAT,
                    "it cannot be read: "
                            + (plain
                                    ? malformed.getMessage()
                                    : malformed.getClass().getSimpleName()));
        }
    }

    private static boolean isCaseData(ParsedTransition event) {
        return event.type().equals("variable") || event.type().equals("entered");
    }

    private void checkEvents(CheckedRecord checked) throws InvalidRecordException {
        try {
            CommitConformance.Result result = add(checked, roster);
            require(
                    result.objection().isEmpty(),
                    Rule.EVENTS,
                    result.objection().orElse(""));
            // An organisation recognises a decision by this form, and signs only the one that its user has made.
            require(
                    checked.record().decisions().equals(result.completedUserTasks()),
                    Rule.EVENTS,
                    "it completes a task without saying so");
        } catch (InvalidRecordException e) {
            revert();
            throw e;
        } catch (LedgerException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError unchecked) {
            revert();
            throw new InvalidRecordException(
                    Rule.EVENTS,
                    "the checker fails on it: " + unchecked.getClass().getSimpleName());
        }
    }

    private void revert() {
        state.rollback();
        checker = restoreChecker();
    }

    private CommitConformance.Result add(CheckedRecord checked, MemberRoster inForce) {
        index.add(checked.record());
        checked.rows().ifPresent(RowValidator::store);
        new ConsortiumClock(state, inForce).add(checked.record());
        try {
            CommitConformance.Result result = checker.read(checked.record().json(), checked.values());
            state.requireHealthy();
            return result;
        } catch (CheckerStateStore.StateMismatchException e) {
            throw state.fail(e);
        }
    }

    private DisclosedValues disclose(OpenedRecord record) {
        return disclose(record, record.committedValues(index.firstSalt(record)));
    }

    /** Personal variables stay unknown, because their keys are not in the log. */
    private static DisclosedValues disclose(OpenedRecord record, List<CommittedValue> values) {
        Map<Integer, Map<String, Object>> variables = new HashMap<>();
        for (CommittedValue value : values) {
            value.opened()
                    .filter(_ ->
                            record.transitions().get(value.transition()).type().equals("variable"))
                    .map(opened -> StoredVariable.parse(opened.value()))
                    .filter(stored -> !stored.isPersonal())
                    .ifPresent(stored -> variables
                            .computeIfAbsent(value.transition(), _ -> new HashMap<>())
                            .put(value.name(), stored.value()));
        }
        return new DisclosedValues(variables, Map.of(), Map.of());
    }

    @Override
    public boolean isErasable(String subjectId) {
        return SubjectKeyRules.isErasable(state, subjectId, new ConsortiumClock(state, roster).latestAccepted());
    }

    @Override
    public void save() {
        state.put(SNAPSHOT, checker.snapshot());
        describePosition(size()).ifPresent(position -> state.put(POSITION, position.getBytes(StandardCharsets.UTF_8)));
        state.commit();
    }

    @Override
    public void close() {
        state.close();
    }
}

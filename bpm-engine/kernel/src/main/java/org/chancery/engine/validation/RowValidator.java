package org.chancery.engine.validation;

import static org.chancery.engine.spi.conformance.InvalidRecordException.require;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.gate.ActiveSchemaVersion;
import org.chancery.engine.gate.OpenedRecord;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.SchemaModules;
import org.chancery.engine.rowimage.SchemaVersions;
import org.chancery.engine.spi.conformance.InvalidRecordException;
import org.chancery.engine.spi.conformance.RecordedRows;
import org.chancery.engine.spi.conformance.RowChange;
import org.chancery.engine.spi.conformance.RowRuleExtension;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.engine.spi.record.RecordDigests;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.MemberScope;
import org.chancery.ledger.Violation.Rule;

/**
 * Validates the rows of one record on a shared ledger, against a copy of all rows that is built from the log. Nothing is
 * stored before {@link #store}. Not thread-safe.
 */
final class RowValidator implements RecordedRows {
    /** Recovery reads the latest markers, so archiving must leave this many. */
    private static final long RETAINED_MARKERS = 2_000;

    private static final String ACCOUNT_SEQUENCE = "account sequence";
    private static final String ARCHIVED = "archived ";
    private static final String HISTORY = "history ";
    private static final String OPEN = "open ";
    /** The history tables in which a row must not replace one of another case, or an earlier one. */
    private static final Set<String> INDEXED_HISTORY = Set.of("ACT_HI_PROCINST", "ACT_HI_TASKINST", "ACT_HI_VARINST");

    private final GatedSchema tables = InstalledSchema.INSTANCE.tables();
    private static final List<RowRuleExtension> MODULES = EngineModules.installed().stream()
            .filter(RowRuleExtension.class::isInstance)
            .map(RowRuleExtension.class::cast)
            .toList();

    private final ValidatorStateFile state;
    private final MemberRoster roster;
    private final Map<String, List<RowChangeSet.Entry>> changed;
    private final Map<String, String> caseNumbers = new HashMap<>();
    private final Leaf leaf;
    private final OpenedRecord record;
    private final RowChangeSet rows;
    private final OwnershipRules owners;
    private final SubjectKeyRules keys;

    RowValidator(ValidatorStateFile state, RecordIndex index, MemberRoster roster, Leaf leaf, OpenedRecord record) {
        this.state = state;
        this.leaf = leaf;
        this.record = record;
        rows = new RowChangeSet(state, InstalledSchema.INSTANCE.constraints());
        rows.apply(record.part());
        owners = new OwnershipRules(state, roster, record, rows);
        keys = new SubjectKeyRules(state, record, this, owners);
        this.roster = roster;
        changed = rows.written().stream()
                .filter(RowChangeSet.Entry::isChanged)
                .collect(Collectors.groupingBy(row -> row.table.name()));
        record.part()
                .cases()
                .forEach(number -> index.findSalt(record, number)
                        .ifPresent(salt -> caseNumbers.put(RecordDigests.pseudonym(salt, number), number)));
    }

    @Override
    public List<ParsedTransition> events() {
        return record.transitions();
    }

    @Override
    public List<RowChange> changes(String table) {
        return changedRows(table).stream().map(RowChangeSet.Entry::toChange).toList();
    }

    List<RowChangeSet.Entry> changedRows(String table) {
        return changed.getOrDefault(table, List.of());
    }

    List<RowChangeSet.Entry> changedRows(RowOwner.Type owner) {
        return rows.written().stream()
                .filter(row -> row.isChanged() && row.isGovernedBy(owner) && !owners.isException(row))
                .toList();
    }

    @Override
    public RowChange find(String table, Object... key) {
        return rows.find(tables.require(table), key).toChange();
    }

    @Override
    public String caseNumber(ParsedTransition event) {
        return caseNumbers.getOrDefault(event.inherited("case"), "");
    }

    @Override
    public MemberScope executor() {
        return new MemberScope(
                Optional.of(roster),
                roster.findByName(record.executor()).orElseThrow().node());
    }

    @Override
    public boolean ownsCase(String number) {
        return owners.findCase(number).filter(owners::isExecutor).isPresent();
    }

    /** Returns whether an earlier record has one of the {@linkplain CaseValueRules#factsOf facts}. */
    boolean remembers(String fact) {
        return state.contains(fact);
    }

    /** Returns whether an earlier record has left this activity instance open. A case's own process has no tag. */
    boolean wasOpen(String caseNumber, String tag) {
        return state.contains(OPEN + caseNumber + " " + tag);
    }

    /** Returns the numbers of the cases that the record repairs with the others' approval. */
    Set<String> check() throws InvalidRecordException {
        long base = record.header().path("base").asLong(0);
        require(base <= leaf.index(), Rule.FORMAT, "it was executed on a longer log");
        for (RowChangeSet.Entry row : rows.written()) {
            require(
                    row.before.stream().allMatch(old -> old.version() < base),
                    Rule.CONFLICT,
                    "a row of " + row.table.name() + " has changed since it was executed");
        }
        require(rows.problem().isEmpty(), Rule.ROWS, rows.problem().orElse(""));
        require(
                Stream.of("CH_CASE", "CH_CASE_SALT")
                        .flatMap(record::images)
                        .noneMatch(row -> "".equals(row.key()[0]) || "".equals(row.value("NUMBER_"))),
                Rule.ROWS,
                "its case has no number");
        checkSchemaVersions();
        Set<String> repaired = new SharedChangeRules(record, this, roster).check();
        owners.check();
        keys.check();
        checkArchive();
        checkJobs();
        checkCounters();
        checkHistory();
        new SystemMapRules(state, record, this).check();
        for (RowRuleExtension module : MODULES) {
            module.checkRows(this);
        }
        return repaired;
    }

    /** A node's database lacks the tables of a feature that is not enabled. */
    private void checkSchemaVersions() throws InvalidRecordException {
        for (Map.Entry<String, Integer> needed : record.part().versions().entrySet()) {
            String module = needed.getKey();
            boolean implied = needed.getValue() == SchemaVersions.FIRST
                    && (!SchemaModules.features().contains(module)
                            || !isActive("core/1") && ActiveSchemaVersion.UNRECORDED_FEATURES.contains(module));
            require(
                    implied || isActive(module + "/" + needed.getValue()),
                    Rule.ROWS,
                    "its version of " + module + " is not active");
        }
    }

    private boolean isActive(String version) {
        return rows.find(tables.require("CH_REGISTER"), "chancery.schema", version)
                .isLive();
    }

    private void checkArchive() throws InvalidRecordException {
        for (Map.Entry<String, List<RowImage>> group : record.part().archived().entrySet()) {
            String number =
                    owners.findRoot(group.getKey()).map(RowOwner::caseNumber).orElse("");
            RowChangeSet.Entry file = rows.find(tables.require("CH_CASE"), number);
            require(
                    !number.isEmpty()
                            && file.written
                            && file.archived
                            && file.after().orElseThrow().get("ENDED_AT_") != null
                            && group.getValue().stream()
                                    .allMatch(row -> caseOf(row).equals(number)),
                    Rule.ROWS,
                    "it archives something other than an ended case");
        }
        Map<String, Long> restored =
                record.part().restored().stream().collect(Collectors.groupingBy(this::caseOf, Collectors.counting()));
        for (Map.Entry<String, Long> count : restored.entrySet()) {
            require(
                    state.getLong(ARCHIVED + count.getKey()) == count.getValue(),
                    Rule.ROWS,
                    "it restores a part of a case");
        }
        require(
                changedRows("CH_ARCHIVE").stream().allMatch(row -> row.key[0].equals(0L)),
                Rule.ROWS,
                "it adds a second archive");
        RowChangeSet.Entry archive = rows.find(tables.require("CH_ARCHIVE"), 0L);
        long oldest = archive.after().map(row -> row.number("MARKERS_FROM_")).orElse(-1L);
        if (archive.isChanged() || !record.part().archived().isEmpty()) {
            StoredRow old = archive.before.orElseThrow();
            require(
                    archive.after()
                                    .filter(row -> row.number("RECORDS_") == old.number("RECORDS_") + 1)
                                    .isPresent()
                            && oldest >= old.number("MARKERS_FROM_")
                            && oldest <= Math.max(old.number("MARKERS_FROM_"), leaf.index() - RETAINED_MARKERS),
                    Rule.ROWS,
                    "it miscounts the archive");
        }
        for (RowImage image : record.part().images()) {
            if (GatedSchema.isMarkerTable(image.table().name())) {
                require(
                        image.table().name().equals("CH_LEAF")
                                && image.change() == RowImage.Change.DELETE
                                && rows.find(image.table(), image.key()).before.stream()
                                        .allMatch(marker -> marker.number("LEAF_") > 0
                                                && marker.number("LEAF_") < oldest
                                                && !marker.text("KIND_").equals("deployment")),
                        Rule.ROWS,
                        "it changes a leaf's marker");
            }
        }
    }

    /** Whoever inherits a service runs its jobs, and a job's configuration can name anything. */
    private void checkJobs() throws InvalidRecordException {
        for (RowChange job : changes("ACT_RU_JOB")) {
            RowChange.Row row = job.row();
            require(
                    !row.text("PROCESS_INSTANCE_ID_").isEmpty()
                            || row.text("EXECUTION_ID_").isEmpty()
                                    && row.text("HANDLER_TYPE_").equals("timer-start-event")
                                    && row.text("HANDLER_CFG_").equals(row.text("PROCESS_DEF_KEY_")),
                    Rule.ROWS,
                    "it has a job without a case that does not open one");
        }
    }

    private String caseOf(RowImage image) {
        return rows.find(image.table(), image.key())
                .before
                .map(row -> row.owner().caseNumber())
                .orElse("");
    }

    /** Every organisation uses the counters, and numbers the changes of accounts, so none may repeat or skip a value. */
    private void checkCounters() throws InvalidRecordException {
        long sequence = state.getLong(ACCOUNT_SEQUENCE);
        Map<Object, Long> counters = new HashMap<>();
        for (RowImage image : record.part().images()) {
            if (image.table().name().equals("CH_ACCOUNT")) {
                require(
                        Long.valueOf(++sequence).equals(image.value("SEQUENCE_")) && image.value("ORG_") != null,
                        Rule.ROWS,
                        "it changes an account without its department or the next number");
            } else if (image.table().name().equals("CH_COUNTER") && !image.isLock()) {
                long last = rows.find(image.table(), image.key())
                        .before
                        .map(row -> row.number("VALUE_"))
                        .orElse(0L);
                require(
                        Long.valueOf(last + counters.merge(image.key()[0], 1L, Long::sum))
                                .equals(image.value("VALUE_")),
                        Rule.ROWS,
                        "it does not advance a counter by one");
            }
        }
    }

    private void checkHistory() throws InvalidRecordException {
        for (Map.Entry<String, List<RowImage>> group : record.part().history().entrySet()) {
            String root = group.getKey();
            if (!root.isEmpty()) {
                owners.requireExecutor(
                        owners.findRoot(root).orElse(RowOwner.of(RowOwner.Type.NOBODY)), "a case's history");
            }
            Set<Object> instances = new HashSet<>();
            for (RowImage row : group.getValue()) {
                String table = row.table().name();
                require(
                        RowChangeSet.isWellFormed(row)
                                && InstalledSchema.INSTANCE
                                        .constraints()
                                        .get(table)
                                        .accepts(row)
                                && !(INDEXED_HISTORY.contains(table)
                                        && (root.isEmpty()
                                                || row.change() == RowImage.Change.INSERT
                                                        && state.contains(HISTORY + table + row.key()[0]))),
                        Rule.ROWS,
                        "its row of " + table + " does not fit its table");
                require(
                        (table.startsWith("ACT_HI_") || table.equals("ACT_GE_BYTEARRAY"))
                                && Objects.requireNonNullElse(row.value("ROOT_PROC_INST_ID_"), root)
                                        .equals(root)
                                && (!INDEXED_HISTORY.contains(table) || isHistoryOf(root, table, row.key()[0])),
                        Rule.ROWS,
                        "it changes the history of another case");
                Stream.of("PROC_INST_ID_", "PROCESS_INSTANCE_ID_")
                        .map(row::value)
                        .filter(Objects::nonNull)
                        .forEach(instances::add);
            }
            require(
                    instances.stream().allMatch(instance -> isHistoryOf(root, "ACT_HI_PROCINST", instance)),
                    Rule.ROWS,
                    "it adds to the history of another case");
        }
    }

    private boolean isHistoryOf(String root, String table, Object id) {
        return state.get(HISTORY + table + id)
                .map(stored -> new String(stored, StandardCharsets.UTF_8).equals(root))
                .orElse(true);
    }

    /** Adds the record's changes to the copy, with the markers that each database writes for a leaf. */
    void store() {
        RowOwner anyone = RowOwner.of(RowOwner.Type.ANYONE);
        addMarker(
                "CH_LEAF",
                anyone,
                record.header().path("kind").asString(""),
                leaf.index(),
                leaf.id().toString(),
                leaf.term());
        record.part()
                .cases()
                .forEach(number ->
                        addMarker("CH_LEAF_CASE", owners.findCase(number).orElse(anyone), number, leaf.index()));
        record.part()
                .archived()
                .values()
                .forEach(group -> state.putLong(ARCHIVED + caseOf(group.getFirst()), group.size()));
        record.images("CH_ACCOUNT").forEach(row -> {
            if (row.value("SEQUENCE_") instanceof Long sequence) {
                state.putLong(ACCOUNT_SEQUENCE, sequence);
            }
        });
        record.part()
                .history()
                .forEach((root, history) -> history.stream()
                        .filter(row -> row.change() == RowImage.Change.INSERT
                                && INDEXED_HISTORY.contains(row.table().name()))
                        .forEach(row -> state.put(
                                HISTORY + row.table().name() + row.key()[0], root.getBytes(StandardCharsets.UTF_8))));
        for (ParsedTransition event : record.transitions()) {
            String instance = OPEN + caseNumber(event) + " " + event.text("instance");
            if (event.type().equals("started")) {
                state.add(instance);
            } else if (event.type().matches("completed|cancelled")
                    && (!event.text("instance").isEmpty()
                            || event.text("element").equals(event.inherited("process")))) {
                state.remove(instance);
            }
        }
        CaseValueRules.factsOf(record, this).forEach(state::add);
        keys.store();
        new SystemMapRules(state, record, this).store();
        owners.store();
        rows.store(leaf.index());
    }

    /** @param values in the order of the columns' names */
    private void addMarker(String table, RowOwner owner, Object... values) {
        RowImage marker = RowImage.insert(tables.require(table), values);
        rows.apply(marker);
        rows.find(marker.table(), marker.key()).owner = owner;
    }
}

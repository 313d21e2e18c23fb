package org.chancery.engine.conformance;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import org.chancery.audit.conformance.CheckerStateStore;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.chancery.engine.spi.conformance.ModuleChecker;
import org.chancery.ledger.LedgerException;

/** Reads a log's records in order and checks every case for conformance. Confidential records must be opened. Not thread-safe. */
public final class LedgerConformance {

    private static final int MAX_UNKNOWN_TYPES = 20;

    private final VerifiedModelCache models;

    private final TrackedCaseCache cases;
    private final DeploymentTracker deployments = new DeploymentTracker();
    private final LedgerTimeTracker times = new LedgerTimeTracker();
    private final MembershipChangeChecker nodes = new MembershipChangeChecker();
    private final AnchorChecker anchors = new AnchorChecker();
    private final SubjectErasureChecker erasures = new SubjectErasureChecker();
    private final ModuleCheckerRunner modules;
    private final InstantSource clock;
    private final List<CheckerFinding> unreadable = new ArrayList<>();
    private final Set<String> unknownTypes = new LinkedHashSet<>();
    /** Ended cases with new records since the last call to {@link #ended}. */
    private final Set<String> ended = new LinkedHashSet<>();

    /** The steps of the last record that complete a user task. */
    private final Set<Integer> completedUserTasks = new HashSet<>();

    /** What the last record has set without a reason. */
    private final List<String> unexplained = new ArrayList<>();

    private long next;

    /** Creates a checker that holds all cases in memory and trusts the log's timestamps. */
    public LedgerConformance(ModelFileSource modelSource) {
        this(modelSource, () -> Instant.MAX);
    }

    /**
     * Creates a checker that holds all cases in memory.
     *
     * @param clock the checker's clock, an upper bound on the current time regardless of record timestamps
     */
    public LedgerConformance(ModelFileSource modelSource, InstantSource clock) {
        this(modelSource, clock, Optional.empty(), Integer.MAX_VALUE);
    }

    /** @param limit the number of cases held in memory if there is a store for less recent ones */
    LedgerConformance(ModelFileSource modelSource, InstantSource clock, Optional<CheckerStateStore> store, int limit) {
        this(modelSource, clock, store, limit, _ -> DisclosedValues.NONE);
    }

    /** @param earlierValues returns again the variables that were disclosed with a leaf, to replay a stored case */
    LedgerConformance(
            ModelFileSource modelSource,
            InstantSource clock,
            Optional<CheckerStateStore> store,
            int limit,
            LongFunction<DisclosedValues> earlierValues) {
        this.clock = clock;
        modules = new ModuleCheckerRunner(store);
        models = new VerifiedModelCache(store.<ModelFileSource>map(known -> new CachingModelSource(modelSource, known))
                .orElse(modelSource));
        cases = new TrackedCaseCache(
                name -> new CaseReplayTracker(
                        name, new CaseReplayer(name, models, deployments), deployments, times, modules),
                store,
                limit,
                earlierValues);
    }

    /** Returns the pseudonyms of the cases in a record, as far as it can be parsed. */
    public static Set<String> casesIn(long leaf, byte[] json) {
        try {
            Set<String> cases = new LinkedHashSet<>();
            CheckedRecord record = CheckedRecord.parse(leaf, json);
            cases.add(record.caseName());
            record.steps().forEach(step -> cases.add(step.caseName()));
            cases.remove("");
            return cases;
        } catch (CheckedRecord.UnreadableException e) {
            return e.cases();
        }
    }

    /** Returns whether a model that was missing when needed has since become available. */
    boolean hasRecoveredModels() {
        return models.hasRecoveredModels();
    }

    /** Returns the index of the next record to read. */
    public long next() {
        return next;
    }

    /**
     * Reads the next record.
     *
     * @param leaf its index, which must be {@link #next}
     * @return the record's findings
     * @throws LedgerException if one of its cases cannot be loaded from the store now; the record is not consumed
     * @throws CheckerStateStore.StateMismatchException if a case does not match its stored summary
     */
    public List<CheckerFinding> read(long leaf, byte[] json) {
        return read(leaf, json, DisclosedValues.NONE);
    }

    /** Reads the next record as an entitled witness. Disclosed values are never stored, so use a checker without a store. */
    public List<CheckerFinding> read(long leaf, byte[] json, DisclosedValues disclosed) {
        if (leaf != next) {
            throw new IllegalArgumentException("record " + next + " is next, not " + leaf);
        }
        ParsedEntry entry = ParsedEntry.parse(leaf, json);
        Map<String, CaseReplayTracker> affected = new LinkedHashMap<>();
        entry.cases().forEach(name -> affected.put(name, cases.open(name)));
        next++;
        cases.beginEntry(affected.values(), leaf, json);
        affected.forEach((name, tracker) -> {
            Map<String, Object> fields = tracker.replay().state().fields;
            fields.clear();
            fields.putAll(disclosed.fields().getOrDefault(name, Map.of()));
        });
        entry.disclose(disclosed);
        completedUserTasks.clear();
        unexplained.clear();
        entry.steps().stream()
                .filter(step -> disclosed.falseCommitments().containsKey(step.number())
                        && affected.containsKey(step.caseName()))
                .forEach(step -> affected.get(step.caseName())
                        .replay()
                        .findings()
                        .addDeviation(
                                step,
                                "",
                                "variable-unexpected",
                                Map.of("fact", disclosed.falseCommitments().get(step.number()))));
        List<CheckerFinding> found = read(entry, affected);
        modules.onFindings(found);
        affected.values().stream()
                .filter(CaseReplayTracker::hasEnded)
                .map(CaseReplayTracker::name)
                .forEach(ended::add);
        found.stream()
                .filter(finding -> finding.kind() == CheckerFinding.Kind.RECORDED)
                .flatMap(finding -> result(finding.caseName()).stream())
                .filter(result -> result.verdict() == CaseConformance.Verdict.RECORDED
                        && result.deviations().stream().allMatch(InterventionChecker::isIntervention))
                .forEach(result -> modules.onCleared(result.caseName()));
        cases.endEntry(leaf);
        return found;
    }

    private List<CheckerFinding> read(ParsedEntry entry, Map<String, CaseReplayTracker> affected) {
        entry.time().ifPresent(time -> {
            times.observe(entry.leaf(), time);
            deployments.observeTime(entry.leaf(), times.median());
        });
        if (entry.hiddenReason().isPresent()) {
            return reportHidden(entry.leaf(), entry.hiddenReason().get(), affected);
        }
        List<CheckerFinding> found = new ArrayList<>();
        for (RecordStep step : entry.steps()) {
            Optional<CaseReplayTracker> running =
                    Optional.ofNullable(affected.get(step.caseName())).filter(tracker -> !tracker.hasEnded());
            if (MembershipChangeChecker.accepts(step)) {
                nodes.apply(step).ifPresent(found::add);
            } else if (AnchorChecker.accepts(step)) {
                anchors.apply(step).ifPresent(found::add);
            } else if (SubjectErasureChecker.accepts(step)) {
                erasures.apply(step).ifPresent(found::add);
            } else if (ParsedEntry.isDeployment(step)) {
                deployments.recordDeployment(times.correct(step));
            } else if (DeploymentTracker.isMigrationApproval(step)) {
                deployments.recordMigrationApproval(step);
            } else if (ParsedEntry.isCaseStep(step)) {
                affected.get(step.caseName()).apply(step);
                if (affected.get(step.caseName()).replay().hasCompletedUserTask()) {
                    completedUserTasks.add(step.number());
                }
            } else if (!KnownEventTypes.ALL.contains(step.type())) {
                reportUnknown(step).ifPresent(found::add);
            }
            Optional<CaseReplayer> replay = running.map(CaseReplayTracker::replay);
            boolean uncheckable = replay.filter(CaseReplayer::isUncheckable).isPresent();
            modules.add(
                    step,
                    step.type(),
                    replay.flatMap(CaseReplayer::startedTask),
                    replay.map(known -> known.participantOf(step)).orElse(""),
                    uncheckable);
            if (running.filter(CaseReplayTracker::hasEnded).isPresent()) {
                modules.add(step, ModuleChecker.CASE_ENDED, Optional.empty(), "", uncheckable);
            }
        }
        affected.values().forEach(tracker -> unexplained.addAll(tracker.replay().unexplained()));
        found.addAll(modules.endRecord(entry.leaf()));
        affected.values().forEach(tracker -> found.addAll(tracker.endEntry()));
        return found;
    }

    /** Reports an event outside a case, if it is the first of its type and the list is not full. */
    private Optional<CheckerFinding> reportUnknown(RecordStep step) {
        String name = step.type().matches("[\\w-]{1,40}") ? step.type() : "?";
        if (unknownTypes.size() >= MAX_UNKNOWN_TYPES || !unknownTypes.add(name)) {
            return Optional.empty();
        }
        unreadable.add(new CheckerFinding(
                CheckerFinding.Kind.NOT_JUDGED,
                "",
                step.leaf(),
                step.number(),
                "",
                "event-unknown",
                Map.of("type", name)));
        return Optional.of(unreadable.getLast());
    }

    /** Reports a record that does not disclose what happened, for each of its cases or without a case. */
    private List<CheckerFinding> reportHidden(long leaf, String code, Map<String, CaseReplayTracker> affected) {
        if (affected.isEmpty()) {
            CheckerFinding finding =
                    new CheckerFinding(CheckerFinding.Kind.NOT_JUDGED, "", leaf, -1, "", code, Map.of());
            unreadable.add(finding);
            return List.of(finding);
        }
        return affected.values().stream()
                .flatMap(tracker -> tracker.reportHidden(leaf, code).stream())
                .toList();
    }

    /** Returns a case's result so far; empty if it has no records. */
    public Optional<CaseConformance> result(String caseName) {
        return cases.result(caseName, this::omissions);
    }

    /**
     * Returns every case's result so far, in start order.
     *
     * @throws IllegalStateException if not all cases are in memory
     */
    public List<CaseConformance> allResults() {
        return cases.allResults(this::omissions);
    }

    /**
     * Returns results for ended cases: initially all of them, then those with new records since.
     *
     * @param limit the maximum per call; the rest are returned by later calls
     */
    List<CaseConformance> pollEnded(int limit) {
        List<String> names = ended.stream().limit(limit).toList();
        List<CaseConformance> results =
                names.stream().flatMap(name -> result(name).stream()).toList();
        names.forEach(ended::remove);
        return results;
    }

    /** For a reader that never calls {@link #pollEnded}. */
    void forgetEnded() {
        ended.clear();
    }

    VerifiedModelCache models() {
        return models;
    }

    List<String> unexplained() {
        return List.copyOf(unexplained);
    }

    Set<Integer> completedUserTasks() {
        return Set.copyOf(completedUserTasks);
    }

    /** Returns the findings for uncheckable records and unknown events that belong to no single case. */
    public List<CheckerFinding> unreadable() {
        return List.copyOf(unreadable);
    }

    /** Persists all cases and returns the remaining state that another instance needs to resume. */
    byte[] snapshot() {
        cases.persistAll();
        CheckerStateWriter out = new CheckerStateWriter().writeLong(next).writeFindings(unreadable);
        times.write(out);
        deployments.write(out);
        nodes.write(out);
        anchors.write(out);
        erasures.write(out);
        modules.save();
        out.writeStrings(unknownTypes);
        out.writeStrings(ended);
        return out.writeStrings(models.missing()).toByteArray();
    }

    /** Resumes from another instance's snapshot. The store must be the same. */
    void restore(byte[] snapshot) {
        CheckerStateReader in = new CheckerStateReader(snapshot);
        next = in.readLong();
        unreadable.addAll(in.readFindings(""));
        times.read(in);
        deployments.read(in);
        nodes.read(in);
        anchors.read(in);
        erasures.read(in);
        unknownTypes.addAll(in.readStrings());
        ended.addAll(in.readStrings());
        models.restoreMissing(in.readStrings());
    }

    /** Returns the latest entry's time, capped by the clock so that a future timestamp makes nothing overdue. */
    private Instant now() {
        Instant now = clock.instant();
        return times.latest().isBefore(now) ? times.latest() : now;
    }

    /** Finds omissions. An uncheckable case has none, because its position is unknown. */
    private List<CheckerFinding> omissions(CaseReplayTracker tracker) {
        CaseReplayer replay = tracker.replay();
        if (replay.isUncheckable()) {
            return List.of();
        }
        try {
            return new OmissionChecker(replay.state(), replay.timers())
                    .check(tracker.name(), tracker.lastLeaf(), now());
        } catch (RuntimeException | StackOverflowError e) {
            String process = tracker.model().map(ModelRef::key).orElse("");
            return List.of(new CheckerFinding(
                    CheckerFinding.Kind.NOT_JUDGED,
                    tracker.name(),
                    tracker.lastLeaf(),
                    -1,
                    process,
                    "judge-failed",
                    CheckerErrorDetails.details(e)));
        }
    }
}

package org.chancery.engine.conformance;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.ledger.JudgeMemory;
import org.chancery.ledger.LedgerException;

/** Reads a log's records in order and checks every case for conformance. Uses only public parts. Not thread-safe. */
public final class Conformance {

    private final Library library;
    private final Feel feel = new Feel();
    private final Cases cases;
    private final Deployed deployed = new Deployed();
    private final LedgerTimes times = new LedgerTimes();
    private final NodeOrders nodes = new NodeOrders();
    private final Anchors anchors = new Anchors();
    private final TenancyErasures tenancies = new TenancyErasures();
    private final InstantSource clock;
    private final List<Finding> unreadable = new ArrayList<>();
    /** Ended cases with new records since the last call to {@link #ended}. */
    private final Set<String> ended = new LinkedHashSet<>();

    private long next;

    /** Creates a checker that holds all cases in memory and trusts the log's timestamps. */
    public Conformance(ModelTexts texts) {
        this(texts, () -> Instant.MAX);
    }

    /**
     * Creates a checker that holds all cases in memory.
     *
     * @param clock the checker's clock, an upper bound on the current time regardless of record timestamps
     */
    public Conformance(ModelTexts texts, InstantSource clock) {
        this(texts, clock, Optional.empty(), Integer.MAX_VALUE);
    }

    /** @param most the number of cases held in memory if there is a store for less recent ones */
    Conformance(ModelTexts texts, InstantSource clock, Optional<JudgeMemory> memory, int most) {
        this.clock = clock;
        library = new Library(
                memory.<ModelTexts>map(known -> new KeptTexts(texts, known)).orElse(texts));
        cases = new Cases(
                name -> new Following(name, new CaseReplay(name, library, feel, deployed), deployed, times),
                memory,
                most);
    }

    /** Returns the pseudonyms of the cases in a record, as far as it can be parsed. */
    public static Set<String> casesIn(long leaf, byte[] publicPart) {
        try {
            Set<String> cases = new LinkedHashSet<>();
            PublicRecord record = PublicRecord.read(leaf, publicPart);
            cases.add(record.caseName());
            record.steps().forEach(step -> cases.add(step.caseName()));
            cases.remove("");
            return cases;
        } catch (PublicRecord.Unreadable e) {
            return e.cases();
        }
    }

    /** Returns whether a model that was missing when needed has since become available. */
    boolean couldSeeMore() {
        return library.foundSince();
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
     * @throws JudgeMemory.Contradicted if a case does not match its stored summary
     */
    public List<Finding> read(long leaf, byte[] publicPart) {
        if (leaf != next) {
            throw new IllegalArgumentException("record " + next + " is next, not " + leaf);
        }
        Telling told = Telling.of(leaf, publicPart);
        Map<String, Following> concerned = new LinkedHashMap<>();
        told.cases().forEach(name -> concerned.put(name, cases.open(name)));
        next++;
        cases.begin(concerned.values(), leaf, publicPart);
        List<Finding> found = read(told, concerned);
        concerned.values().stream()
                .filter(Following::hasEnded)
                .map(Following::name)
                .forEach(ended::add);
        cases.end(leaf);
        return found;
    }

    private List<Finding> read(Telling told, Map<String, Following> concerned) {
        told.time().ifPresent(time -> {
            times.told(told.leaf(), time);
            deployed.passes(told.leaf(), times.median());
        });
        if (told.hidden().isPresent()) {
            return unseen(told.leaf(), told.hidden().get(), concerned);
        }
        List<Finding> found = new ArrayList<>();
        for (Step step : told.steps()) {
            if (NodeOrders.isOne(step)) {
                nodes.apply(step).ifPresent(found::add);
            } else if (Anchors.isOne(step)) {
                anchors.apply(step).ifPresent(found::add);
            } else if (TenancyErasures.isOne(step)) {
                tenancies.apply(step).ifPresent(found::add);
            } else if (Telling.isDeployment(step)) {
                deployed.told(times.of(step));
            } else if (Telling.isOfCase(step)) {
                concerned.get(step.caseName()).apply(step);
            }
        }
        concerned.values().forEach(one -> found.addAll(one.end()));
        return found;
    }

    /** Reports a record that does not disclose what happened, for each of its cases or without a case. */
    private List<Finding> unseen(long leaf, String code, Map<String, Following> concerned) {
        if (concerned.isEmpty()) {
            Finding finding = new Finding(Finding.Kind.NOT_JUDGED, "", leaf, -1, "", code, Map.of());
            unreadable.add(finding);
            return List.of(finding);
        }
        return concerned.values().stream()
                .flatMap(one -> one.unseen(leaf, code).stream())
                .toList();
    }

    /** Returns a case's result so far; empty if it has no records. */
    public Optional<CaseJudgement> of(String caseName) {
        return cases.judgement(caseName, this::omissions);
    }

    /**
     * Returns every case's result so far, in start order.
     *
     * @throws IllegalStateException if not all cases are in memory
     */
    public List<CaseJudgement> all() {
        return cases.all(this::omissions);
    }

    /**
     * Returns results for ended cases: initially all of them, then those with new records since.
     *
     * @param most the maximum per call; the rest are returned by later calls
     */
    List<CaseJudgement> ended(int most) {
        List<String> names = ended.stream().limit(most).toList();
        List<CaseJudgement> judgements =
                names.stream().flatMap(name -> of(name).stream()).toList();
        names.forEach(ended::remove);
        return judgements;
    }

    /** Returns the findings for uncheckable records that belong to no single case. */
    public List<Finding> unreadable() {
        return List.copyOf(unreadable);
    }

    /** Persists all cases and returns the remaining state that another instance needs to resume. */
    byte[] putBy() {
        cases.putBy();
        PackedOut out = new PackedOut().number(next).findings(unreadable);
        times.write(out);
        deployed.write(out);
        nodes.write(out);
        anchors.write(out);
        tenancies.write(out);
        out.texts(ended);
        return out.texts(library.missing()).bytes();
    }

    /** Resumes from another instance's snapshot. The store must be the same. */
    void goOn(byte[] rest) {
        PackedIn in = new PackedIn(rest);
        next = in.number();
        unreadable.addAll(in.findings(""));
        times.read(in);
        deployed.read(in);
        nodes.read(in);
        anchors.read(in);
        tenancies.read(in);
        ended.addAll(in.texts());
        library.missed(in.texts());
    }

    /** Returns the latest entry's time, capped by the clock so that a future timestamp makes nothing overdue. */
    private Instant now() {
        Instant now = clock.instant();
        return times.newest().isBefore(now) ? times.newest() : now;
    }

    /** Finds omissions. An uncheckable case has none, because its position is unknown. */
    private List<Finding> omissions(Following following) {
        CaseReplay replay = following.replay();
        if (replay.isBlind()) {
            return List.of();
        }
        try {
            return new Omissions(replay.state(), replay.clocks()).at(following.name(), following.last(), now());
        } catch (RuntimeException | StackOverflowError e) {
            String process = following.model().map(ModelRef::key).orElse("");
            return List.of(new Finding(
                    Finding.Kind.NOT_JUDGED,
                    following.name(),
                    following.last(),
                    -1,
                    process,
                    "judge-failed",
                    JudgeFailure.details(e)));
        }
    }
}

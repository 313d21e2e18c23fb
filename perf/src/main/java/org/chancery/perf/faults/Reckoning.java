package org.chancery.perf.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.chancery.engine.AuditReport;
import org.chancery.engine.Cases;
import org.chancery.engine.Engine;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;

/**
 * Compares a client's acknowledged calls with the engine and ledger after a restart, to find lost or duplicated
 * changes.
 */
final class Reckoning {

    /** The division of every second case, and the name of its shard if there is one. */
    static final String EAST = "east";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int PAGE = 500;
    private static final long SETTLING_SECONDS = 60;
    private static final long AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** The transition types that end an activity instance, either alone or combined with its start. */
    private static final Set<String> ENDS = Set.of("completed", "passed");

    private final Engine engine;
    private final List<Engine> shards;
    private final List<String> jobs;
    private final Notebook.Notes notes;
    private final List<String> faults = new ArrayList<>();

    /**
     * @param shards the engine of each shard that {@code engine} covers
     * @param jobs the model elements that the job executor runs in every case
     */
    Reckoning(Engine engine, List<Engine> shards, List<String> jobs, Notebook.Notes notes) {
        this.jobs = jobs;
        this.shards = shards;
        this.engine = engine;
        this.notes = notes;
    }

    /** Returns all violations; empty if there are none. */
    List<String> faults() {
        acknowledgedStartsStand();
        repeatedStartsActOnce();
        jobs.forEach(this::ranOnceInEachCase);
        completionsStandOnce();
        faults.addAll(audit(shards));
        return faults;
    }

    /** Checks a further cluster node, without repeating every call again. */
    List<String> faultsOfAnother() {
        acknowledgedStartsStand();
        jobs.forEach(this::ranOnceInEachCase);
        completionsStandOnce();
        faults.addAll(audit(shards));
        return faults;
    }

    private void acknowledgedStartsStand() {
        Set<String> cases = cases();
        notes.started().forEach((key, number) -> {
            if (!cases.contains(number)) {
                faults.add("lost: case " + number + " was acknowledged for " + key);
            }
        });
    }

    /** Repeats every call. Each must return its original case and create no new one. */
    private void repeatedStartsActOnce() {
        for (String key : notes.asked()) {
            String number = FaultVictim.start(engine, key);
            String told = notes.started().getOrDefault(key, number);
            if (!told.equals(number)) {
                faults.add("twice: " + key + " answered " + told + " and then " + number);
            }
        }
        int found = cases().size();
        if (found != notes.asked().size()) {
            faults.add("twice: " + notes.asked().size() + " calls made " + found + " cases");
        }
    }

    /**
     * Checks that a job ran once per case. First waits until pending jobs are done and replayed, since the last may end
     * its case.
     */
    private void ranOnceInEachCase(String job) {
        int cases = cases().size();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SETTLING_SECONDS);
        while ((ends(job).size() < cases || engine.replayLag() > 0) && System.nanoTime() < end) {
            LockSupport.parkNanos(AGAIN_NANOS);
        }
        Map<String, Integer> runs = ends(job);
        noneTwice(job, runs);
        if (runs.size() != cases) {
            faults.add("lost: '" + job + "' ran in " + runs.size() + " cases of " + cases + "; " + engine.workload());
        }
    }

    private void noneTwice(String element, Map<String, Integer> ends) {
        ends.forEach((pseudonym, times) -> {
            if (times > 1) {
                faults.add("twice: '" + element + "' of a case (" + pseudonym + ") was completed " + times + " times");
            }
        });
    }

    /** Compares the task completions in the ledger with the ended cases in the engine. */
    private void completionsStandOnce() {
        Map<String, Integer> completions = ends("check");
        noneTwice("check", completions);
        Set<String> ended = summaries().stream()
                .filter(summary -> summary.ended().isPresent())
                .map(Cases.Summary::number)
                .collect(Collectors.toSet());
        notes.completed().stream()
                .filter(number -> !ended.contains(number))
                .forEach(number -> faults.add("lost: the completion of " + number + " was acknowledged"));
        if (ended.size() != completions.size()) {
            faults.add("the engine says that " + ended.size() + " cases have ended, the ledger tells of "
                    + completions.size() + " completions");
        }
    }

    /** Counts the completed instances of an element in the ledgers, by case pseudonym. */
    private Map<String, Integer> ends(String element) {
        Map<String, Integer> ends = new HashMap<>();
        shards.forEach(shard -> count(shard.ledger(), element, ends));
        return ends;
    }

    private static void count(Ledger ledger, String element, Map<String, Integer> ends) {
        long size = ledger.head().size();
        for (long from = 0; from < size; from += PAGE) {
            for (Leaf leaf : ledger.leaves(from, Math.min(size, from + PAGE))) {
                JsonNode record = read(leaf);
                record.path("transitions").forEach(step -> {
                    if (ENDS.contains(step.path("type").asText())
                            && step.path("element").asText().equals(element)) {
                        String named =
                                step.path("case").asText(record.path("case").asText());
                        ends.merge(named, 1, Integer::sum);
                    }
                });
            }
        }
    }

    private static JsonNode read(Leaf leaf) {
        try {
            return JSON.readTree(leaf.publicPart());
        } catch (IOException e) {
            throw new UncheckedIOException("leaf " + leaf.index(), e);
        }
    }

    /** Returns the differences between each shard's database and its full ledger. */
    static List<String> audit(List<Engine> shards) {
        return shards.stream()
                .flatMap(shard -> differences(shard).stream()
                        .map(difference -> "audit of shard " + (shards.indexOf(shard) + 1) + ": " + difference))
                .toList();
    }

    private static List<String> differences(Engine shard) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SETTLING_SECONDS);
        AuditReport report;
        long size;
        do { // the audit need not cover entries added meanwhile, such as an election barrier or another shard's anchor
            size = shard.ledger().head().size();
            report = shard.audit(FaultVictim.AUDITOR);
        } while (report.head() < size && System.nanoTime() < end);
        List<String> found = new ArrayList<>();
        report.differences().forEach(difference -> found.add(difference.toString()));
        if (report.head() < size || report.head() > shard.ledger().head().size()) {
            found.add("the database is at leaf " + report.head() + ", the ledger at " + size);
        }
        return found;
    }

    private Set<String> cases() {
        return summaries().stream().map(Cases.Summary::number).collect(Collectors.toSet());
    }

    private List<Cases.Summary> summaries() {
        List<Cases.Summary> all = new ArrayList<>();
        for (int offset = 0; ; offset += PAGE) {
            List<Cases.Summary> page = engine.cases().list(FaultVictim.APPLICANT, "", offset, PAGE);
            all.addAll(page);
            if (page.size() < PAGE) {
                return all;
            }
        }
    }

    static Map<String, Object> form(String key) {
        return Map.of("title", key, "name", "somebody", "division", key.hashCode() % 2 == 0 ? EAST : "west");
    }
}

package org.chancery.engine.conformance;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.chancery.audit.conformance.CheckerStateStore;
import org.chancery.engine.spi.conformance.CheckerFinding;

/**
 * Runs the witnesses' checker for a member that validates records before it applies them. The member also knows the
 * variables that a record withholds, except personal ones. There is no undo: after rejecting a record, restore the last
 * snapshot in a new instance. Not thread-safe.
 */
public final class CommitConformance {

    private static final int CASES_IN_MEMORY = 5_000;

    /** After each of these, the rest of the case could not be checked. Other unchecked steps are accepted. */
    private static final Set<String> ENDS_CHECKING = Set.of("unreadable", "model-missing", "judge-failed");

    /** A member knows every variable that a money step reads, so this means that the step has run without one. */
    private static final String MISSING_AMOUNT = "book-withheld";

    private final LedgerConformance conformance;
    private final CheckerFindingFormatter formatter = new CheckerFindingFormatter(Locale.ENGLISH);

    /**
     * What a record has done.
     *
     * @param objection the first reason to reject it, in English; a declared move or migration is none
     * @param completedUserTasks the numbers of the transitions that complete a user task
     */
    public record Result(Optional<String> objection, Set<Integer> completedUserTasks) {}

    /** @param earlierValues returns again what was passed to {@link #read} for a leaf */
    public CommitConformance(
            ModelFileSource models,
            CheckerStateStore store,
            LongFunction<DisclosedValues> earlierValues,
            Optional<byte[]> snapshot) {
        conformance =
                new LedgerConformance(models, () -> Instant.MAX, Optional.of(store), CASES_IN_MEMORY, earlierValues);
        snapshot.ifPresent(conformance::restore);
    }

    /** Identifies the checker's code. Snapshots and stored state are valid only for the same. */
    public static Optional<String> version() {
        return CheckerRulesDigest.digest();
    }

    /** Finds an element of a deployed process, by the hash of its file. */
    public Optional<ModelElement> findElement(String model, String process, String element) {
        return conformance
                .models()
                .process(new ModelRef(process, 0, model))
                .flatMap(found -> found.node(element).map(node -> ModelElement.of(found, node)));
    }

    /** Returns the forms of the staff's tasks that can follow an element. Sending a case back to it may void their answers. */
    public Set<String> findFormsAfter(String model, String process, String element) {
        ProcessModel found =
                conformance.models().process(new ModelRef(process, 0, model)).orElseThrow();
        ProcessNode target = found.node(element).orElseThrow();
        return new ReturnPath(found, target, target, _ -> true)
                .findLater()
                .filter(node -> !node.assignment().groups().isEmpty())
                .map(node -> node.assignment().form())
                .collect(Collectors.toSet());
    }

    /** Returns the index of the next record to read. */
    public long next() {
        return conformance.next();
    }

    /** @param record the opened record */
    public Result read(byte[] record, DisclosedValues values) {
        List<CheckerFinding> findings = conformance.read(next(), record, values);
        conformance.forgetEnded();
        return new Result(
                findings.stream()
                        .filter(CommitConformance::isObjection)
                        .findFirst()
                        .map(found -> found.code() + ": " + formatter.format(found))
                        .or(() -> conformance.unexplained().stream().findFirst().map("no step sets "::concat)),
                conformance.completedUserTasks());
    }

    private static boolean isObjection(CheckerFinding finding) {
        return switch (finding.kind()) {
            // The nodes verify a change of their list themselves, and any member can make the checker forget a
            // proposal.
            case DEVIATION ->
                !InterventionChecker.isIntervention(finding) && !finding.code().equals("nodes-unproposed");
            case NOT_JUDGED ->
                ENDS_CHECKING.contains(finding.code()) || finding.code().equals(MISSING_AMOUNT);
            case PREMISE, OMISSION, PROPOSED, RECORDED -> false;
        };
    }

    /** Writes the cases to the store, and returns the remaining state. */
    public byte[] snapshot() {
        return conformance.snapshot();
    }
}

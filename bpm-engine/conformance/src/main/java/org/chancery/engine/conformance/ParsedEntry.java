package org.chancery.engine.conformance;

import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A parsed ledger entry: its steps, or the cases whose steps it does not disclose.
 *
 * @param hiddenReason the reason its steps are unavailable; empty if they are available
 * @param cases its cases, in order of appearance
 * @param time the record's time, if it is a record
 */
record ParsedEntry(
        long leaf, Optional<String> hiddenReason, Set<String> cases, List<RecordStep> steps, Optional<Instant> time) {

    static ParsedEntry parse(long leaf, byte[] json) {
        return parse(leaf, json, true);
    }

    /** @param complete false for the record of a receipt, in which events and the header may be withheld */
    static ParsedEntry parse(long leaf, byte[] json, boolean complete) {
        try {
            CheckedRecord record = CheckedRecord.parse(leaf, json, complete);

            Set<String> cases = new LinkedHashSet<>();
            record.steps().stream()
                    .filter(ParsedEntry::isCaseStep)
                    .map(RecordStep::caseName)
                    .forEach(cases::add);
            return new ParsedEntry(leaf, Optional.empty(), cases, record.steps(), Optional.of(record.time()));
        } catch (CheckedRecord.UnreadableException e) {
            return new ParsedEntry(leaf, Optional.of("unreadable"), e.cases(), List.of(), Optional.empty());
        }
    }

    /** Adds withheld variables to their steps' facts. */
    ParsedEntry disclose(DisclosedValues values) {
        steps.forEach(step -> step.facts().putAll(values.variables().getOrDefault(step.number(), Map.of())));
        return this;
    }

    static boolean isDeployment(RecordStep step) {
        return step.type().equals("deployed");
    }

    /** Some events belong to the log as a whole, even if they name a case. Replaying that case must skip them too. */
    static boolean isCaseStep(RecordStep step) {
        return !step.caseName().isEmpty()
                && !isDeployment(step)
                && !MembershipChangeChecker.accepts(step)
                && !AnchorChecker.accepts(step)
                && !SubjectErasureChecker.accepts(step)
                && !DeploymentTracker.isMigrationApproval(step);
    }
}

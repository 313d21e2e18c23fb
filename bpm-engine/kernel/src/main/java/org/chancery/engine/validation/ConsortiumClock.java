package org.chancery.engine.validation;

import static org.chancery.engine.spi.conformance.InvalidRecordException.require;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.gate.OpenedRecord;
import org.chancery.engine.spi.conformance.InvalidRecordException;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.ledger.ByzantineQuorum;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.Violation.Rule;

/**
 * The time on which the organisations agree, read from the log: the latest that f + 1 of them have reached in their
 * records. At least one of those is honest, so no liar can fire a timer early by dating records ahead or behind.
 */
record ConsortiumClock(ValidatorStateFile state, MemberRoster roster) {
    private static final String TIME = "time ";

    /** A record without a case may have any time, or the organisations could not resume after a stop. */
    void check(OpenedRecord record) throws InvalidRecordException {
        Instant recorded = Instant.ofEpochMilli(timeOf(record).toEpochMilli()); // refuses a time that cannot be stored
        Instant agreed = agreedTime(signersOf(record), recorded);
        boolean dated = !record.part().cases().isEmpty() || record.has("date-rule-applied") || record.has("deployed");
        require(
                !dated
                        || Stream.concat(
                                        Stream.of(recorded),
                                        record.transitions().stream().map(ParsedTransition::at))
                                .allMatch(time ->
                                        Duration.between(agreed, time).abs().compareTo(roster.maxSkew()) <= 0),
                Rule.TIME,
                "it is dated " + recorded + ", but the organisations agree on " + agreed);
    }

    /** Returns the latest time that a record of a case may have now. */
    Instant latestAccepted() {
        return agreedTime(Set.of(), Instant.EPOCH).plus(roster.maxSkew());
    }

    private Instant agreedTime(Set<String> signers, Instant recorded) {
        return roster.members().stream()
                .map(member -> {
                    Instant last = Instant.ofEpochMilli(state.getLong(TIME + member.name()));
                    return signers.contains(member.name()) && recorded.isAfter(last) ? recorded : last;
                })
                .sorted(Comparator.reverseOrder())
                .toList()
                .get(ByzantineQuorum.toleratedLiars(roster.members().size()));
    }

    void add(OpenedRecord record) {
        for (String member : signersOf(record)) {
            state.putLong(
                    TIME + member,
                    Math.max(state.getLong(TIME + member), timeOf(record).toEpochMilli()));
        }
    }

    /** The user's organisation compares a record's time with its own clock before it signs. */
    private Set<String> signersOf(OpenedRecord record) {
        return record.executor().isEmpty()
                ? Set.of()
                : Stream.concat(
                                Stream.of(record.executor()),
                                roster.findByDepartment(record.actor("org")).map(MemberRoster.Member::name).stream())
                        .collect(Collectors.toSet());
    }

    private static Instant timeOf(OpenedRecord record) {
        return Instant.parse(record.header().path("time").asString(""));
    }
}

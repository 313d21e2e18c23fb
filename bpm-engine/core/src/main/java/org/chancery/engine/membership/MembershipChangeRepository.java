package org.chancery.engine.membership;

import java.sql.Connection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.node.ClusterNodeService.Step;
import org.chancery.engine.keyvalue.KeyValueRepository;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.ledger.MembershipChange;
import org.chancery.ledger.SignedApproval;

/** Stores membership changes and their decisions in gated registers, so rebuilds and audits cover them. */
final class MembershipChangeRepository {

    private static final int MAX_LISTED = 50;

    private static final String PROPOSALS = "chancery.node-orders";
    private static final String CHANGES = "chancery.node-changes";
    private static final String DECISIONS = "chancery.node-decisions";
    private static final String LISTS = "chancery.node-lists";

    private final KeyValueRepository registers;

    /** Any member could take a list's row for good. The nodes ignore a second change of one list anyway. */
    private final boolean shared;

    MembershipChangeRepository(Connection connection) {
        this.registers = new KeyValueRepository(connection);
        this.shared = EngineTransaction.of(connection).memberScope().isShared();
    }

    /** A proposed membership change. */
    record Proposal(String number, MembershipChange change, Step step, SignedApproval approval) {}

    /** @param approved {@code false} if declined */
    record Decision(boolean approved, Step step) {}

    String propose(MembershipChange change, Step step, SignedApproval approval) {
        String number = String.valueOf(registers.next(PROPOSALS));
        for (int i = 0; i < change.changes().size(); i++) {
            registers.putIfAbsent(CHANGES, number + " " + i, change.changes().get(i));
        }
        registers.putIfAbsent(
                PROPOSALS,
                number,
                JsonCodec.write(Map.of(
                        "list", String.valueOf(change.list()),
                        "person", step.by(),
                        "at", step.at().toString(),
                        "node", approval.member(),
                        "by", approval.by(),
                        "signature", approval.signature())));
        return number;
    }

    Optional<Proposal> find(String number) {
        return registers.find(PROPOSALS, number).map(JsonCodec::readStrings).map(value -> {
            List<String> changes = new ArrayList<>();
            for (Optional<String> next = findChangeLine(number, 0);
                    next.isPresent();
                    next = findChangeLine(number, changes.size())) {
                changes.add(next.get());
            }
            return new Proposal(
                    number,
                    new MembershipChange(Long.parseLong(value.get("list")), changes),
                    toStep(value),
                    new SignedApproval(value.get("by"), value.get("node"), value.get("signature")));
        });
    }

    private Optional<String> findChangeLine(String number, int line) {
        return registers.find(CHANGES, number + " " + line);
    }

    /** Newest first. */
    List<Proposal> findRecent() {
        long last = registers.current(PROPOSALS);
        return LongStream.range(0, Math.min(last, MAX_LISTED))
                .mapToObj(back -> find(String.valueOf(last - back)))
                .flatMap(Optional::stream)
                .toList();
    }

    Optional<Decision> findDecision(String number) {
        return registers
                .find(DECISIONS, number)
                .map(JsonCodec::readStrings)
                .map(value -> new Decision(Boolean.parseBoolean(value.get("ordered")), toStep(value)));
    }

    /** @return {@code false}, without changes, if it is already decided or another proposal changed the same list */
    boolean decide(Proposal change, boolean approved, Step step) {
        String value = JsonCodec.write(Map.of(
                "ordered", String.valueOf(approved),
                "person", step.by(),
                "at", step.at().toString(),
                "node", step.node()));
        return (!approved
                        || shared
                        || registers.putIfAbsent(
                                LISTS, String.valueOf(change.change().list()), change.number()))
                && registers.putIfAbsent(DECISIONS, change.number(), value);
    }

    private static Step toStep(Map<String, String> value) {
        return new Step(value.get("person"), value.get("node"), Instant.parse(value.get("at")));
    }
}

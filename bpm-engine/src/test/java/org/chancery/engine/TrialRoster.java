package org.chancery.engine;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.chancery.engine.trial.TrialLine;
import org.chancery.ledger.NodeOrder;
import org.chancery.ledger.Roster;
import org.chancery.ledger.Voucher;

/** Cluster membership without real nodes. {@code voter-1} leads; the test sets where users are signed in. */
public class TrialRoster extends TrialLine implements Roster {

    volatile String signedInAt = "voter-1";
    volatile long number;
    volatile Optional<Objection> objection = Optional.empty();

    TrialRoster() {
        this("voter-1", new HashMap<>());
    }

    /** @param answerers request handlers by member and topic, shared by all members */
    public TrialRoster(String self, Map<String, UnaryOperator<byte[]>> answerers) {
        super(self, answerers);
    }

    @Override
    public Roster roster() {
        return this;
    }

    @Override
    public long number() {
        return number;
    }

    @Override
    public List<Node> nodes() {
        return List.of(new Node("voter-1", "127.0.0.1:7001", "ab", true));
    }

    @Override
    public Voucher propose(NodeOrder order, String personId) {
        return new Voucher(name(personId), signedInAt, UUID.randomUUID().toString());
    }

    @Override
    public Voucher confirm(NodeOrder order, Voucher proposed, String personId) {
        return propose(order, personId);
    }

    @Override
    public Optional<Objection> objection(NodeOrder order) {
        return objection;
    }

    @Override
    public Optional<Objection> objection(NodeOrder order, Voucher proposed, Voucher confirmed) {
        return proposed.member().equals(confirmed.member())
                ? Optional.of(new Objection("same-member", Map.of("node", proposed.member())))
                : objection;
    }

    @Override
    public Map<String, Object> told(NodeOrder order, Voucher proposed, Voucher confirmed) {
        return Map.of(
                "list", String.valueOf(order.list()),
                "changes", order.changes(),
                "proposed", proposed.told(),
                "confirmed", confirmed.told());
    }

    private static String name(String personId) {
        return "name-" + Integer.toHexString(personId.hashCode());
    }
}

package org.chancery.engine;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.chancery.engine.fixtures.FakeClusterMessaging;
import org.chancery.ledger.ClusterMembership;
import org.chancery.ledger.MembershipChange;
import org.chancery.ledger.SignedApproval;

/** Cluster membership without real nodes. {@code voter-1} leads; the test sets where users are signed in. */
public class FakeClusterMembership extends FakeClusterMessaging implements ClusterMembership {

    volatile String signedInAt = "voter-1";
    volatile long number;
    volatile Optional<Rejection> objection = Optional.empty();

    FakeClusterMembership() {
        this("voter-1", new HashMap<>());
    }

    /** @param handlers request handlers by member and topic, shared by all members */
    public FakeClusterMembership(String self, Map<String, UnaryOperator<byte[]>> handlers) {
        super(self, handlers);
    }

    @Override
    public ClusterMembership membership() {
        return this;
    }

    @Override
    public long version() {
        return number;
    }

    @Override
    public List<Node> nodes() {
        return List.of(new Node("voter-1", "127.0.0.1:7001", "ab", true));
    }

    @Override
    public SignedApproval propose(MembershipChange change, String personId) {
        return new SignedApproval(name(personId), signedInAt, UUID.randomUUID().toString());
    }

    @Override
    public SignedApproval confirm(MembershipChange change, SignedApproval proposed, String personId) {
        return propose(change, personId);
    }

    @Override
    public Optional<Rejection> validate(MembershipChange change) {
        return objection;
    }

    @Override
    public Optional<Rejection> validate(MembershipChange change, SignedApproval proposed, SignedApproval confirmed) {
        return proposed.member().equals(confirmed.member())
                ? Optional.of(new Rejection("same-member", Map.of("node", proposed.member())))
                : objection;
    }

    @Override
    public Map<String, Object> transitionFields(
            MembershipChange change, SignedApproval proposed, SignedApproval confirmed) {
        return Map.of(
                "list", String.valueOf(change.list()),
                "changes", change.changes(),
                "proposed", proposed.toFields(),
                "confirmed", confirmed.toFields());
    }

    private static String name(String personId) {
        return "name-" + Integer.toHexString(personId.hashCode());
    }
}

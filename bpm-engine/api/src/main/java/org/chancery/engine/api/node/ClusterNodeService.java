package org.chancery.engine.api.node;

import static org.chancery.engine.api.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.api.Actor.Role.AUDITOR;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Permission;
import org.chancery.ledger.ClusterMembership;

/**
 * Manages cluster membership. A change needs two administrators: one proposes it, and another, signed in on a different
 * node, confirms the same changes. Each step is a ledger record, from which every node applies the change.
 */
public interface ClusterNodeService {

    /** Returns the nodes and the latest change requests. Restricted to administrators and auditors. */
    @Permission(
            roles = {ADMINISTRATOR, AUDITOR},
            denial = "nodes.administrators-only")
    Overview overview(Actor actor);

    /**
     * Proposes a membership change.
     *
     * @param changes see {@link org.chancery.ledger.MembershipChange}
     * @return the request number
     * @throws EngineException.NotPermitted if the user is not authorised or the change cannot be applied; the code
     *     gives the reason, and {@code nodes.no-quorum} lists the unreachable nodes
     */
    @Permission(roles = ADMINISTRATOR, denial = "nodes.administrators-only")
    String propose(Actor actor, List<String> changes);

    /** Withdraws or declines a change request. */
    @Permission(roles = ADMINISTRATOR, denial = "nodes.administrators-only")
    void decline(Actor actor, String requestNumber);

    /**
     * Confirms another user's proposal. The nodes then apply it automatically; a new node votes once it has caught up.
     *
     * @param changes the changes that the user reviewed; must match the proposal
     * @throws EngineException.NotPermitted as for {@link #propose}; {@code nodes.same-person} or
     *     {@code nodes.same-member} if a different user or sign-in node is required
     */
    @Permission(roles = ADMINISTRATOR, denial = "nodes.administrators-only")
    void confirm(Actor actor, String requestNumber, List<String> changes);

    /** The state of a change request. */
    enum State {
        PROPOSED,
        DECLINED,
        ORDERED,
        /** Another request has changed the membership since; this one must be proposed again. */
        STALE
    }

    /**
     * @param cluster whether the node belongs to a cluster; if not, membership cannot be changed
     * @param proposals newest first, at most fifty
     */
    record Overview(
            boolean cluster, List<ClusterMembership.Node> nodes, List<ChangeRequest> proposals, Version version) {
        public Overview {
            nodes = List.copyOf(nodes);
            proposals = List.copyOf(proposals);
        }
    }

    /**
     * Schema versions (ADR 0030).
     *
     * @param inForce the active version of the engine's schema according to the ledger
     * @param newest the latest version this node supports; the change {@code upgrade N} activates it
     * @param upgrades the changes that activate what this node has and the ledger does not, such as {@code enable voting}
     */
    record Version(int inForce, int newest, List<String> upgrades) {

        public Version {
            upgrades = List.copyOf(upgrades);
        }
    }

    /** @param decided who confirmed or declined it */
    record ChangeRequest(String number, List<String> changes, State state, Step proposed, Optional<Step> decided) {
        public ChangeRequest {
            changes = List.copyOf(changes);
        }
    }

    /**
     * @param by person id
     * @param node the node on which the user was signed in
     */
    record Step(String by, String node, Instant at) {}
}

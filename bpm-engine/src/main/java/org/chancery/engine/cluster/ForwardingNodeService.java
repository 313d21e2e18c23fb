package org.chancery.engine.cluster;

import java.util.List;
import java.util.Map;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.ClusterNodeService;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.membership.MembershipApprovalService;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.MembershipChange;
import org.chancery.ledger.SignedApproval;

/** Handles membership changes: this node signs its users' approvals, and the leader stores and decides them. */
record ForwardingNodeService(MembershipApprovalService local, ClusterMessaging members, LeaderForwarder forwarder)
        implements ClusterNodeService {

    @Override
    public Overview overview(Actor actor) {
        if (!actor.hasRole(Role.ADMINISTRATOR) && !actor.hasRole(Role.AUDITOR)) {
            throw new NotPermitted("nodes.administrators-only", Map.of());
        }
        return new Overview(true, members.membership().nodes(), local.listChanges(), local.version());
    }

    @Override
    public String propose(Actor actor, List<String> changes) {
        MembershipChange request = new MembershipChange(members.membership().version(), changes);
        SignedApproval approval = local.signProposal(actor, request);
        return forwarder.execute(new EngineCommand.ProposeNodes(actor, request, approval));
    }

    @Override
    public void decline(Actor actor, String request) {
        forwarder.execute(new EngineCommand.DeclineNodes(actor, request, members.self()));
    }

    @Override
    public void confirm(Actor actor, String request, List<String> changes) {
        SignedApproval approval = local.signConfirmation(actor, request, changes);
        forwarder.execute(new EngineCommand.ConfirmNodes(actor, request, approval));
    }
}

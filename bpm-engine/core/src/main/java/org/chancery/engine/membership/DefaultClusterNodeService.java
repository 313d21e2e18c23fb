package org.chancery.engine.membership;

import java.util.List;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.ClusterNodeService;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.MembershipChange;
import org.chancery.ledger.SignedApproval;

/** Handles membership changes: this node signs its users' approvals, and the leader stores and decides them. */
public record DefaultClusterNodeService(MembershipApprovalService approvals, ClusterMessaging members)
        implements ClusterNodeService {

    @Override
    public Overview overview(Actor actor) {
        return new Overview(true, members.membership().nodes(), approvals.listChanges(), approvals.version());
    }

    @Override
    public String propose(Actor actor, List<String> changes) {
        MembershipChange request = new MembershipChange(members.membership().version(), changes);
        SignedApproval approval = approvals.signProposal(actor, request);
        return approvals.propose(actor, request, approval);
    }

    @Override
    public void decline(Actor actor, String request) {
        approvals.decline(actor, request, members.self());
    }

    @Override
    public void confirm(Actor actor, String request, List<String> changes) {
        SignedApproval approval = approvals.signConfirmation(actor, request, changes);
        approvals.confirm(actor, request, approval);
    }
}

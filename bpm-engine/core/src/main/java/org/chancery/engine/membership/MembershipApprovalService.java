package org.chancery.engine.membership;

import static org.chancery.engine.api.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.api.Permission.Check.NODE;
import static org.chancery.engine.api.Permission.Check.OBJECT;

import java.util.List;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.node.ClusterNodeService.ChangeRequest;
import org.chancery.engine.api.node.ClusterNodeService.Version;
import org.chancery.ledger.MembershipChange;
import org.chancery.ledger.SignedApproval;

/** The steps of a membership change: a user's node signs their approval, and the leader stores and decides it. */
public interface MembershipApprovalService {

    @Permission(NODE)
    Version version();

    /** Returns the membership changes, newest first. */
    @Permission(NODE)
    List<ChangeRequest> listChanges();

    /** Signs the approval of an administrator who confirms on this node after reviewing these changes. */
    @Permission(roles = ADMINISTRATOR, denial = "nodes.administrators-only")
    SignedApproval signConfirmation(Actor actor, String number, List<String> changes);

    /** Signs the approval of an administrator who proposes a change on this node. */
    @Permission(roles = ADMINISTRATOR, denial = "nodes.administrators-only")
    SignedApproval signProposal(Actor actor, MembershipChange change);

    /** @return the number of the proposal */
    @Permission(roles = ADMINISTRATOR, denial = "nodes.administrators-only")
    @Command(value = "membership.propose", onRetry = "findProposal", executor = Command.Executor.LEADER)
    String propose(Actor actor, MembershipChange change, SignedApproval approval);

    /** Returns the number of the proposal that was made with this approval. */
    @Permission(roles = ADMINISTRATOR, denial = "nodes.administrators-only")
    String findProposal(Actor actor, MembershipChange change, SignedApproval approval);

    /** @param node the node where the actor is signed in */
    @Permission(roles = ADMINISTRATOR, denial = "nodes.administrators-only")
    @Command(value = "membership.decline", executor = Command.Executor.LEADER)
    void decline(Actor actor, String number, String node);

    @Permission(value = OBJECT, roles = ADMINISTRATOR, denial = "nodes.administrators-only")
    @Command(value = "membership.confirm", executor = Command.Executor.LEADER)
    void confirm(Actor actor, String number, SignedApproval approval);
}

package org.chancery.engine.cluster;

import java.util.List;
import java.util.Map;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Nodes;
import org.chancery.engine.membership.NodeDesk;
import org.chancery.ledger.Members;
import org.chancery.ledger.NodeOrder;
import org.chancery.ledger.Voucher;

/** Handles membership changes: this node signs its users' approvals, and the leader stores and decides them. */
record EveryNodes(NodeDesk own, Members members, Errands errands) implements Nodes {

    @Override
    public Overview overview(Actor actor) {
        if (!actor.is(Role.ADMINISTRATOR) && !actor.is(Role.AUDITOR)) {
            throw new NotPermitted("nodes.administrators-only", Map.of());
        }
        return new Overview(true, members.roster().nodes(), own.orders(), own.version());
    }

    @Override
    public String propose(Actor actor, List<String> changes) {
        NodeOrder order = new NodeOrder(members.roster().number(), changes);
        Voucher voucher = own.vouch(actor, order);
        return errands.perform(new Act.ProposeNodes(actor, order, voucher));
    }

    @Override
    public void decline(Actor actor, String order) {
        errands.perform(new Act.DeclineNodes(actor, order, members.self()));
    }

    @Override
    public void confirm(Actor actor, String order, List<String> changes) {
        Voucher voucher = own.vouch(actor, order, changes);
        errands.perform(new Act.ConfirmNodes(actor, order, voucher));
    }
}

package org.chancery.engine.cluster;

import java.util.Optional;
import org.chancery.engine.Cases;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Erasures;
import org.chancery.engine.Ledgers;
import org.chancery.engine.Models;
import org.chancery.engine.Nodes;
import org.chancery.engine.Seals;
import org.chancery.engine.Tasks;
import org.chancery.engine.Workbench;
import org.chancery.engine.Workplace;
import org.chancery.engine.membership.NodeDesk;
import org.chancery.engine.shard.Registry;

/**
 * The services of one node's engine.
 *
 * @param orders decides membership changes; present only on cluster nodes
 */
public record Desks(
        Models models,
        Cases cases,
        Tasks tasks,
        Workplace workplace,
        Workbench workbench,
        ControlRoom controlRoom,
        Seals seals,
        Erasures erasures,
        Restorations restorations,
        Nodes nodes,
        Ledgers ledgers,
        Registry registry,
        Optional<NodeDesk> orders) {

    /** @throws IllegalStateException on a standalone node, which never receives forwarded commands */
    NodeDesk requiredOrders() {
        return orders.orElseThrow(() -> new IllegalStateException("this node belongs to no cluster"));
    }
}

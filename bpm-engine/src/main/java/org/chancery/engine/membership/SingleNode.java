package org.chancery.engine.membership;

import java.util.List;
import java.util.Map;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Nodes;

/** The node service outside a cluster. Rejects all membership changes. */
public record SingleNode(Upgrades upgrades) implements Nodes {

    @Override
    public Overview overview(Actor actor) {
        return new Overview(false, List.of(), List.of(), upgrades.version());
    }

    @Override
    public String propose(Actor actor, List<String> changes) {
        throw refusal();
    }

    @Override
    public void decline(Actor actor, String order) {
        throw refusal();
    }

    @Override
    public void confirm(Actor actor, String order, List<String> changes) {
        throw refusal();
    }

    private static NotPermitted refusal() {
        return new NotPermitted("nodes.single", Map.of());
    }
}

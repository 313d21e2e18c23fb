package org.chancery.engine.membership;

import java.util.List;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.node.ClusterNodeService;

/** The node service outside a cluster. Rejects all membership changes. */
public record StandaloneClusterNodeService(SchemaUpgrader upgrader) implements ClusterNodeService {

    @Override
    public Overview overview(Actor actor) {
        return new Overview(false, List.of(), List.of(), upgrader.version());
    }

    @Override
    public String propose(Actor actor, List<String> changes) {
        throw notClustered();
    }

    @Override
    public void decline(Actor actor, String number) {
        throw notClustered();
    }

    @Override
    public void confirm(Actor actor, String number, List<String> changes) {
        throw notClustered();
    }

    private static NotPermitted notClustered() {
        return new NotPermitted("nodes.single", Map.of());
    }
}

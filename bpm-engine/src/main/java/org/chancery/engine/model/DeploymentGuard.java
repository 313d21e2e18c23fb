package org.chancery.engine.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.ModelRefused;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.identity.Acting;
import org.operaton.bpm.engine.impl.persistence.deploy.Deployer;
import org.operaton.bpm.engine.impl.persistence.entity.DeploymentEntity;

/**
 * Stands before every deployment, by whichever way it came: refuses it whole unless an analyst or administrator (or the
 * node itself, at its start) asks for it and every rule holds.
 */
public final class DeploymentGuard implements Deployer {

    private final ModelCheck check;

    public DeploymentGuard(ModelCheck check) {
        this.check = check;
    }

    @Override
    public void deploy(DeploymentEntity deployment) {
        if (!deployment.isNew()) {
            return; // read again into the cache; it was checked when it came
        }
        permitted(Acting.current());
        if (deployment.getTenantId() != null) {
            // versions count per tenant: a second row of services would stand beside the one in force
            throw new ModelRefused(
                    List.of(new Finding("", "", "model.tenant", Map.of("tenant", deployment.getTenantId()))));
        }
        Map<String, byte[]> resources = new HashMap<>();
        deployment.getResources().forEach((name, resource) -> resources.put(name, resource.getBytes()));
        List<Finding> findings = new Examination(check, resources).errors();
        if (!findings.isEmpty()) {
            throw new ModelRefused(findings);
        }
    }

    /** @param actor empty means the node itself */
    static void permitted(Optional<Actor> actor) {
        boolean allowed = actor.map(who -> who.is(Role.ANALYST) || who.is(Role.ADMINISTRATOR))
                .orElse(true);
        if (!allowed) {
            throw new EngineException.NotPermitted("model.deploy-not-permitted", Map.of());
        }
    }
}

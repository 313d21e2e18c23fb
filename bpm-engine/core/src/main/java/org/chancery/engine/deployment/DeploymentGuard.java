package org.chancery.engine.deployment;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.ModelRefused;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.model.DeploymentValidator;
import org.chancery.engine.model.ModelRuleChecker;
import org.operaton.bpm.engine.impl.persistence.deploy.Deployer;
import org.operaton.bpm.engine.impl.persistence.entity.DeploymentEntity;

/**
 * Checks every deployment, from any entry point. The whole deployment is rejected unless it passes all rules and comes
 * from an analyst, an administrator or the node itself at startup.
 */
public final class DeploymentGuard implements Deployer {

    /** The width of the columns for a deployment's name and source. */
    private static final int MAX_NAME = 255;

    private final ModelRuleChecker checker;

    public DeploymentGuard(ModelRuleChecker checker) {
        this.checker = checker;
    }

    @Override
    public void deploy(DeploymentEntity deployment) {
        if (!deployment.isNew()) {
            return; // a cache reload; already validated at deployment
        }
        requirePermission(ActorContext.current());
        if (deployment.getTenantId() != null) {
            // versions are counted per tenant, which would create a parallel set of services
            throw new ModelRefused(
                    List.of(new Finding("", "", "model.tenant", Map.of("tenant", deployment.getTenantId()))));
        }
        requireShort("deployment-name", deployment.getName());
        requireShort("deployment-source", deployment.getSource());
        Map<String, byte[]> resources = new HashMap<>();
        deployment.getResources().forEach((name, resource) -> resources.put(name, resource.getBytes()));
        DeploymentValidator validator = new DeploymentValidator(
                new OperatonDeploymentTarget(),
                checker,
                resources,
                ActorContext.current().isPresent());
        List<Finding> findings = validator.errors();
        if (!findings.isEmpty()) {
            throw new ModelRefused(findings);
        }
        validator.notifyModules();
    }

    private static void requireShort(String name, String value) {
        if (value != null && value.length() > MAX_NAME) {
            throw new ModelRefused(List.of(
                    new Finding("", "", "model.deployment-name-length", Map.of("name", name, "max", MAX_NAME))));
        }
    }

    /** @param actor empty means the node itself */
    static void requirePermission(Optional<Actor> actor) {
        boolean allowed = actor.map(user -> user.hasRole(Role.ANALYST) || user.hasRole(Role.ADMINISTRATOR))
                .orElse(true);
        if (!allowed) {
            throw new EngineException.NotPermitted("model.deploy-not-permitted", Map.of());
        }
    }
}

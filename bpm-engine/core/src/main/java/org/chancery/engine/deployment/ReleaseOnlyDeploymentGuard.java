package org.chancery.engine.deployment;

import java.util.Map;
import java.util.function.Supplier;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.identity.ActorContext;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.persistence.deploy.Deployer;
import org.operaton.bpm.engine.impl.persistence.entity.DeploymentEntity;

/** Rejects a user's deployment, from any entry point, unless it is part of a release. */
public final class ReleaseOnlyDeploymentGuard implements Deployer {

    /** The code of the rejection. */
    public static final String ERROR_CODE = "release.approval-required";

    private static final ThreadLocal<Boolean> IN_RELEASE = ThreadLocal.withInitial(() -> false);

    /** Returns whether the guard is installed in this engine. */
    public static boolean isInstalledIn(ProcessEngine engine) {
        return ((ProcessEngineConfigurationImpl) engine.getProcessEngineConfiguration())
                .getCustomPreDeployers().stream().anyMatch(ReleaseOnlyDeploymentGuard.class::isInstance);
    }

    public static <T> T runAsRelease(Supplier<T> deployment) {
        IN_RELEASE.set(true);
        try {
            return deployment.get();
        } finally {
            IN_RELEASE.remove();
        }
    }

    @Override
    public void deploy(DeploymentEntity deployment) {
        if (deployment.isNew() && ActorContext.current().isPresent() && !IN_RELEASE.get()) {
            throw new EngineException.NotPermitted(ERROR_CODE, Map.of());
        }
    }
}

package org.chancery.engine.enactment;

import java.util.Map;
import java.util.function.Supplier;
import org.chancery.engine.EngineException;
import org.chancery.engine.identity.Acting;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.persistence.deploy.Deployer;
import org.operaton.bpm.engine.impl.persistence.entity.DeploymentEntity;

/** Rejects a user's deployment, from any entry point, unless it is part of a release. */
public final class OnlyEnacted implements Deployer {

    /** The code of the rejection. */
    public static final String REFUSAL = "enactment.two-persons";

    private static final ThreadLocal<Boolean> ENACTING = ThreadLocal.withInitial(() -> false);

    /** Returns whether the guard is installed in this engine. */
    public static boolean guards(ProcessEngine engine) {
        return ((ProcessEngineConfigurationImpl) engine.getProcessEngineConfiguration())
                .getCustomPreDeployers().stream().anyMatch(OnlyEnacted.class::isInstance);
    }

    static <T> T admitting(Supplier<T> deployment) {
        ENACTING.set(true);
        try {
            return deployment.get();
        } finally {
            ENACTING.remove();
        }
    }

    @Override
    public void deploy(DeploymentEntity deployment) {
        if (deployment.isNew() && Acting.current().isPresent() && !ENACTING.get()) {
            throw new EngineException.NotPermitted(REFUSAL, Map.of());
        }
    }
}

package org.chancery.engine.enactment;

import java.util.Map;
import java.util.function.Supplier;
import org.chancery.engine.EngineException;
import org.chancery.engine.identity.Acting;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.persistence.deploy.Deployer;
import org.operaton.bpm.engine.impl.persistence.entity.DeploymentEntity;

/** Stands before every deployment, by whichever way it came: a person's is refused unless an enactment makes it. */
public final class OnlyEnacted implements Deployer {

    /** Code of the refusal. */
    public static final String REFUSAL = "enactment.two-persons";

    private static final ThreadLocal<Boolean> ENACTING = ThreadLocal.withInitial(() -> false);

    /** Whether it stands before this engine. */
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

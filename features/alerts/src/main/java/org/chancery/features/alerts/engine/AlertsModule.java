package org.chancery.features.alerts.engine;

import java.util.List;
import java.util.Set;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.module.ServiceExtension;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.AlertWriter;
import org.chancery.features.alerts.OnCallService;
import org.chancery.features.alerts.conformance.AlertConformance;

/** Connects alerts to the engine. */
public final class AlertsModule implements ServiceExtension {

    @Override
    public String id() {
        return "alerts";
    }

    @Override
    public void register(ModuleContext c) {
        DefaultAlertService alerts = new DefaultAlertService(c);
        c.services().register(AlertService.class, alerts);
        c.services().register(AlertWriter.class, alerts::writeBatch);
        c.services().register(OnCallService.class, new DefaultOnCallService(c.transactions(), c.clock()));
        if (c.shard().isMain()) {
            c.leaderTasks().addAll(List.of(c.onPortal(alerts::escalateOverdue), c.onPortal(alerts::clearSettled)));
        }
    }

    @Override
    public Set<String> caseEventTypes() {
        return new AlertConformance().nonFlowTransitions();
    }

    @Override
    public List<String> messageBundles() {
        return List.of("org.chancery.features.alerts.messages");
    }
}

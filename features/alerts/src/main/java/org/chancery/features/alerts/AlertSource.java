package org.chancery.features.alerts;

import java.sql.Connection;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.alerts.AlertService.Breach;

/** A module that raises alerts, and opens their cases. Exactly one serves each audience. */
public interface AlertSource extends EngineModule {

    boolean serves(Audience audience);

    /** Returns the number of an open case with the same service and subject, which the alert then joins. */
    Optional<String> findOpenCase(CaseRequest request);

    /** Starts the case, and returns its number. */
    String openCase(CaseRequest request);

    /**
     * @param connection the transaction that records the step, so that the alert and its case are always consistent
     * @param actor empty for the node itself
     * @param key unique for this alert and case
     */
    record CaseRequest(
            ModuleContext context,
            Connection connection,
            Optional<Actor> actor,
            Alert alert,
            Breach breach,
            String reason,
            String key) {}
}

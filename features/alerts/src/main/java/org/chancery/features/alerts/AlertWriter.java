package org.chancery.features.alerts;

import java.sql.Connection;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.chancery.engine.api.Permission;
import org.chancery.features.alerts.AlertService.Breach;

/** Writes departments' alerts for an {@link AlertSource} that runs on the leader. Its records have no actor. */
public interface AlertWriter {

    /** Runs the block as one transaction and one record, in which the source also stores its evidence and progress. */
    @Permission(Permission.Check.NODE)
    void write(BiConsumer<Connection, Batch> block);

    /** The operations within {@link #write}. */
    interface Batch {

        /**
         * Adds a breach to the active alert with its rule and subject, whose priority it may raise. If there is none, or
         * that alert is full, it raises one. The breach has up to {@link AlertService#MAX_MEMBERS} members.
         *
         * @return the alert; empty if the breach adds nothing to the active alerts, or to the one that was cleared last
         */
        Optional<String> report(Audience audience, Breach breach);

        /** Opens or joins a case, unless the alert has an open one or is cleared. */
        void openCase(String alert);
    }
}

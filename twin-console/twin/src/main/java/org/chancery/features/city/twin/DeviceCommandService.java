package org.chancery.features.city.twin;

import java.time.Duration;
import org.chancery.engine.api.EngineException;

/** Sends commands from cases to devices. Thread-safe. */
public interface DeviceCommandService {

    /**
     * Sends a command and waits for its final stage, recording each stage in the {@link TwinJournal}. Idempotent, even
     * after a failover: if the id is known, the call waits for the existing command.
     *
     * @param timeout measured on the twin's clock from this call; a command still unconfirmed by then counts as not
     *     applied
     * @return the command in its final stage. If it was not applied, the reason is the device's own code, or
     *     {@code refused}, {@code lapsed}, {@code not-enrolled}, {@code no-answer}, {@code no-read-back},
     *     {@code read-back-differs}.
     * @throws EngineException.NoQuorum if this node is not, or no longer, the leader; the next leader retries
     */
    DeviceCommand execute(
            String id, String caseNumber, String device, String attribute, String value, Duration timeout);
}

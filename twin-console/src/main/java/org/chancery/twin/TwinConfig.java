package org.chancery.twin;

import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneId;
import java.util.Optional;

/**
 * @param folder the twin's data directory on this node; all of it can be rebuilt from the ledger, except a generated
 *     broker certificate
 * @param clock the engine's clock
 * @param intake the settings for receiving device messages
 * @param zone the office's time zone, used for the hours in rule tables
 * @param simulation empty for a real city
 * @param audience the allowed recipients of NGSI-LD notifications
 */
public record TwinConfig(
        Path folder,
        Clock clock,
        IntakeConfig intake,
        ZoneId zone,
        Optional<SimulatedCity.Setup> simulation,
        Ngsi.Audience audience) {

    public TwinConfig(Path folder, Clock clock) {
        this(folder, clock, IntakeConfig.USUAL, ZoneId.of("Asia/Shanghai"), Optional.empty(), Ngsi.Audience.NOBODY);
    }

    public TwinConfig reachedBy(IntakeConfig devices) {
        return new TwinConfig(folder, clock, devices, zone, simulation, audience);
    }

    public TwinConfig in(ZoneId office) {
        return new TwinConfig(folder, clock, intake, office, simulation, audience);
    }

    public TwinConfig simulating(SimulatedCity.Setup setup) {
        return new TwinConfig(folder, clock, intake, zone, Optional.of(setup), audience);
    }

    public TwinConfig notifying(Ngsi.Audience subscribers) {
        return new TwinConfig(folder, clock, intake, zone, simulation, subscribers);
    }
}

package org.chancery.features.city.twin;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Optional;

/**
 * @param directory the twin's data directory on this node; all of it can be rebuilt from the ledger, except a generated
 *     broker certificate
 * @param clock the engine's clock
 * @param ingest the settings for receiving device messages
 * @param zone the office's time zone, used for the hours in rule tables
 * @param simulation empty for a real city
 * @param notificationPolicy the allowed recipients of NGSI-LD notifications
 * @param retention how long readings, faults and past states can be queried
 * @param trafficModel empty if the office has none
 */
public record TwinConfig(
        Path directory,
        Clock clock,
        IngestConfig ingest,
        ZoneId zone,
        Optional<CitySimulator.Factory> simulation,
        NgsiService.NotificationPolicy notificationPolicy,
        Duration retention,
        Optional<TrafficModelFiles> trafficModel) {

    public TwinConfig(Path directory, Clock clock) {
        this(
                directory,
                clock,
                IngestConfig.DEFAULT,
                ZoneId.of("Asia/Shanghai"),
                Optional.empty(),
                NgsiService.NotificationPolicy.NONE,
                Duration.ofDays(366),
                Optional.empty());
    }

    public TwinConfig withIngest(IngestConfig newIngest) {
        return new TwinConfig(
                directory, clock, newIngest, zone, simulation, notificationPolicy, retention, trafficModel);
    }

    public TwinConfig withZone(ZoneId newZone) {
        return new TwinConfig(
                directory, clock, ingest, newZone, simulation, notificationPolicy, retention, trafficModel);
    }

    public TwinConfig withSimulation(CitySimulator.Factory factory) {
        return new TwinConfig(
                directory, clock, ingest, zone, Optional.of(factory), notificationPolicy, retention, trafficModel);
    }

    public TwinConfig withNotificationPolicy(NgsiService.NotificationPolicy policy) {
        return new TwinConfig(directory, clock, ingest, zone, simulation, policy, retention, trafficModel);
    }

    public TwinConfig withRetention(Duration period) {
        return new TwinConfig(directory, clock, ingest, zone, simulation, notificationPolicy, period, trafficModel);
    }

    public TwinConfig withTrafficModel(Optional<TrafficModelFiles> model) {
        return new TwinConfig(directory, clock, ingest, zone, simulation, notificationPolicy, retention, model);
    }
}

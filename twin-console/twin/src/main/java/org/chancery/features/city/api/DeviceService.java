package org.chancery.features.city.api;

import static org.chancery.engine.api.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.api.Actor.Role.AUDITOR;
import static org.chancery.engine.api.Actor.Role.CITY_OPERATOR;
import static org.chancery.engine.api.Permission.Check.TWIN;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;

/**
 * Manages the devices that may report readings, and their keys. Each enrolment and revocation is a ledger record (ADR
 * 0050). Keys are not stored: every node derives them from one secret in the subject key store. A gateway is enrolled
 * like a device.
 *
 * <p>Administrators can enrol, administrators and city operators can revoke, and auditors also have read access.
 * Thread-safe; methods throw {@link EngineException}.
 */
public interface DeviceService {

    /** Maximum number of devices per record. */
    int MAX_BATCH_SIZE = 2_500;

    /** Valid device ids, which are safe in MQTT topics and space-separated text. */
    Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9:._~-]{0,199}");

    /**
     * @param gateway the gateway that may also report for the device; empty if none
     * @param keys the number of keys issued to it so far
     * @param by the user who last enrolled or revoked it, at the time {@code at}
     */
    record Device(String id, String gateway, int keys, boolean revoked, String by, Instant at) {}

    /**
     * The credential that the twin uses to authenticate a device's messages.
     *
     * @param key 64 hexadecimal digits; empty if revoked
     * @param change sequence number across all device changes
     */
    record Credential(Device device, Optional<String> key, long change) {

        @Override
        public String toString() {
            return device.toString();
        }
    }

    /**
     * Enrols any number of devices. Devices that are already enrolled get new keys, which invalidate the old ones. Safe
     * to retry after a partial failure.
     *
     * @param gateway an enrolled gateway; empty for none
     * @return the keys by device id; they cannot be retrieved again
     */
    default Map<String, String> issueKeys(Actor actor, List<String> ids, String gateway) {
        Map<String, String> keys = new LinkedHashMap<>();
        for (int from = 0; from < ids.size(); from += MAX_BATCH_SIZE) {
            String ticket = UUID.randomUUID().toString();
            enrol(actor, ticket, ids.subList(from, Math.min(ids.size(), from + MAX_BATCH_SIZE)), gateway);
            keys.putAll(keys(actor, ticket));
        }
        return keys;
    }

    /**
     * Enrols one batch for {@link #issueKeys}, as a single record.
     *
     * @param ticket a random token needed to fetch the keys; only its hash is stored
     */
    @Permission(roles = ADMINISTRATOR, denial = "devices.administrators-only")
    @Command("devices.enrol")
    void enrol(Actor actor, String ticket, List<String> ids, String gateway);

    /** Returns the active keys that this user issued under the ticket, by device id. */
    @Permission(roles = ADMINISTRATOR, denial = "devices.administrators-only")
    Map<String, String> keys(Actor actor, String ticket);

    /** Revokes the devices' keys. The twin disconnects them within a second or two. */
    @Permission(
            roles = {ADMINISTRATOR, CITY_OPERATOR},
            denial = "devices.revoke-not-permitted")
    @Command("devices.revoke")
    void revoke(Actor actor, List<String> ids);

    @Permission(
            roles = {ADMINISTRATOR, CITY_OPERATOR, AUDITOR},
            denial = "devices.read-not-permitted")
    Optional<Device> find(Actor actor, String id);

    /** Returns up to 200 devices whose id contains the text, ignoring case, ordered by id. */
    @Permission(
            roles = {ADMINISTRATOR, CITY_OPERATOR, AUDITOR},
            denial = "devices.read-not-permitted")
    List<Device> search(Actor actor, String text, int first, int count);

    /** Returns the total number of matches for {@link #search}. */
    @Permission(
            roles = {ADMINISTRATOR, CITY_OPERATOR, AUDITOR},
            denial = "devices.read-not-permitted")
    long count(Actor actor, String text);

    /**
     * Returns the devices enrolled or revoked after the given change number, or all for 0. Restricted to
     * {@link Actor#TWIN}.
     */
    @Permission(value = TWIN, denial = "devices.keys-shown-once")
    List<Credential> credentials(Actor twin, long after);
}

package org.chancery.features.city.api;

import static org.chancery.engine.api.Permission.Check.TWIN;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Permission;

/**
 * Provides the keys with which the twin encrypts household device readings (ADR 0056). Each <i>tenancy</i> (one
 * household's use of a device) has its own key in the subject key store. Restricted to {@link Actor#TWIN}, which
 * does not store the keys. Thread-safe; methods throw {@link EngineException}.
 */
public interface HouseholdKeyProvider {

    /**
     * @param tenancy the device's tenancy number, starting at 1
     * @param secret 256 bits
     */
    record Key(int tenancy, byte[] secret) {}

    /** Returns each device's current tenancy key. Missing keys are created, which waits for a quorum. */
    @Permission(value = TWIN, denial = "households.twin-only")
    Map<String, Key> currentKeys(Actor twin, Set<String> devices);

    /**
     * Returns a tenancy's key. Works on any node.
     *
     * @return empty if the key was erased or omitted by a restore
     * @throws EngineException.NotCurrent if this node cannot determine that now
     */
    @Permission(value = TWIN, denial = "households.twin-only")
    Optional<byte[]> findKey(Actor twin, String device, int tenancy);
}

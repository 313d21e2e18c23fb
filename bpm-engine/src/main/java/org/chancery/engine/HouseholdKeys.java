package org.chancery.engine;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The keys under which the twin seals what households' devices report (ADR 0056). Each household that a device has had, a
 * <i>tenancy</i>, has one of its own among the keys of persons. For {@link ControlRoom#TWIN} alone, which keeps none of them.
 * Thread-safe; errors are {@link EngineException}s.
 */
public interface HouseholdKeys {

    /**
     * @param tenancy counts a device's households from 1
     * @param secret 256 bits
     */
    record Key(int tenancy, byte[] secret) {}

    /** By device, the key of the household that has it now. Those that do not exist are made, which waits for a quorum. */
    Map<String, Key> present(Actor twin, Set<String> devices);

    /**
     * On any node.
     *
     * @return empty if it was erased, or left behind by a restore
     * @throws EngineException.NotCurrent if this node cannot tell now
     */
    Optional<byte[]> key(Actor twin, String device, int tenancy);
}

package org.chancery.features.city.twin;

/**
 * The parameters of a simulated city.
 *
 * @param seed determines the city, the trips and the weather
 * @param sensors the number of devices
 * @param congested whether rush-hour demand exceeds the capacity of the normal signal programme
 * @param live whether the simulation runs in real time; otherwise the caller must call {@link #step}
 */
public record SimulationSetup(long seed, int sensors, boolean congested, boolean live) {}

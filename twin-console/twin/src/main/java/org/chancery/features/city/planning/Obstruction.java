package org.chancery.features.city.planning;

/**
 * An edge that is closed, or whose kerb lane is blocked, for the whole period of a forecast.
 *
 * @param closed whether drivers must go round it. They must also do so if its only lane is blocked.
 */
public record Obstruction(String edge, boolean closed) {}

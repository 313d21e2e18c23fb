package org.chancery.features.city.planning;

/** A movement across a junction, between two of a network's edges. */
public record Turn(String from, String to) {}

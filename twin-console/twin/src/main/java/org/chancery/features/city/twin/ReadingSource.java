package org.chancery.features.city.twin;

/** Where the twin's traffic readings come from. */
public enum ReadingSource {
    DEVICES,
    SIMULATION,
    /** A recording is played back, since SUMO is not installed. */
    RECORDING
}

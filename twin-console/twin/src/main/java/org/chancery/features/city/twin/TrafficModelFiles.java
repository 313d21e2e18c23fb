package org.chancery.features.city.twin;

import java.nio.file.Path;
import java.util.List;

/**
 * The SUMO files with which the twin forecasts traffic. They describe roads and signal timings, but no trips.
 *
 * @param files the network, and then any files with timings that replace its own
 * @param actuated whether the signal controllers can follow detectors
 */
public record TrafficModelFiles(List<Path> files, boolean actuated) {

    public TrafficModelFiles {
        files = List.copyOf(files);
    }
}

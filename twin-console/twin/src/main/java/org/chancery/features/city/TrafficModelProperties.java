package org.chancery.features.city;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.chancery.features.city.twin.TrafficModelFiles;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Traffic forecast settings, under {@code chancery.city.traffic.*}. Keep them, and the files, equal on all nodes.
 *
 * @param files the SUMO network for forecasts (a {@code .net.xml}), then any files with the signal timings in use
 * @param actuated whether the signal controllers can follow detectors
 */
@ConfigurationProperties("chancery.city.traffic")
public record TrafficModelProperties(
        @DefaultValue List<String> files,
        @DefaultValue("false") boolean actuated) {

    public TrafficModelProperties {
        for (String file : files) {
            if (!Files.isRegularFile(Path.of(file))) {
                throw new IllegalArgumentException("chancery.city.traffic.files names " + file + ", which is no file");
            }
        }
    }

    Optional<TrafficModelFiles> toModel() {
        return files.isEmpty()
                ? Optional.empty()
                : Optional.of(new TrafficModelFiles(files.stream().map(Path::of).toList(), actuated));
    }
}

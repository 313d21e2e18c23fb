package org.chancery.demo.town;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.features.city.importer.CityFile;
import org.chancery.features.city.importer.RoadNetwork;
import org.chancery.features.city.twin.CityEntity;

/**
 * A directory of SUMO files, with one more that holds the twin's detectors.
 *
 * @param options the command-line options that load them
 */
record SumoNetwork(SumoLauncher sumo, Path directory, String options, TrafficLayout layout) {

    private static final String DEVICES_FILE = "devices.add.xml";

    /**
     * Copies a scenario, because SUMO writes the outputs that a file declares beside it.
     *
     * @param files the network first
     */
    static SumoNetwork ofScenario(SumoLauncher sumo, Path directory, List<Path> files, Collection<CityEntity> entities)
            throws IOException {
        Files.createDirectories(directory);
        List<String> definitions = new ArrayList<>();
        StringJoiner routes = new StringJoiner(",", " -r ", "").setEmptyValue("");
        for (int i = 0; i < files.size(); i++) {
            String name = "scenario-" + i + ".xml";
            Files.copy(files.get(i), directory.resolve(name), StandardCopyOption.REPLACE_EXISTING);
            if (files.get(i).toString().endsWith(".rou.xml")) {
                routes.add(name);
            } else {
                definitions.add(name);
            }
        }
        return load(
                sumo,
                directory,
                definitions,
                routes + " -b " + ScenarioPeriod.of(files).start(),
                entities);
    }

    /** @param files the names of the network and of its additional files */
    static SumoNetwork load(
            SumoLauncher sumo, Path directory, List<String> files, String extraOptions, Collection<CityEntity> entities)
            throws IOException {
        TrafficLayout layout = new TrafficLayout(
                RoadNetwork.read(files.stream()
                        .map(name -> CityFile.of(directory.resolve(name), "", ""))
                        .toList()),
                entities);
        Files.writeString(
                directory.resolve(DEVICES_FILE),
                TrafficDetector.createAll(layout).values().stream()
                        .flatMap(TrafficDetector::definitions)
                        .collect(Collectors.joining("\n", "<additional>\n", "\n</additional>\n")));
        String additional =
                Stream.concat(files.stream().skip(1), Stream.of(DEVICES_FILE)).collect(Collectors.joining(","));
        return new SumoNetwork(sumo, directory, "-n " + files.getFirst() + " -a " + additional + extraOptions, layout);
    }

    SumoLauncher.Session start(long seed, String extraOptions) throws IOException {
        return sumo.start(
                directory,
                options
                        + " --xml-validation.net never --xml-validation.routes never --collision.action none --seed "
                        + Math.floorMod(seed, Integer.MAX_VALUE) + extraOptions);
    }

    /** Nothing is escaped: pass only numbers, and ids that SUMO has accepted, which cannot contain markup. */
    static String xml(String template, Object... values) {
        return String.format(Locale.ROOT, template, values);
    }
}

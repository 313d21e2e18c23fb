package org.chancery.demo.town;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;

/**
 * Loops one recorded cycle of SUMO traffic with an unmanaged jam, for machines without SUMO. The file is gzipped text:
 * a device id, then one line per change in its values, {@code second name=value …}.
 */
public final class RecordedTraffic implements TrafficSource {

    private static final String FILE = "traffic.txt.gz";

    private final Map<String, NavigableMap<Integer, Map<String, Object>>> tracks = new HashMap<>();
    private int second;

    RecordedTraffic() throws IOException {
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(new GZIPInputStream(RecordedTraffic.class.getResourceAsStream(FILE)), UTF_8))) {
            NavigableMap<Integer, Map<String, Object>> track = new TreeMap<>();
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] fields = line.split("[ =]");
                if (fields.length == 1) {
                    track = tracks.computeIfAbsent(line, device -> new TreeMap<>());
                } else {
                    track.put(Integer.valueOf(fields[0]), parseValues(fields));
                }
            }
        }
    }

    private static Map<String, Object> parseValues(String[] fields) {
        Map<String, Object> values = new LinkedHashMap<>();
        for (int i = 1; i < fields.length; i += 2) {
            String value = fields[i + 1];
            values.put(fields[i].intern(), Character.isLetter(value.charAt(0)) ? value : Double.valueOf(value));
        }
        return values;
    }

    /**
     * Regenerates the recording ({@code ./chancery bench recording FILE}). Required when streets or their devices
     * change.
     */
    public static void main(String[] arguments) throws IOException {
        SumoLauncher sumo =
                SumoLauncher.find().orElseThrow(() -> new IOException("SUMO is not installed; nothing was written"));
        SumoNetwork network = TownNetworkWriter.build(
                sumo, Files.createTempDirectory("chancery-recording"), StreetGenerator.entities());
        List<CityEntity> devices = StreetGenerator.entities().stream()
                .filter(CityGenerator::isDevice)
                .toList();
        Map<String, StringBuilder> tracks = new TreeMap<>();
        Map<String, Map<String, Object>> last = new HashMap<>();
        try (TrafficSource traffic = SumoTraffic.start(network, TrafficDemand.of(1, true), " --no-step-log")) {
            for (int second = 0; second < TrafficDemand.CYCLE_SECONDS; second++, traffic.step()) {
                for (CityEntity device : devices) {
                    if (second % CityGenerator.period(device) == 0) {
                        Map<String, Object> values = new HashMap<>(traffic.reading(device.id()));
                        values.remove(CityVocabulary.TURNS); // without SUMO, there is no forecast that could use them
                        if (!values.equals(last.put(device.id(), values))) {
                            appendLine(tracks.computeIfAbsent(device.id(), StringBuilder::new), second, values);
                        }
                    }
                }
            }
        }
        try (Writer out =
                new OutputStreamWriter(new GZIPOutputStream(Files.newOutputStream(Path.of(arguments[0]))), UTF_8)) {
            out.write(String.join("\n", tracks.values()));
        }
    }

    private static void appendLine(StringBuilder track, int second, Map<String, Object> values) {
        track.append('\n').append(second);
        new TreeMap<>(values)
                .forEach((name, value) ->
                        track.append(' ').append(name).append('=').append(value));
    }

    @Override
    public void step() {
        second = (second + 1) % TrafficDemand.CYCLE_SECONDS;
    }

    @Override
    public Map<String, Object> reading(String device) {
        return tracks.get(device).floorEntry(second).getValue();
    }

    /** Accepts only a command that matches the recorded value, since a recording cannot change. */
    @Override
    public Optional<String> set(String device, String value) {
        return reading(device).containsValue(value) ? Optional.empty() : Optional.of("recording");
    }

    @Override
    public void close() {}
}

package org.chancery.perf.alerts;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;
import org.chancery.demo.town.AirQualityModel;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.quality.ReadingQualityAssessor;

/**
 * {@code ./chancery bench air DIR}: replays the UCI data set "Beijing Multi-Site Air Quality" through the twin's quality
 * check, first as it is and then with injected faults. Each station has its two nearest as neighbours. A reading counts
 * as ignored if its PM2.5 value or the index derived from it is not trusted.
 */
public final class BeijingAirBench {

    /** The data set has no coordinates. These are approximate, in degrees, and only choose the neighbours. */
    private record Station(String name, double longitude, double latitude) {

        double distanceTo(Station other) {
            return Math.hypot(
                    (longitude - other.longitude) * Math.cos(Math.toRadians(latitude)), latitude - other.latitude);
        }

        String id() {
            return CityVocabulary.id(CityVocabulary.AIR_STATION, name);
        }
    }

    /** @param from the first hour, counted from the start of the data */
    private record Fault(EpisodeKind kind, int station, int from, int hours) {}

    private static final List<Station> STATIONS = List.of(
            new Station("Aotizhongxin", 116.397, 39.982),
            new Station("Changping", 116.230, 40.217),
            new Station("Dingling", 116.220, 40.292),
            new Station("Dongsi", 116.417, 39.929),
            new Station("Guanyuan", 116.339, 39.929),
            new Station("Gucheng", 116.184, 39.914),
            new Station("Huairou", 116.628, 40.328),
            new Station("Nongzhanguan", 116.461, 39.937),
            new Station("Shunyi", 116.655, 40.127),
            new Station("Tiantan", 116.407, 39.886),
            new Station("Wanliu", 116.287, 39.987),
            new Station("Wanshouxigong", 116.352, 39.878));

    private static final Instant START = Instant.parse("2013-03-01T00:00:00+08:00");
    private static final List<EpisodeKind> FAULTS = List.of(EpisodeKind.STATION_SPOOFED, EpisodeKind.STATION_DRIFTS);

    /** Heavy pollution begins here, in micrograms per cubic metre (HJ 633-2012). */
    private static final double PEAK = 150;

    private static final double MAX_IGNORED_PEAKS_PERCENT = 3;

    /** Converts the strength of an {@link EpisodeKind}, which is in points of the index. */
    private static final double PM25_PER_POINT = 0.75;

    private BeijingAirBench() {}

    /** @return the missed targets */
    public static List<String> run(Path directory) throws IOException {
        double[][] pm25 = new double[STATIONS.size()][];
        for (int station = 0; station < pm25.length; station++) {
            pm25[station] = read(directory, STATIONS.get(station));
        }
        boolean[][] ignored = replay(pm25);
        reportIgnored("all readings", pm25, ignored, -1);
        double peaks = reportIgnored("above 150 µg/m³", pm25, ignored, PEAK);

        List<Fault> faults = inject(pm25, new Random(1));
        boolean[][] suspect = replay(pm25);
        for (EpisodeKind kind : FAULTS) {
            List<Fault> injected =
                    faults.stream().filter(fault -> fault.kind() == kind).toList();
            long found = injected.stream()
                    .filter(fault -> IntStream.range(fault.from(), fault.from() + fault.hours())
                            .anyMatch(hour -> suspect[fault.station()][hour]))
                    .count();
            System.out.printf(
                    "%-16s %5.1f %% of %,d injected faults found%n",
                    kind.label(), 100.0 * found / injected.size(), injected.size());
        }
        return peaks < MAX_IGNORED_PEAKS_PERCENT ? List.of() : List.of("too many pollution peaks are ignored");
    }

    /** Returns one value per hour; NaN where it is missing. */
    private static double[] read(Path directory, Station station) throws IOException {
        try (Reader file =
                Files.newBufferedReader(directory.resolve("PRSA_Data_" + station.name() + "_20130301-20170228.csv"))) {
            return CSVFormat.DEFAULT.builder().setHeader().get().parse(file).stream()
                    .map(row -> row.get("PM2.5"))
                    .mapToDouble(text -> text.equals("NA") ? Double.NaN : Double.parseDouble(text))
                    .toArray();
        }
    }

    /** Returns whether each reading was ignored, by station and hour. */
    private static boolean[][] replay(double[][] pm25) {
        ReadingQualityAssessor assessor = new ReadingQualityAssessor(
                STATIONS.stream().map(BeijingAirBench::toEntity).toList());
        List<String> ids = STATIONS.stream().map(Station::id).toList();
        boolean[][] ignored = new boolean[pm25.length][pm25[0].length];
        for (int hour = 0; hour < pm25[0].length; hour++) {
            Instant at = START.plus(Duration.ofHours(hour));
            List<SensorReading> readings = new ArrayList<>();
            for (int station = 0; station < pm25.length; station++) {
                double value = pm25[station][hour];
                if (!Double.isNaN(value)) {
                    String id = ids.get(station);
                    double index = AirQualityModel.toIndex(value);
                    readings.add(new SensorReading(id, CityVocabulary.PM25, at, value, hour, ReadingQuality.TRUSTED));
                    readings.add(new SensorReading(id, CityVocabulary.AQI, at, index, hour, ReadingQuality.TRUSTED));
                }
            }
            for (SensorReading reading : assessor.assess(readings)) {
                ignored[ids.indexOf(reading.device())][hour] |= reading.quality() != ReadingQuality.TRUSTED;
            }
        }
        return ignored;
    }

    private static CityEntity toEntity(Station station) {
        return CityEntity.of(CityVocabulary.AIR_STATION, station.name())
                .withProperty(CityVocabulary.PERIOD, LabelledEpisode.HOUR)
                .withRelationship(
                        CityVocabulary.NEIGHBOURS,
                        STATIONS.stream()
                                .sorted(Comparator.comparingDouble(station::distanceTo))
                                .skip(1)
                                .limit(2)
                                .map(Station::id)
                                .toList());
    }

    /** @return the percentage of the readings above the level that were ignored */
    private static double reportIgnored(String label, double[][] pm25, boolean[][] ignored, double level) {
        long readings = 0;
        long lost = 0;
        for (int station = 0; station < pm25.length; station++) {
            for (int hour = 0; hour < pm25[station].length; hour++) {
                if (pm25[station][hour] > level) {
                    readings++;
                    lost += ignored[station][hour] ? 1 : 0;
                }
            }
        }
        System.out.printf("%-16s %5.2f %% of %,d ignored%n", label, 100.0 * lost / readings, readings);
        return 100.0 * lost / readings;
    }

    /** Adds one fault a day to the values, as long and as strong as in {@link AlertsBench}. */
    private static List<Fault> inject(double[][] pm25, Random random) {
        List<Fault> faults = new ArrayList<>();
        for (int day = 1; day < pm25[0].length / 24; day++) {
            EpisodeKind kind = FAULTS.get(day % FAULTS.size());
            int station = random.nextInt(pm25.length);
            int from = 24 * day + random.nextInt(12);
            int hours = (int) Math.ceil(random.nextDouble(kind.minMinutes, kind.maxMinutes) / 60);
            double offset = PM25_PER_POINT * random.nextDouble(kind.minStrength, kind.maxStrength);
            if (IntStream.range(from, from + hours).noneMatch(hour -> Double.isNaN(pm25[station][hour]))) {
                for (int i = 0; i < hours; i++) {
                    pm25[station][from + i] += kind == EpisodeKind.STATION_DRIFTS ? offset * (i + 1) : offset;
                }
                faults.add(new Fault(kind, station, from, hours));
            }
        }
        return faults;
    }
}

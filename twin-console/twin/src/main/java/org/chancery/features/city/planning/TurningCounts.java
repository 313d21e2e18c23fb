package org.chancery.features.city.planning;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import org.chancery.engine.api.value.SpreadsheetText;

/**
 * The vehicles that made each turn, per interval of one day.
 *
 * @param interval in seconds
 */
public record TurningCounts(int interval, List<Count> counts) {

    /** Traffic comes in bursts that can overload a side road. Longer intervals hide them. */
    public static final int SHORT_INTERVAL = 300;

    /** That of a survey by hand. */
    public static final int LONG_INTERVAL = 900;

    public static final int MAX_PERIOD_SECONDS = 4 * 3_600;

    /** No turn carries more in one interval. */
    public static final int MAX_VEHICLES = 3_000;

    /**
     * routeSampler.py optimises only while a count is unmet. Otherwise it keeps the short routes that it first drew,
     * which begin or end on a road that is to be closed, and so hide the way round.
     * It splits a long interval into short ones and rounds their counts down, so a count of 1 would vanish.
     */
    private static final String UNMET_COUNT = "<edgeRelation from=':none' to=':none' count='10'/>\n";

    private static final CSVFormat FORMAT = CSVFormat.DEFAULT
            .builder()
            .setHeader()
            .setIgnoreHeaderCase(true)
            .setTrim(true)
            .get();

    /** @param start in seconds after midnight */
    public record Count(Turn turn, int start, int vehicles) {}

    public TurningCounts {
        counts = List.copyOf(counts);
    }

    /** Reads CSV with the columns {@code from}, {@code to}, {@code start} (such as 07:15) and {@code vehicles}. */
    public static TurningCounts read(Path file, SignalNetwork network) throws IOException {
        List<Count> counts = new ArrayList<>();
        Set<Map.Entry<Turn, Integer>> seen = new HashSet<>();
        try (Reader text = SpreadsheetText.open(() -> Files.newInputStream(file))) {
            for (CSVRecord row : FORMAT.parse(text)) {
                Count count = toCount(row);
                if (!network.turns().contains(count.turn())) {
                    throw new PlanningException("unknown-turn", row.getRecordNumber() + 1);
                }
                if (!seen.add(Map.entry(count.turn(), count.start()))) {
                    throw new PlanningException("repeated-count", row.getRecordNumber() + 1);
                }
                counts.add(count);
            }
        } catch (UncheckedIOException | IllegalArgumentException e) {
            throw new PlanningException("unreadable", file.getFileName() + ": " + e.getMessage());
        }
        boolean quarters = counts.stream().allMatch(count -> count.start() % LONG_INTERVAL == 0);
        TurningCounts all = new TurningCounts(quarters ? LONG_INTERVAL : SHORT_INTERVAL, counts);
        if (all.total() == 0 || all.end() - all.start() > MAX_PERIOD_SECONDS) {
            throw new PlanningException("period", MAX_PERIOD_SECONDS / 3_600);
        }
        return all;
    }

    private static Count toCount(CSVRecord row) throws PlanningException {
        try {
            int start = LocalTime.parse(row.get("start").replaceFirst("^\\d:", "0$0"))
                    .toSecondOfDay();
            int vehicles = Integer.parseInt(row.get("vehicles"));
            if (start % SHORT_INTERVAL != 0 || vehicles < 0 || vehicles > MAX_VEHICLES) {
                throw new PlanningException("bad-count", row.getRecordNumber() + 1);
            }
            return new Count(new Turn(row.get("from"), row.get("to")), start, vehicles);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new PlanningException("bad-count", row.getRecordNumber() + 1);
        }
    }

    /** Counts the given turns in SUMO's route output with exit times. Turns that nobody made count as 0. */
    public static TurningCounts ofRoutes(Path routes, Set<Turn> turns, int start, int end, int interval)
            throws IOException {
        Map<Map.Entry<Turn, Integer>, Integer> vehicles = new HashMap<>();
        SumoXml.read(routes, (name, route) -> {
            if (name.equals("route") && route.getValue("exitTimes") != null) {
                String[] edges = route.getValue("edges").split(" ");
                String[] exits = route.getValue("exitTimes").split(" ");
                for (int i = 0; i < Math.min(edges.length - 1, exits.length); i++) {
                    int index = (int) Math.floor(Double.parseDouble(exits[i]) / interval);
                    vehicles.merge(Map.entry(new Turn(edges[i], edges[i + 1]), index * interval), 1, Integer::sum);
                }
            }
        });
        List<Count> counts = new ArrayList<>();
        for (int from = start; from < end; from += interval) {
            for (Turn turn : turns) {
                counts.add(new Count(turn, from, vehicles.getOrDefault(Map.entry(turn, from), 0)));
            }
        }
        counts.sort(Comparator.comparingInt(Count::start)
                .thenComparing(count -> count.turn().from())
                .thenComparing(count -> count.turn().to()));
        return new TurningCounts(interval, counts);
    }

    /** Returns the beginning of the first interval, in seconds after midnight. */
    int start() {
        return counts.stream().mapToInt(Count::start).min().orElseThrow();
    }

    int end() {
        return counts.stream().mapToInt(Count::start).max().orElseThrow() + interval;
    }

    public long total() {
        return counts.stream().mapToLong(Count::vehicles).sum();
    }

    Set<Turn> turns() {
        return counts.stream().map(Count::turn).collect(Collectors.toSet());
    }

    /**
     * Returns the share of the approaches at which a simulation agrees with these counts, from 0 to 1. It agrees if the
     * GEH statistic of the hourly flows is below 5, as in the UK's Transport Analysis Guidance, unit M3.1.
     */
    double agreementWith(TurningCounts simulated) {
        Map<Map.Entry<Turn, Integer>, Integer> modelled = simulated.counts.stream()
                .collect(Collectors.toMap(count -> Map.entry(count.turn(), count.start()), Count::vehicles));
        return counts.stream()
                .collect(Collectors.groupingBy(count -> count.turn().from()))
                .values()
                .stream()
                .mapToInt(approach -> {
                    double hours =
                            approach.stream().map(Count::start).distinct().count() * interval / 3_600.0;
                    double real = approach.stream().mapToInt(Count::vehicles).sum() / hours;
                    double model = approach.stream()
                                    .mapToInt(count -> modelled.getOrDefault(Map.entry(count.turn(), count.start()), 0))
                                    .sum()
                            / hours;
                    return model == real || 2 * Math.pow(model - real, 2) / (model + real) < 5 * 5 ? 1 : 0;
                })
                .average()
                .orElse(0);
    }

    /** Returns the same counts, beginning at another time. */
    TurningCounts startingAt(int second) {
        int shift = second - start();
        return new TurningCounts(
                interval,
                counts.stream()
                        .map(count -> new Count(count.turn(), count.start() + shift, count.vehicles()))
                        .toList());
    }

    /** Returns the counts in the format that {@link #read} reads. */
    public String toCsv() {
        return counts.stream()
                .map(count -> CSVFormat.DEFAULT.format(
                        count.turn().from(),
                        count.turn().to(),
                        LocalTime.ofSecondOfDay(count.start()),
                        count.vehicles()))
                .collect(Collectors.joining("\n", "from,to,start,vehicles\n", "\n"));
    }

    /**
     * Returns the counts as SUMO's edge relations.
     *
     * @param leadIn the seconds before the first interval, in which its traffic fills the empty roads
     */
    String toXml(int leadIn) {
        SortedMap<Integer, List<Count>> intervals =
                counts.stream().collect(Collectors.groupingBy(Count::start, TreeMap::new, Collectors.toList()));
        return intervals.entrySet().stream()
                .map(entry -> toXml(entry.getValue(), entry.getKey(), interval))
                .collect(Collectors.joining(
                        "", "<data>\n" + toXml(intervals.get(start()), start() - leadIn, leadIn), "</data>\n"));
    }

    private String toXml(List<Count> some, int start, int seconds) {
        return some.stream()
                .map(count -> SumoXml.format(
                        "<edgeRelation from='%s' to='%s' count='%d'/>\n",
                        count.turn().from(),
                        count.turn().to(),
                        Math.round((double) count.vehicles() * seconds / interval)))
                .collect(Collectors.joining(
                        "",
                        SumoXml.format("<interval begin='%d' end='%d'>\n", start, start + seconds),
                        UNMET_COUNT + "</interval>\n"));
    }
}

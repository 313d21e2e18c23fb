package org.chancery.demo.town;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The whole quarters of an hour in which a SUMO scenario's trips depart, in its own seconds. */
public record ScenarioPeriod(int start, int end) {

    private static final Pattern DEPARTURE = Pattern.compile("\\b(?:depart|begin|end)=[\"']([\\d.]+)[\"']");
    private static final int QUARTER = 900;

    /** Reads those files whose names end in {@code .rou.xml}. */
    public static ScenarioPeriod of(List<Path> files) throws IOException {
        DoubleSummaryStatistics times = new DoubleSummaryStatistics();
        for (Path file :
                files.stream().filter(it -> it.toString().endsWith(".rou.xml")).toList()) {
            try (Stream<String> lines = Files.lines(file)) {
                lines.flatMap(line -> DEPARTURE.matcher(line).results())
                        .forEach(match -> times.accept(Double.parseDouble(match.group(1))));
            }
        }
        return times.getCount() == 0
                ? new ScenarioPeriod(0, 0)
                : new ScenarioPeriod(
                        QUARTER * (int) (times.getMin() / QUARTER),
                        QUARTER * (int) Math.round(times.getMax() / QUARTER));
    }
}

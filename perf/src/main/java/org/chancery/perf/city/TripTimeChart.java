package org.chancery.perf.city;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.demo.town.SimulatedCity.Trip;
import org.chancery.demo.town.SimulatedCity.TripType;

/** An SVG chart of trip time by departure time, with lines for each seed with and without intervention. */
final class TripTimeChart {

    private static final int WIDTH = 380;
    private static final int HEIGHT = 240;
    private static final int MINUTES = 60;
    /** The period averaged into one point. */
    private static final int BUCKET_MINUTES = 3;

    private static final String BASELINE_COLOUR = "#b3261e";
    private static final String ACTION_COLOUR = "#1558b0";

    private record Run(List<Trip> trips, String style) {}

    private final List<Run> runs = new ArrayList<>();

    void add(List<Trip> without, List<Trip> with) {
        runs.add(new Run(without, "stroke='" + BASELINE_COLOUR + "' stroke-dasharray='5 3'"));
        runs.add(new Run(with, "stroke='" + ACTION_COLOUR + "'"));
    }

    String toSvg() {
        double highest = runs.stream()
                .flatMap(run -> Stream.of(TripType.CORRIDOR, TripType.CROSS)
                        .flatMap(type -> meanMinutes(run, type).values().stream()))
                .reduce(1.0, Math::max);
        int top = (int) Math.ceil(highest / 4) * 4;
        return """
                <svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 900 340' font-family='sans-serif' font-size='13'>
                <title>Trip time in minutes, by minute of departure</title>
                <rect width='900' height='340' fill='white'/>
                %s%s<text x='50' y='330'>Trip time in minutes, by minute of departure. Seeds: %d.
                <tspan fill='%s'>- - without action</tspan> <tspan fill='%s'>— with traffic relief</tspan></text>
                </svg>
                """.formatted(
                        panel(50, "Along the corridor", TripType.CORRIDOR, top),
                        panel(490, "Across it", TripType.CROSS, top),
                        runs.size() / 2,
                        BASELINE_COLOUR,
                        ACTION_COLOUR);
    }

    private String panel(int left, String title, TripType type, int top) {
        StringBuilder svg = new StringBuilder(
                "<g transform='translate(%d 40)'><text y='-14' font-weight='bold'>%s</text>\n".formatted(left, title));
        for (int line = 0; line <= 4; line++) {
            int y = HEIGHT - line * HEIGHT / 4;
            svg.append("<path d='M0 %dh%d' stroke='#ddd'/><text x='-8' y='%d' text-anchor='end'>%d</text>"
                            .formatted(y, WIDTH, y + 4, line * top / 4))
                    .append("<text x='%d' y='%d' text-anchor='middle'>%d</text>\n"
                            .formatted(line * WIDTH / 4, HEIGHT + 20, line * MINUTES / 4));
        }
        for (Run run : runs) {
            String points = meanMinutes(run, type).entrySet().stream()
                    .map(point -> Math.round((point.getKey() + 0.5) * BUCKET_MINUTES * WIDTH / MINUTES) + ","
                            + Math.round(HEIGHT * (1 - point.getValue() / top)))
                    .collect(Collectors.joining(" "));
            svg.append("<polyline fill='none' stroke-width='1.5' %s points='%s'/>\n".formatted(run.style(), points));
        }
        return svg.append("</g>\n").toString();
    }

    private static SortedMap<Long, Double> meanMinutes(Run run, TripType type) {
        return run.trips().stream()
                .filter(trip -> trip.type() == type && trip.departure().toMinutes() < MINUTES)
                .collect(Collectors.groupingBy(
                        trip -> trip.departure().toMinutes() / BUCKET_MINUTES,
                        TreeMap::new,
                        Collectors.averagingDouble(trip -> trip.seconds() / 60)));
    }
}

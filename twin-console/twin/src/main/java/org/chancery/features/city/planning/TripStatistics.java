package org.chancery.features.city.planning;

import java.io.IOException;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/**
 * The result of a simulation, or the mean of several.
 *
 * @param seconds the mean of duration plus departure delay, over all trips
 * @param unfinished the trips that had not ended, or not begun, when the simulation stopped
 * @param teleports how often SUMO moved a vehicle that had stood for five minutes, which is a sign of gridlock
 */
public record TripStatistics(double trips, double seconds, double unfinished, double teleports) {

    /** Makes SUMO write the files that {@link #read} needs. */
    public static final String OPTIONS = "--no-step-log --tripinfo-output trips.xml --tripinfo-output.write-unfinished"
            + " --tripinfo-output.write-undeparted --statistic-output statistics.xml";

    /** @param directory in which SUMO ran with {@link #OPTIONS} */
    public static TripStatistics read(Path directory) throws IOException {
        DoubleSummaryStatistics times = new DoubleSummaryStatistics();
        DoubleSummaryStatistics unfinished = new DoubleSummaryStatistics();
        DoubleSummaryStatistics teleports = new DoubleSummaryStatistics();
        SumoXml.read(directory.resolve("trips.xml"), (name, trip) -> {
            if (name.equals("tripinfo")) {
                times.accept(SumoXml.number(trip, "duration") + SumoXml.number(trip, "departDelay"));
                unfinished.accept(SumoXml.number(trip, "arrival") < 0 ? 1 : 0);
            }
        });
        SumoXml.read(directory.resolve("statistics.xml"), (name, element) -> {
            if (name.equals("teleports")) {
                teleports.accept(SumoXml.number(element, "total"));
            }
        });
        return new TripStatistics(times.getCount(), times.getAverage(), unfinished.getSum(), teleports.getSum());
    }

    public static TripStatistics mean(List<TripStatistics> runs) {
        return new TripStatistics(
                runs.stream().mapToDouble(TripStatistics::trips).average().orElseThrow(),
                runs.stream().mapToDouble(TripStatistics::seconds).average().orElseThrow(),
                runs.stream().mapToDouble(TripStatistics::unfinished).average().orElseThrow(),
                runs.stream().mapToDouble(TripStatistics::teleports).average().orElseThrow());
    }

    /** Returns how much longer trips take than in the baseline, in percent. A gain is negative. */
    public double changeFrom(TripStatistics baseline) {
        return 100 * (seconds / baseline.seconds - 1);
    }
}

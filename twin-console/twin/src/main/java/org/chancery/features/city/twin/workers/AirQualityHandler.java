package org.chancery.features.city.twin.workers;

import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.ReadingWindow;
import org.chancery.features.city.twin.TwinReadModel;

/**
 * Computes a district's air quality from its stations' trusted readings. A daily index is the mean of the hourly means.
 */
record AirQualityHandler(TwinReadModel readModel, CaseSubjectLocks locks, DeviceCommandIssuer commands, Clock clock) {

    private static final Duration DAY = Duration.ofDays(1);
    private static final int DAYS = 4;

    /**
     * Reads the daily indices: {@code aqi1} for the last 24 hours, {@code aqi2} for the day before, and so on. An
     * earlier day with fewer than {@code leastHours} of data is 0 and counts towards no tier (GB 3095-2012, table 4,
     * requires 20). For the latest day, the number of hours is returned too.
     */
    Map<String, Object> read(TwinJobContext context) {
        Map<String, Object> variables = new HashMap<>();
        variables.put("place", TwinJobContext.nameOf(context.requireSubjectEntity(readModel.now())));
        variables.put("held", locks.acquireOrDetectConflict("air", context));
        variables.put(
                "regime", context.text("regime").isEmpty() ? PollutionMeasureHandler.NORMAL : context.text("regime"));
        variables.put("aqiNow", meanIndex(hourlyMeans(context, ReadingWindow.last(Duration.ofHours(1), clock))));
        ReadingWindow day = ReadingWindow.last(DAY, clock);
        Collection<Double> today = hourlyMeans(context, day);
        variables.put("hours", (long) today.size());
        variables.put("aqi1", meanIndex(today));
        int minHours = Integer.parseInt(context.property("leastHours"));
        for (int number = 2; number <= DAYS; number++) {
            day = ReadingWindow.before(day.from(), DAY);
            Collection<Double> hours = hourlyMeans(context, day);
            variables.put("aqi" + number, hours.size() < minHours ? 0L : meanIndex(hours));
        }
        return variables;
    }

    /**
     * Measures the effect over the whole time that measures were active. The last day alone would be biased, since it
     * caused them to be lifted.
     */
    Map<String, Object> measureEffect(TwinJobContext context) {
        return commands.commandPeriod(context)
                .map(active -> {
                    Collection<Double> before =
                            hourlyMeans(context, ReadingWindow.before(active.from(), context.duration("before")));
                    Collection<Double> after = hourlyMeans(context, active);
                    return before.isEmpty() || after.isEmpty()
                            ? Map.<String, Object>of()
                            : TwinJobContext.effectVariables(CityVocabulary.AQI, meanIndex(before), meanIndex(after));
                })
                .orElse(Map.of());
    }

    private Collection<Double> hourlyMeans(TwinJobContext context, ReadingWindow range) {
        return readModel.now().ofType(CityVocabulary.AIR_STATION).stream()
                .filter(station -> station.links(CityVocabulary.IN_DISTRICT).contains(context.subject()))
                .filter(station -> !readModel.isPersonal(station.id()))
                .flatMap(station -> range.trustedNumbers(readModel, station, CityVocabulary.AQI))
                .collect(Collectors.groupingBy(
                        reading -> Duration.between(range.from(), reading.at()).toHours(),
                        Collectors.averagingDouble(reading -> reading.number().orElseThrow())))
                .values();
    }

    private static long meanIndex(Collection<Double> hours) {
        return Math.round(hours.stream().mapToDouble(hour -> hour).average().orElse(0));
    }
}

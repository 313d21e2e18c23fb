package org.chancery.features.city.twin.workers;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.ReadingWindow;
import org.chancery.features.city.twin.TwinReadModel;

/** Reads a corridor's traffic from the trusted readings of the detectors at its entries. */
record CongestionHandler(TwinReadModel readModel, Clock clock) {

    /** Returns the mean of each metric at the worst entry. A subject that is no corridor has no entries. */
    Map<String, Object> read(TwinJobContext context) {
        CityEntity subject = context.requireSubjectEntity(readModel.now());
        List<CityEntity> entries = readModel.now().ofType(CityVocabulary.DETECTOR).stream()
                .filter(detector -> detector.links(CityVocabulary.ON_CORRIDOR).contains(subject.id())
                        && detector.value(CityVocabulary.ENTRY)
                                .filter(Boolean.TRUE::equals)
                                .isPresent()
                        && !readModel.isPersonal(detector.id()))
                .toList();
        ReadingWindow window = ReadingWindow.last(context.duration("window"), clock);
        List<Double> occupancies = means(entries, CityVocabulary.OCCUPANCY, window);
        return Map.of(
                "place",
                readModel.isPersonal(subject.id()) ? subject.id() : TwinJobContext.nameOf(subject),
                "weather",
                subject.value(CityVocabulary.WEATHER).map(String::valueOf).orElse("clear"),
                "detectors",
                (long) occupancies.size(),
                "occupancy",
                highest(occupancies),
                "queue",
                highest(means(entries, CityVocabulary.QUEUE, window)));
    }

    private static double highest(List<Double> values) {
        return TwinJobContext.round(values.stream().reduce(0.0, Math::max));
    }

    private List<Double> means(List<CityEntity> entries, String attribute, ReadingWindow window) {
        return entries.stream()
                .map(entry -> window.mean(readModel, entry, attribute))
                .flatMapToDouble(OptionalDouble::stream)
                .boxed()
                .toList();
    }
}

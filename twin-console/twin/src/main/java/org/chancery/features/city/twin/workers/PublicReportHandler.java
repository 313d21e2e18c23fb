package org.chancery.features.city.twin.workers;

import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.TwinReadModel;
import org.chancery.ledger.ReceiptReading;
import org.chancery.ledger.Sha256;

/**
 * Counts a citizen's report about a known place. Each place has one entity of the step's type, whose reading is the
 * number of recent reports. The twin keeps only the time of each and a hash of its case number: no person or text.
 * Thread-safe.
 */
final class PublicReportHandler {

    private static final String COLLECTION = "reports";
    private static final int MAX_COUNT = 100;

    private final TwinJournal journal;
    private final TwinReadModel readModel;
    private final Predicate<String> hasOpenCase;
    private final Clock clock;

    /** @param hasOpenCase tests the id of a place */
    PublicReportHandler(TwinJournal journal, TwinReadModel readModel, Predicate<String> hasOpenCase, Clock clock) {
        this.hasOpenCase = hasOpenCase;
        this.journal = journal;
        this.readModel = readModel;
        this.clock = clock;
    }

    /**
     * Takes the place's key from the step's only input, and sets {@code located} to whether the twin knows it. Sets
     * {@code attended} if the place has an open case. A case counts once, so it may ask again.
     */
    synchronized Map<String, Object> count(TwinJobContext context) {
        String typeName = context.property("reportType");
        CityState city = readModel.now();
        CityDomain.Type type = city.domains()
                .type(typeName)
                .filter(declared -> declared.isFrom(CityDomain.Source.REPORTS))
                .orElseThrow(
                        () -> new IllegalStateException("no domain declares " + typeName + " with the source reports"));
        String key = context.text(context.property("workerInputs").strip());
        Optional<CityEntity> place = city.entity(
                        CityVocabulary.idFromKey(type.observes().getFirst(), key))
                .filter(known -> !readModel.isPersonal(known.id()));
        place.ifPresent(known -> {
            CityEntity counter = CityEntity.of(typeName, CityVocabulary.encodeKey(key))
                    .withName(known.name("zh-CN"), known.name("en"))
                    .withLinks(CityVocabulary.OBSERVES, List.of(known.id()));
            append(counter, type.shown(), context);
        });
        return Map.of(
                "located",
                place.isPresent(),
                "attended",
                place.map(CityEntity::id).filter(hasOpenCase).isPresent());
    }

    private void append(CityEntity counter, String attribute, TwinJobContext context) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        Instant oldest = now.minus(context.duration("window"));
        String report = " " + Sha256.base64Url(context.caseNumber());
        List<String> recent = readModel
                .document(COLLECTION, counter.id())
                .orElse("")
                .lines()
                .filter(line ->
                        Instant.parse(line.substring(0, line.indexOf(' '))).isAfter(oldest))
                .collect(Collectors.toCollection(ArrayList::new));
        if (recent.stream().anyMatch(line -> line.endsWith(report))) {
            return;
        }
        recent.add(now.truncatedTo(ChronoUnit.MINUTES) + report);
        List<String> kept = recent.subList(Math.max(0, recent.size() - MAX_COUNT), recent.size());
        journal.append(List.of(
                new TwinEvent.EntityUpserted(counter),
                new TwinEvent.DocumentStored(COLLECTION, counter.id(), Optional.of(String.join("\n", kept))),
                new SensorReading(
                        counter.id(),
                        attribute,
                        now,
                        (double) kept.size(),
                        ReceiptReading.UNSIGNED,
                        ReadingQuality.TRUSTED)));
    }
}

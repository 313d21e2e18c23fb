package org.chancery.features.city.twin.register;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.features.city.api.CityCaseService.Grant;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.TwinReadModel;
import org.chancery.features.registers.RegisterService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Imports the registers of companies and parcels, and the licences of granted cases, into the twin. Runs on the leader and stores its
 * progress in the journal.
 */
public final class RegisterImporter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RegisterImporter.class);

    static final String COLLECTION = "registers";
    private static final String WATERMARK_KEY = "reached";

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    /** A case in another shard, or one that was slow to commit, may appear after one that closed later. */
    private static final Duration OVERLAP = Duration.ofMinutes(5);

    private static final int PAGE_SIZE = 200;

    private final ScheduledExecutorService scheduler = DaemonThreads.scheduler("twin-registrar");
    private final Source source;
    private final RegisterFollower registers;
    private final TwinJournal journal;
    private final TwinReadModel readModel;
    private AddressResolver resolver = new AddressResolver(List.of());

    /** See {@link org.chancery.features.city.api.CityCaseService#grants}. */
    public interface Source {
        List<Grant> grants(Instant since, Set<String> facts, int limit);
    }

    /** See {@link RegisterService#changes}. */
    public interface ChangeFeed {
        RegisterService.Changes changes(String register, String after);
    }

    RegisterImporter(Source source, ChangeFeed feed, TwinJournal journal, TwinReadModel readModel) {
        this.source = source;
        this.registers = new RegisterFollower(feed, journal, readModel);
        this.journal = journal;
        this.readModel = readModel;
    }

    public static RegisterImporter start(Source source, ChangeFeed feed, TwinJournal journal, TwinReadModel readModel) {
        RegisterImporter importer = new RegisterImporter(source, feed, journal, readModel);
        importer.scheduler.scheduleWithFixedDelay(importer::poll, 0, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        return importer;
    }

    void poll() {
        try {
            if (journal.isWritable()) {
                refreshLocations();
                registers.importChanges(CompanyImporter.REGISTER, new CompanyImporter(readModel, resolver)::toEvents);
                registers.importChanges(
                        ParcelImporter.REGISTER, new ParcelImporter(readModel.now(), resolver)::toEvents);
            }
        } catch (RuntimeException e) {
            LOG.warn("Registers could not be imported into the twin yet: {}", e.toString());
        }
        importGrants();
    }

    private void importGrants() {
        try {
            Instant from = readModel
                    .document(COLLECTION, WATERMARK_KEY)
                    .map(watermark -> Instant.parse(watermark).minus(OVERLAP))
                    .orElse(Instant.EPOCH);
            for (int limit = PAGE_SIZE; journal.isWritable(); ) {
                List<Grant> page = source.grants(from, GrantEntityMapper.FACTS, limit);
                store(page);
                if (page.size() < limit) {
                    return;
                }
                limit = page.getLast().at().equals(from)
                        ? limit * 2
                        : PAGE_SIZE; // the whole page has the same timestamp
                from = page.getLast().at();
            }
        } catch (RuntimeException e) {
            LOG.warn("Granted cases could not be imported into the twin yet: {}", e.toString());
        }
    }

    /**
     * Retries unlocated entities when the sites change. A building may be added after its company, as happens when an
     * office first enables the twin.
     */
    private void refreshLocations() {
        CityState city = readModel.now();
        List<CityEntity> currentSites = Stream.of(CityVocabulary.BUILDING, CityVocabulary.PARCEL)
                .flatMap(type -> city.ofType(type).stream())
                .filter(site -> !ParcelImporter.lacksBoundary(site))
                .toList();
        if (resolver.isBuiltFrom(currentSites)) {
            return;
        }
        AddressResolver updated = new AddressResolver(currentSites);
        List<TwinEvent.EntityUpserted> located = GrantEntityMapper.findUnlocated(city)
                .flatMap(entity -> updated.locate(entity).stream())
                .map(TwinEvent.EntityUpserted::new)
                .toList();
        if (!located.isEmpty()) {
            journal.append(located);
        }
        resolver = updated;
    }

    /** Stores new entities only. Existing ones are left unchanged, since a user may have set their location. */
    private void store(List<Grant> grants) {
        CityState city = readModel.now();
        List<TwinEvent> events = grants.stream()
                .flatMap(grant -> new GrantEntityMapper(grant).toEntities().stream())
                .filter(entity -> city.entity(entity.id()).isEmpty())
                .map(entity -> resolver.locate(entity).orElse(entity))
                .map(TwinEvent.EntityUpserted::new)
                .collect(Collectors.toCollection(ArrayList::new));
        Instant watermark = readModel
                .document(COLLECTION, WATERMARK_KEY)
                .map(Instant::parse)
                .orElse(Instant.EPOCH);
        if (!grants.isEmpty() && grants.getLast().at().isAfter(watermark)) {
            events.add(new TwinEvent.DocumentStored(
                    COLLECTION, WATERMARK_KEY, Optional.of(grants.getLast().at().toString())));
        }
        if (!events.isEmpty()) {
            journal.append(events);
        }
    }

    /** Lets a running import finish, because an interrupt during database access would close the shared file. */
    @Override
    public void close() throws InterruptedException {
        scheduler.shutdown();
        scheduler.awaitTermination(10, TimeUnit.SECONDS);
    }
}

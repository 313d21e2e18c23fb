package org.chancery.twin.register;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.Dispatch.Grant;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.Journal;
import org.chancery.twin.Mirror;
import org.chancery.twin.State;
import org.chancery.twin.Terms;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Imports the results of granted cases into the twin. Runs on the leader and stores its progress in the journal. */
public final class Registrar implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Registrar.class);

    private static final String SHELF = "registers";
    private static final String REACHED = "reached";

    private static final Duration EVERY = Duration.ofSeconds(2);
    /** A case in another shard, or one that was slow to commit, may appear after one that closed later. */
    private static final Duration OVERLAP = Duration.ofMinutes(5);

    private static final int PAGE = 200;

    private final ScheduledExecutorService rounds = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("twin-registrar").daemon().factory());
    private final Source source;
    private final Journal journal;
    private final Mirror mirror;
    private Sites sites = new Sites(List.of());

    /** See {@link org.chancery.engine.Dispatch#grants}. */
    public interface Source {
        List<Grant> grants(Instant since, Set<String> facts, int most);
    }

    Registrar(Source source, Journal journal, Mirror mirror) {
        this.source = source;
        this.journal = journal;
        this.mirror = mirror;
    }

    public static Registrar start(Source source, Journal journal, Mirror mirror) {
        Registrar registrar = new Registrar(source, journal, mirror);
        registrar.rounds.scheduleWithFixedDelay(registrar::round, 0, EVERY.toMillis(), TimeUnit.MILLISECONDS);
        return registrar;
    }

    void round() {
        try {
            if (journal.isWritable()) {
                survey();
            }
            Instant from = mirror.kept(SHELF, REACHED)
                    .map(reached -> Instant.parse(reached).minus(OVERLAP))
                    .orElse(Instant.EPOCH);
            for (int most = PAGE; journal.isWritable(); ) {
                List<Grant> page = source.grants(from, Entries.FACTS, most);
                describe(page);
                if (page.size() < most) {
                    return;
                }
                most = page.getLast().at().equals(from) ? most * 2 : PAGE; // the whole page has the same timestamp
                from = page.getLast().at();
            }
        } catch (RuntimeException notNow) {
            LOG.warn("Granted cases could not be imported into the twin yet: {}", notNow.toString());
        }
    }

    /**
     * Retries unlocated entities when the sites change. A building may be added after its company, as happens when an
     * office first enables the twin.
     */
    private void survey() {
        State city = mirror.now();
        List<Entity> standing = Stream.of(Terms.BUILDING, Terms.PARCEL)
                .flatMap(type -> city.ofType(type).stream())
                .toList();
        if (sites.are(standing)) {
            return;
        }
        Sites found = new Sites(standing);
        List<Event.Described> placed = Entries.unplaced(city)
                .flatMap(entity -> found.place(entity).stream())
                .map(Event.Described::new)
                .toList();
        if (!placed.isEmpty()) {
            journal.append(placed);
        }
        sites = found;
    }

    /** Stores new entities only. Existing ones are left unchanged, since a user may have set their location. */
    private void describe(List<Grant> grants) {
        State city = mirror.now();
        List<Event> events = grants.stream()
                .flatMap(grant -> new Entries(grant).all().stream())
                .filter(entity -> city.entity(entity.id()).isEmpty())
                .map(entity -> sites.place(entity).orElse(entity))
                .map(Event.Described::new)
                .collect(Collectors.toCollection(ArrayList::new));
        Instant reached = mirror.kept(SHELF, REACHED).map(Instant::parse).orElse(Instant.EPOCH);
        if (!grants.isEmpty() && grants.getLast().at().isAfter(reached)) {
            events.add(new Event.Kept(
                    SHELF, REACHED, Optional.of(grants.getLast().at().toString())));
        }
        if (!events.isEmpty()) {
            journal.append(events);
        }
    }

    /** Lets a running import finish, because an interrupt during database access would close the shared file. */
    @Override
    public void close() throws InterruptedException {
        rounds.shutdown();
        rounds.awaitTermination(10, TimeUnit.SECONDS);
    }
}

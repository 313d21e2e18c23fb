package org.chancery.twin.state;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.twin.Event;
import org.chancery.twin.history.History;
import org.chancery.twin.history.History.Chapter;
import org.chancery.twin.journal.Batch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The city state and history after the first {@link #size} journal entries. One thread writes; any may read. */
final class Fold {

    private static final Logger LOG = LoggerFactory.getLogger(Fold.class);

    /** The fixed cost of replaying an entry, expressed in events. */
    private static final int ENTRY = 50;

    /** Large events count as one event per this many bytes. */
    private static final int EVENT_BYTES = 16;

    final City city = new City();
    final History history;
    final Past past;

    private final Personal personal = new Personal();
    private final int chapterEvents;
    private volatile long size;
    private UUID last;
    private Instant known = Instant.EPOCH;
    private long inChapter;

    /** The latest entity snapshot, if it is still current. */
    private Optional<Long> described = Optional.empty();

    /** The error that made the history unusable. */
    private final AtomicReference<RuntimeException> failure = new AtomicReference<>();

    private Fold(History history, int chapterEvents) {
        this.history = history;
        this.past = new Past(history, personal);
        this.chapterEvents = chapterEvents;
    }

    /** Resumes from the last segment in this directory, or starts empty if the file is corrupt. */
    static Fold open(Path folder, int chapterEvents) {
        try {
            return restored(new History(folder), chapterEvents);
        } catch (History.Damaged e) {
            return anew(folder, chapterEvents, e);
        }
    }

    static Fold anew(Path folder, int chapterEvents, History.Damaged why) {
        LOG.warn(
                "Rebuilding the city's history in {} from the ledger; nothing is lost. {}", folder, why.getMessage());
        History.delete(folder);
        return new Fold(new History(folder), chapterEvents);
    }

    private static Fold restored(History history, int chapterEvents) {
        Fold fold = new Fold(history, chapterEvents);
        try {
            history.chapter(Long.MAX_VALUE).ifPresent(fold::restore);
            return fold;
        } catch (RuntimeException e) {
            history.close();
            throw e;
        }
    }

    private void restore(Chapter chapter) {
        personal.addAll(history.personal());
        history.snapshot(chapter.described()).forEach(city::apply);
        history.snapshot(chapter.reported()).forEach(city::apply);
        described = Optional.of(chapter.described());
        last = chapter.last();
        known = chapter.known();
        size = chapter.size();
    }

    long size() {
        return size;
    }

    boolean isPersonal(String id) {
        return personal.contains(id);
    }

    /** Blocks further reads and writes, because SQLite may have rolled back the open segment. */
    void fail(RuntimeException why) {
        failure.compareAndSet(null, why);
    }

    Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure.get());
    }

    /** Returns whether this projection was built from the ledger, which must have at least as many entries. */
    boolean isOf(Ledger ledger) {
        return size == 0 || ledger.leaf(size - 1).id().equals(last);
    }

    /**
     * Applies the next entry.
     *
     * @return its events as applied, with personal flags enforced
     */
    List<Event> apply(Leaf leaf, Ledger ledger) {
        List<Event> events = new ArrayList<>();
        batch(leaf, ledger).ifPresent(batch -> {
            known = batch.at().isAfter(known) ? batch.at() : known; // a new leader's clock may be behind
            batch.events().forEach(event -> events.add(personal.noted(event, leaf.index())));
            history.add(leaf.index(), known, events);
            events.forEach(city::apply);
        });
        if (events.stream().anyMatch(event -> event instanceof Event.Described || event instanceof Event.Removed)) {
            described = Optional.empty();
        }
        inChapter += ENTRY + Math.max(events.size(), leaf.privatePart().length / EVENT_BYTES);
        last = leaf.id();
        size = leaf.index() + 1;
        return List.copyOf(events);
    }

    private static Optional<Batch> batch(Leaf leaf, Ledger ledger) {
        if (!Batch.isOne(leaf)) {
            return Optional.empty();
        }
        Optional<Batch> batch = Batch.open(leaf, ledger.cipher()).filter(opened -> opened.isToldBy(leaf));
        if (batch.isEmpty()) {
            LOG.error(
                    "FALSE BATCH: entry {} of the city's journal, in term {}, contains events that do not match its public part."
                            + " All nodes ignore them. Find out which node led that term.",
                    leaf.index(),
                    leaf.term());
        }
        return batch;
    }

    boolean isChapterFull() {
        return inChapter >= chapterEvents;
    }

    void endChapter() {
        if (inChapter > 0 && failure().isEmpty()) {
            described = described.or(() -> Optional.of(history.keep(city.described())));
            long reported = history.keep(city.reportedAndDesired());
            history.end(new Chapter(size, last, known, described.orElseThrow(), reported));
            inChapter = 0;
        }
    }
}

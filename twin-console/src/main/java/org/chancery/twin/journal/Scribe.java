package org.chancery.twin.journal;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.chancery.engine.EngineException;
import org.chancery.ledger.Committed;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.twin.Event;
import org.chancery.twin.Reading;
import org.chancery.twin.journal.Batch.Written;

/**
 * Writes journal entries one at a time, each with the events that arrived during the previous write. This preserves
 * call order and lowers the cost per reading as load grows. Thread-safe.
 */
public final class Scribe implements AutoCloseable {

    /** The time for which an entry with an unknown outcome is retried before its callers get an error. */
    private static final Duration SETTLING = Duration.ofSeconds(15);

    private static final Duration AGAIN = Duration.ofMillis(50);

    /**
     * The number of entries allowed before rate limiting starts. An entry costs each voter as much as hundreds of
     * readings.
     */
    private static final int BURST = 1_000;

    /** The right to append to this ledger in this term. */
    public record Lead(Ledger ledger, long term) {}

    /** Events that are committed atomically, and the caller's result. */
    private record Part(List<Written> events, int bytes, CompletableFuture<Committed> answer) {}

    private final Supplier<Optional<Lead>> lead;
    private final Predicate<String> personal;
    private final InstantSource clock;
    private final long pace;
    private final Deque<Part> waiting = new ArrayDeque<>();
    private final Thread thread;
    private long due;
    private volatile boolean closed;

    /**
     * @param personal selects the devices whose values must be {@link Sealed}
     * @param pace the minimum average interval between entries
     */
    public Scribe(Supplier<Optional<Lead>> lead, Predicate<String> personal, InstantSource clock, Duration pace) {
        this.lead = lead;
        this.personal = personal;
        this.clock = clock;
        this.pace = pace.toNanos();
        this.due = System.nanoTime() - BURST * this.pace;
        this.thread = Thread.ofPlatform().name("twin-scribe").daemon().start(this::run);
    }

    /**
     * Commits events and waits for a quorum. Throws like {@link org.chancery.twin.Journal#append}.
     *
     * @param events at least one
     * @return the position of the last event
     */
    public Committed commit(List<? extends Event> events) {
        List<Part> parts = parts(events);
        Committed last = commit(parts.getFirst());
        for (Part next : parts.subList(1, parts.size())) {
            try {
                last = commit(next);
            } catch (EngineException afterOthersStand) {
                throw new EngineException.UnknownOutcome(last.id(), afterOthersStand);
            }
        }
        return last;
    }

    /** Encodes and splits events on the caller's thread, so that an invalid event does not fail other callers. */
    private static List<Part> parts(List<? extends Event> events) {
        List<Part> parts = new ArrayList<>();
        List<Written> open = new ArrayList<>();
        int bytes = 0;
        for (Event event : events) {
            Written next = Written.of(EventFormat.write(event));
            if (next.bytes().length > Batch.MAX_BYTES) {
                throw new IllegalArgumentException("an event is limited to " + Batch.MAX_BYTES + " bytes");
            }
            if (!fits(open.size() + 1, bytes + next.bytes().length)) {
                parts.add(new Part(open, bytes, new CompletableFuture<>()));
                open = new ArrayList<>();
                bytes = 0;
            }
            open.add(next);
            bytes += next.bytes().length;
        }
        parts.add(new Part(open, bytes, new CompletableFuture<>()));
        return parts;
    }

    private static boolean fits(int events, int bytes) {
        return events <= Batch.MAX_EVENTS && bytes <= Batch.MAX_BYTES;
    }

    private Committed commit(Part part) {
        synchronized (this) {
            if (closed) {
                throw noQuorum("the twin is closed");
            }
            waiting.add(part);
            notifyAll();
        }
        try {
            return part.answer().join();
        } catch (CompletionException e) {
            throw (EngineException) e.getCause();
        }
    }

    private void run() {
        for (List<Part> parts = next(); !parts.isEmpty(); parts = next()) {
            try {
                Committed committed = append(
                        parts.stream().flatMap(part -> part.events().stream()).toList());
                parts.forEach(part -> part.answer().complete(committed));
            } catch (RuntimeException | Error e) {
                EngineException refusal =
                        e instanceof EngineException told ? told : new EngineException.Failed("writing the journal", e);
                parts.forEach(part -> part.answer().completeExceptionally(refusal));
            }
            long now = System.nanoTime();
            due = Math.max(due + pace - now, -BURST * pace) + now;
            pause(Duration.ofNanos(due - now));
        }
    }

    /** @return empty once the writer is closed and the queue is drained */
    private synchronized List<Part> next() {
        while (waiting.isEmpty() && !closed) {
            try {
                wait();
            } catch (InterruptedException e) {
                closed = true;
            }
        }
        List<Part> parts = new ArrayList<>();
        for (int events = 0, bytes = 0; !waiting.isEmpty(); parts.add(waiting.remove())) {
            events += waiting.element().events().size();
            bytes += waiting.element().bytes();
            if (!fits(events, bytes)) {
                break;
            }
        }
        return parts;
    }

    private Committed append(List<Written> events) {
        Lead now = lead.get().filter(any -> !closed).orElseThrow(() -> noQuorum("this node does not lead the twin"));
        if (events.stream().map(Written::event).anyMatch(this::isExposed)) {
            throw noQuorum("a device was marked personal while its reading was queued");
        }
        Ledger ledger = now.ledger();
        try {
            Entry entry = Batch.of(clock.instant(), events).seal(UUID.randomUUID(), ledger.cipher());
            long size = ledger.head().size();
            try {
                return ledger.append(entry, now.term());
            } catch (LedgerException.UnknownOutcome unknown) {
                return settle(ledger, entry, size)
                        .orElseThrow(() -> new EngineException.UnknownOutcome(entry.id(), unknown));
            }
        } catch (LedgerException e) {
            throw ledger.disk().isLow() ? new EngineException.DiskFull(e) : new EngineException.NoQuorum(e);
        }
    }

    /** Repeats the caller's check, which may have run before this node caught up with the previous leader. */
    private boolean isExposed(Event event) {
        return event instanceof Reading it && !(it.value() instanceof Sealed) && personal.test(it.device());
    }

    /**
     * Retries the same entry, which creates at most one leaf. Does not append after entries from another leader,
     * because the callers have not seen them.
     */
    private Optional<Committed> settle(Ledger ledger, Entry entry, long size) {
        long end = System.nanoTime() + SETTLING.toNanos();
        for (; !closed && System.nanoTime() - end < 0; pause(AGAIN)) {
            try {
                Optional<Long> term = ledger.writableTerm();
                Optional<Committed> found = ledger.find(entry.id());
                if (found.isPresent()) {
                    return found;
                } else if (term.isPresent() && ledger.head().size() == size) {
                    return Optional.of(ledger.append(entry, term.get()));
                }
            } catch (LedgerException stillUnknown) {
                continue;
            }
        }
        return Optional.empty();
    }

    private void pause(Duration span) {
        try {
            Thread.sleep(span.isNegative() ? Duration.ZERO : span);
        } catch (InterruptedException e) {
            closed = true;
        }
    }

    private static EngineException noQuorum(String why) {
        return new EngineException.NoQuorum(new LedgerException.NoQuorum(why));
    }

    /** Waits for the entry in flight. Calls that are still queued are rejected. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

package org.chancery.ledger.raft;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.Head;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.LogKey;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.VerifierKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs the latest tree head on a background thread: immediately if a caller is waiting, otherwise once per
 * {@link #BATCH}. Each checkpoint is also written atomically to a file. Failures are retried after {@link #AGAIN}; a
 * full disk does not delay waiting callers.
 */
final class CheckpointSigner implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CheckpointSigner.class);

    /** Under load, a signature and a file for each leaf would cost a sixth of a core. */
    private static final Duration BATCH = Duration.ofMillis(50);

    private static final Duration AGAIN = Duration.ofSeconds(1);

    private final Supplier<LogKey> key;
    private final LogStore store;
    private final Path file;
    private final Clock clock;
    private final Consumer<Checkpoint> signed;
    private final Thread thread;
    private Optional<Checkpoint> newest;
    private List<VerifierKey> signedWith = List.of();
    private volatile boolean rekeyed;
    private long signedAt = System.nanoTime();
    private boolean advanced;
    private boolean awaited;
    private boolean failed;
    private boolean closed;

    /**
     * @param key called for each checkpoint; while it has no key, the last locally signed checkpoint (if any) remains
     *     the latest
     * @param signed notified of each checkpoint; must return quickly
     */
    CheckpointSigner(Supplier<LogKey> key, LogStore store, Path file, Clock clock, Consumer<Checkpoint> signed) {
        this.key = key;
        this.store = store;
        this.file = file;
        this.clock = clock;
        this.signed = signed;
        this.newest = first();
        newest.ifPresent(signed);
        this.thread = Thread.ofPlatform().daemon().name("checkpoint-signer").start(this::run);
    }

    private Optional<Checkpoint> first() {
        try {
            LogKey present = key.get();
            Checkpoint now = present.sign(store.head(), clock.instant());
            signedWith = present.verifierKeys();
            write(now);
            return Optional.of(now);
        } catch (LedgerException.Unavailable keyless) {
            advanced = true; // to be signed once there is a key
            return kept();
        }
    }

    private Optional<Checkpoint> kept() {
        try {
            Optional<byte[]> kept = VoterFolder.read(file);
            return kept.isEmpty()
                    ? Optional.empty()
                    : Optional.of(CheckpointNote.parse(new String(kept.get(), StandardCharsets.UTF_8))
                            .checkpoint());
        } catch (MalformedTextException e) {
            LOG.warn("{} is not a checkpoint", file, e);
            return Optional.empty();
        }
    }

    /** Signals a new leaf without blocking. Skips redundant wake-ups, which cost more than storing a leaf. */
    synchronized void advanced() {
        if (!advanced) {
            advanced = true;
            notifyAll();
        }
    }

    /** Re-signs the latest head if it was signed with keys other than the current ones. */
    void rekeyed() {
        rekeyed = true;
        advanced();
    }

    /** @throws LedgerException.Unavailable if this voter has never had a key */
    synchronized Checkpoint newest() {
        return newest.orElseThrow(() -> new LedgerException.Unavailable(
                "No checkpoint was signed here yet: this node is waiting for the log's key. Nothing is lost; retry later",
                null));
    }

    private synchronized boolean covers(long size) {
        return newest.filter(one -> one.head().size() >= size).isPresent();
    }

    /**
     * Waits for a checkpoint of at least this size and returns the latest.
     *
     * @throws LedgerException.Unavailable on timeout
     */
    synchronized Checkpoint covering(long size, long millis) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (!covers(size)) {
            long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            if (left <= 0 || closed) {
                throw new LedgerException.Unavailable("No checkpoint covers " + size + " leaves yet", null);
            }
            awaited = true;
            notifyAll();
            pause(left);
        }
        return newest();
    }

    private void run() {
        while (awaitAdvance()) {
            try {
                signNewest();
                write(newest());
                failed(false);
            } catch (LedgerException.Unavailable notNow) {
                LOG.warn("Cannot sign checkpoints at the moment: {}", notNow.getMessage());
                failed(true);
            } catch (RuntimeException | Error e) { // this thread must survive, or no checkpoint is ever signed again
                LOG.error("Could not sign the latest checkpoint or write it to {}; retrying", file, e);
                failed(true);
            }
        }
    }

    /** Signs and publishes in memory first, since waiting callers do not need the file. */
    private void signNewest() {
        Head head = store.head();
        if (isSigned(head) && (!rekeyed || signedWith.equals(key.get().verifierKeys()))) {
            return; // only its file is missing
        }
        LogKey present = key.get(); // must be read after the head; see ClusterLogKeyManager
        Checkpoint next = present.sign(head, clock.instant());
        signedWith = present.verifierKeys();
        synchronized (this) {
            newest = Optional.of(next);
            notifyAll();
        }
        signed.accept(next);
    }

    private synchronized boolean isSigned(Head head) {
        return newest.filter(one -> one.head().equals(head)).isPresent();
    }

    private synchronized void failed(boolean now) {
        failed = now;
        advanced |= now && !closed;
    }

    /** @return whether there is something to sign, including leaves added just before closing */
    private synchronized boolean awaitAdvance() {
        while (!closed && !(advanced && due())) {
            pause(advanced ? Math.max(1, rest(failed ? AGAIN : BATCH)) : 0);
        }
        boolean due = advanced;
        advanced = false;
        awaited = false;
        signedAt = System.nanoTime();
        return due;
    }

    private boolean due() {
        return failed ? rest(AGAIN) <= 0 : awaited || rest(BATCH) <= 0;
    }

    private long rest(Duration sinceLast) {
        return sinceLast.toMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - signedAt);
    }

    private void pause(long millis) {
        try {
            wait(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerException.Unavailable("Interrupted while waiting for a checkpoint", e);
        }
    }

    private void write(Checkpoint checkpoint) {
        VoterFolder.write(file, checkpoint.note().getBytes(StandardCharsets.UTF_8));
    }

    /** Signs any remaining leaves and stops; the latest checkpoint stays available. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        try {
            thread.join(TimeUnit.SECONDS.toMillis(5));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

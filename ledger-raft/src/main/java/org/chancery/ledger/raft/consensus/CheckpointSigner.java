package org.chancery.ledger.raft.consensus;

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
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.VerifierKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs the latest tree head on a background thread: immediately if a caller is waiting, otherwise once per
 * {@link #BATCH_INTERVAL}. Each checkpoint is also written atomically to a file. Failures are retried after
 * {@link #RETRY_DELAY}; a full disk does not delay waiting callers.
 */
public final class CheckpointSigner implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CheckpointSigner.class);

    /** Each checkpoint costs a signature and an fsync on every voter, and a round of cosigning. */
    private static final Duration BATCH_INTERVAL = Duration.ofMillis(250);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final Supplier<LogSigningKeys> key;
    private final LogStore store;
    private final Path file;
    private final Clock clock;
    private final Consumer<Checkpoint> listener;
    private final Thread thread;
    private Optional<Checkpoint> latest;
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
     * @param listener notified of each checkpoint; must return quickly
     */
    public CheckpointSigner(
            Supplier<LogSigningKeys> key, LogStore store, Path file, Clock clock, Consumer<Checkpoint> listener) {
        this.key = key;
        this.store = store;
        this.file = file;
        this.clock = clock;
        this.listener = listener;
        this.latest = signInitial();
        latest.ifPresent(listener);
        this.thread = Thread.ofPlatform().daemon().name("checkpoint-signer").start(this::run);
    }

    private Optional<Checkpoint> signInitial() {
        try {
            LogSigningKeys currentKeys = key.get();
            Checkpoint now = currentKeys.sign(store.head(), clock.instant());
            signedWith = currentKeys.verifierKeys();
            write(now);
            return Optional.of(now);
        } catch (LedgerException.Unavailable keyless) {
            advanced = true; // to be signed once there is a key
            return readStored();
        }
    }

    private Optional<Checkpoint> readStored() {
        try {
            Optional<String> stored = DataFiles.readText(file);
            return stored.isEmpty()
                    ? Optional.empty()
                    : Optional.of(CheckpointNote.parse(stored.get()).toCheckpoint());
        } catch (MalformedTextException e) {
            LOG.warn("{} is not a checkpoint", file, e);
            return Optional.empty();
        }
    }

    /** Signals a new leaf without blocking. Skips redundant wake-ups, which cost more than storing a leaf. */
    public synchronized void onLeafAdded() {
        if (!advanced) {
            advanced = true;
            notifyAll();
        }
    }

    /** Re-signs the latest head if it was signed with keys other than the current ones. */
    public void onKeysChanged() {
        rekeyed = true;
        onLeafAdded();
    }

    /** @throws LedgerException.Unavailable if this voter has never had a key */
    public synchronized Checkpoint latest() {
        return latest.orElseThrow(
                () -> new LedgerException.Unavailable(
                        "No checkpoint was signed here yet: this node is waiting for the log's key. Nothing is lost; retry later"));
    }

    private synchronized boolean covers(long size) {
        return latest.filter(one -> one.head().size() >= size).isPresent();
    }

    /**
     * Waits for a checkpoint of at least this size and returns the latest.
     *
     * @throws LedgerException.Unavailable on timeout
     */
    public synchronized Checkpoint awaitCovering(long size, long millis) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (!covers(size)) {
            long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            if (left <= 0 || closed) {
                throw new LedgerException.Unavailable("No checkpoint covers " + size + " leaves yet");
            }
            awaited = true;
            notifyAll();
            pause(left);
        }
        return latest();
    }

    private void run() {
        while (awaitAdvance()) {
            try {
                signLatest();
                write(latest());
                setFailed(false);
            } catch (LedgerException.Unavailable unavailable) {
                LOG.warn("Cannot sign checkpoints at the moment: {}", unavailable.getMessage());
                setFailed(true);
            } catch (RuntimeException | Error e) { // this thread must survive, or no checkpoint is ever signed again
                LOG.error("Could not sign the latest checkpoint or write it to {}; retrying", file, e);
                setFailed(true);
            }
        }
    }

    /** Signs and publishes in memory first, since waiting callers do not need the file. */
    private void signLatest() {
        TreeHead head = store.head();
        if (isSigned(head) && (!rekeyed || signedWith.equals(key.get().verifierKeys()))) {
            return; // only its file is missing
        }
        LogSigningKeys currentKeys = key.get(); // must be read after the head; see ClusterLogKeyManager
        Checkpoint next = currentKeys.sign(head, clock.instant());
        signedWith = currentKeys.verifierKeys();
        synchronized (this) {
            latest = Optional.of(next);
            notifyAll();
        }
        listener.accept(next);
    }

    private synchronized boolean isSigned(TreeHead head) {
        return latest.filter(one -> one.head().equals(head)).isPresent();
    }

    private synchronized void setFailed(boolean now) {
        failed = now;
        advanced |= now && !closed;
    }

    /** @return whether there is something to sign, including leaves added just before closing */
    private synchronized boolean awaitAdvance() {
        while (!closed && !(advanced && isDue())) {
            pause(advanced ? Math.max(1, remainingMillis(failed ? RETRY_DELAY : BATCH_INTERVAL)) : 0);
        }
        boolean due = advanced;
        advanced = false;
        awaited = false;
        signedAt = System.nanoTime();
        return due;
    }

    private boolean isDue() {
        return failed ? remainingMillis(RETRY_DELAY) <= 0 : awaited || remainingMillis(BATCH_INTERVAL) <= 0;
    }

    private long remainingMillis(Duration interval) {
        return interval.toMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - signedAt);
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
        DataFiles.write(file, checkpoint.note().getBytes(StandardCharsets.UTF_8));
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

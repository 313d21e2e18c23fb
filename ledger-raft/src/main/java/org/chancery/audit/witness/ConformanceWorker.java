package org.chancery.audit.witness;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.chancery.audit.attestation.CaseCertificateNote;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.ledger.CheckerFailure;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.witness.LogView;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the local attestors on the latest cosigned head, on a background thread. An attestor that fails keeps its
 * earlier statements, reports the reason, and is retried on the next head or after a delay, unless the store it reads
 * is damaged. A JVM error stops all checking, since the state may be inconsistent.
 */
final class ConformanceWorker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ConformanceWorker.class);

    /** Under load, heads cosigned within this time share a statement. */
    private static final long BATCH_INTERVAL_MILLIS = 200;

    /** Delay before retrying a failed attestor when nothing new was cosigned. */
    static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    /** A check that takes longer is reported as stalled. */
    private static final Duration STALL_THRESHOLD = Duration.ofMinutes(1);

    private static final long STOP_TIMEOUT_MILLIS = 2_000;

    private final List<ConformanceAttestor> attestors;
    private final Map<ConformanceAttestor, CheckerFailure> failures = new ConcurrentHashMap<>();
    private final Thread thread;
    private final Duration retryDelay;
    private final Duration stallThreshold;
    private volatile Optional<Progress> progress = Optional.empty();
    private Optional<Task> pending = Optional.empty();
    private Optional<Task> failed = Optional.empty();
    private volatile boolean closed;

    private record Task(TreeHead cosigned, LogView log) {}

    /**
     * A check in progress.
     *
     * @param remaining the running attestor and those queued behind it
     * @param since {@link System#nanoTime}
     */
    private record Progress(List<ConformanceAttestor> remaining, long since) {}

    ConformanceWorker(List<ConformanceAttestor> attestors) {
        this(attestors, RETRY_DELAY, STALL_THRESHOLD);
    }

    /**
     * @param retryDelay delay before retrying a failed attestor when nothing new was cosigned
     * @param stallThreshold time after which a running attestor is reported as stalled
     */
    ConformanceWorker(List<ConformanceAttestor> attestors, Duration retryDelay, Duration stallThreshold) {
        this.attestors = attestors;
        this.retryDelay = retryDelay;
        this.stallThreshold = stallThreshold;
        this.thread = Thread.ofPlatform().daemon().name("conformance-worker").start(this::run);
    }

    /** Submits a cosigned head without blocking. */
    synchronized void submit(TreeHead head, LogView log) {
        pending = Optional.of(new Task(head, log));
        notifyAll();
    }

    List<ConformanceStatement> latestStatements() {
        return attestors.stream()
                .flatMap(attestor -> attestor.latestStatement().stream())
                .toList();
    }

    /** Returns the attestors' certificates for a case. */
    List<CaseCertificateNote> certificates(String caseName) {
        return attestors.stream()
                .flatMap(attestor -> attestor.certificates().find(caseName).stream())
                .toList();
    }

    /**
     * Returns why the witness has no statement for the last cosigned head; empty if it has one or soon will. A stalled
     * check may still complete.
     */
    Optional<CheckerFailure> failureOrStall(String witness) {
        return failure(witness).or(() -> findAttestor(witness).flatMap(this::detectStall));
    }

    /** Returns the failure of the witness's last attempt, if any. */
    Optional<CheckerFailure> failure(String witness) {
        return findAttestor(witness).flatMap(attestor -> Optional.ofNullable(failures.get(attestor)));
    }

    private Optional<ConformanceAttestor> findAttestor(String witness) {
        return attestors.stream()
                .filter(attestor -> attestor.witness().equals(witness))
                .findFirst();
    }

    private Optional<CheckerFailure> detectStall(ConformanceAttestor attestor) {
        return progress.filter(task -> task.remaining().contains(attestor))
                .filter(task -> System.nanoTime() - task.since() > stallThreshold.toNanos())
                .map(task -> new CheckerFailure(
                        "it has been checking new entries for more than " + stallThreshold.toSeconds() + " seconds",
                        false));
    }

    private void run() {
        try {
            for (Optional<Task> task = awaitTask(); task.isPresent(); task = awaitTask()) {
                for (ConformanceAttestor attestor : attestors) {
                    progress = Optional.of(new Progress(
                            attestors.subList(attestors.indexOf(attestor), attestors.size()), System.nanoTime()));
                    attest(attestor, task.get());
                }
                progress = Optional.empty();
                signalProgress();
                TimeUnit.MILLISECONDS.sleep(BATCH_INTERVAL_MILLIS);
            }
        } catch (InterruptedException e) {
            LOG.debug("Conformance checking stopped");
        } catch (Error e) {
            String reason = e.getClass().getSimpleName();
            attestors.forEach(attestor -> failures.put(attestor, new CheckerFailure(reason, true)));
            signalProgress();
            LOG.error("Conformance checking has stopped for all local witnesses until the node is restarted", e);
            throw e;
        }
    }

    private synchronized void signalProgress() {
        notifyAll();
    }

    /** Waits until a check completes or fails, for at most a second. */
    synchronized void awaitProgress() throws InterruptedException {
        wait(TimeUnit.SECONDS.toMillis(1));
    }

    private void attest(ConformanceAttestor attestor, Task task) {
        if (Optional.ofNullable(failures.get(attestor))
                .filter(CheckerFailure::permanent)
                .isPresent()) {
            return; // permanently failed, as already reported
        }
        try {
            attestor.attest(task.cosigned(), task.log());
            failures.remove(attestor);
        } catch (LedgerException e) {
            recordFailure(attestor, task, e.getMessage(), e instanceof LedgerException.DamagedStore, e);
        } catch (RuntimeException e) {
            recordFailure(attestor, task, e.getClass().getSimpleName(), false, e);
        }
    }

    /** @param permanent whether a retry would fail in the same way */
    private void recordFailure(
            ConformanceAttestor attestor, Task task, String reason, boolean permanent, RuntimeException failure) {
        CheckerFailure checkerFailure = new CheckerFailure(reason, permanent);
        boolean repeated = checkerFailure.equals(failures.put(attestor, checkerFailure));
        if (!permanent) {
            scheduleRetry(task);
        }
        if (repeated || closed) {
            return; // already logged, or the log was closed under a long check
        }
        LOG.error(
                "{} could not issue a statement for the first {} entries; it retries unless the store is damaged",
                attestor.verifierKey().name(),
                task.cosigned().size(),
                failure);
    }

    private synchronized void scheduleRetry(Task task) {
        failed = Optional.of(task);
    }

    private synchronized Optional<Task> awaitTask() throws InterruptedException {
        long due = System.nanoTime() + retryDelay.toNanos();
        while (pending.isEmpty() && !closed) {
            long left = TimeUnit.NANOSECONDS.toMillis(due - System.nanoTime());
            if (failed.isEmpty()) {
                wait();
            } else if (left > 0) {
                wait(left);
            } else {
                pending = failed;
            }
        }
        Optional<Task> next = closed ? Optional.empty() : pending;
        pending = Optional.empty();
        failed = Optional.empty();
        return next;
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        attestors.forEach(ConformanceAttestor::stop);
        try {
            thread.join(STOP_TIMEOUT_MILLIS);
            if (!thread.isAlive()) {
                attestors.forEach(ConformanceAttestor::close);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

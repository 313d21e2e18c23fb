package org.chancery.ledger.witness;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.chancery.ledger.Head;
import org.chancery.ledger.JudgeSilence;
import org.chancery.ledger.Lawfulness;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.verify.CaseCertificateNote;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the local attestors on the latest cosigned head, on a background thread. An attestor that fails keeps its
 * earlier statements, reports the reason, and is retried on the next head or after a delay, unless the store it reads
 * is damaged. A JVM error stops all checking, since the state may be inconsistent.
 */
final class Judging implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Judging.class);

    /** Under load, heads cosigned within this time share a statement. */
    private static final long PACE_MILLIS = 200;

    /** Delay before retrying a failed attestor when nothing new was cosigned. */
    static final Duration AGAIN = Duration.ofSeconds(10);

    /** A check that takes longer is reported as stalled. */
    private static final Duration LONG = Duration.ofMinutes(1);

    private static final long STOP_MILLIS = 2_000;

    private final List<Jury> juries;
    private final Map<Jury, JudgeSilence> silences = new ConcurrentHashMap<>();
    private final Thread thread;
    private final Duration again;
    private final Duration patience;
    private volatile Optional<Busy> busy = Optional.empty();
    private Optional<Work> waiting = Optional.empty();
    private Optional<Work> failed = Optional.empty();
    private boolean closed;

    private record Work(Head cosigned, LogView log) {}

    /**
     * A check in progress.
     *
     * @param left the running attestor and those queued behind it
     * @param since {@link System#nanoTime}
     */
    private record Busy(List<Jury> left, long since) {}

    Judging(List<Jury> juries) {
        this(juries, AGAIN, LONG);
    }

    /**
     * @param again delay before retrying a failed attestor when nothing new was cosigned
     * @param patience time after which a running attestor is reported as stalled
     */
    Judging(List<Jury> juries, Duration again, Duration patience) {
        this.juries = juries;
        this.again = again;
        this.patience = patience;
        this.thread = Thread.ofPlatform().daemon().name("judging").start(this::run);
    }

    /** Submits a cosigned head without blocking. */
    synchronized void cosigned(Head head, LogView log) {
        waiting = Optional.of(new Work(head, log));
        notifyAll();
    }

    List<Lawfulness> newest() {
        return juries.stream().flatMap(jury -> jury.newest().stream()).toList();
    }

    /** Returns the attestors' certificates for a case. */
    List<CaseCertificateNote> certificates(String caseName) {
        return juries.stream()
                .flatMap(jury -> jury.certificates().of(caseName).stream())
                .toList();
    }

    /**
     * Returns why the witness has no statement for the last cosigned head; empty if it has one or soon will. A stalled
     * check may still complete.
     */
    Optional<JudgeSilence> silence(String witness) {
        return failure(witness).or(() -> of(witness).flatMap(this::atWork));
    }

    /** Returns the failure of the witness's last attempt, if any. */
    Optional<JudgeSilence> failure(String witness) {
        return of(witness).flatMap(jury -> Optional.ofNullable(silences.get(jury)));
    }

    private Optional<Jury> of(String witness) {
        return juries.stream().filter(jury -> jury.witness().equals(witness)).findFirst();
    }

    private Optional<JudgeSilence> atWork(Jury jury) {
        return busy.filter(work -> work.left().contains(jury))
                .filter(work -> System.nanoTime() - work.since() > patience.toNanos())
                .map(work -> new JudgeSilence(
                        "it has been checking new entries for more than " + patience.toSeconds() + " seconds", false));
    }

    private void run() {
        try {
            for (Optional<Work> work = next(); work.isPresent(); work = next()) {
                for (Jury jury : juries) {
                    busy = Optional.of(
                            new Busy(juries.subList(juries.indexOf(jury), juries.size()), System.nanoTime()));
                    judge(jury, work.get());
                }
                busy = Optional.empty();
                judged();
                TimeUnit.MILLISECONDS.sleep(PACE_MILLIS);
            }
        } catch (InterruptedException e) {
            LOG.debug("Conformance checking stopped");
        } catch (Error e) {
            String why = e.getClass().getSimpleName();
            juries.forEach(jury -> silences.put(jury, new JudgeSilence(why, true)));
            judged();
            LOG.error("Conformance checking has stopped for all local witnesses until the node is restarted", e);
            throw e;
        }
    }

    private synchronized void judged() {
        notifyAll();
    }

    /** Waits until a check completes or fails, for at most a second. */
    synchronized void awaitJudged() throws InterruptedException {
        wait(TimeUnit.SECONDS.toMillis(1));
    }

    private void judge(Jury jury, Work work) {
        if (Optional.ofNullable(silences.get(jury))
                .filter(JudgeSilence::lasting)
                .isPresent()) {
            return; // permanently failed, as already reported
        }
        try {
            jury.judge(work.cosigned(), work.log());
            silences.remove(jury);
        } catch (LedgerException e) {
            silent(jury, work, e.getMessage(), e instanceof LedgerException.DamagedStore, e);
        } catch (RuntimeException e) {
            silent(jury, work, e.getClass().getSimpleName(), false, e);
        }
    }

    /** @param lasting whether a retry would fail in the same way */
    private void silent(Jury jury, Work work, String why, boolean lasting, RuntimeException failure) {
        JudgeSilence silence = new JudgeSilence(why, lasting);
        boolean known = silence.equals(silences.put(jury, silence));
        if (!lasting) {
            tryAgain(work);
        }
        if (known) {
            return; // already logged
        }
        LOG.error(
                "{} could not issue a statement for the first {} entries; it retries unless the store is damaged",
                jury.verifierKey().name(),
                work.cosigned().size(),
                failure);
    }

    private synchronized void tryAgain(Work work) {
        failed = Optional.of(work);
    }

    private synchronized Optional<Work> next() throws InterruptedException {
        long due = System.nanoTime() + again.toNanos();
        while (waiting.isEmpty() && !closed) {
            long left = TimeUnit.NANOSECONDS.toMillis(due - System.nanoTime());
            if (failed.isEmpty()) {
                wait();
            } else if (left > 0) {
                wait(left);
            } else {
                waiting = failed;
            }
        }
        Optional<Work> next = closed ? Optional.empty() : waiting;
        waiting = Optional.empty();
        failed = Optional.empty();
        return next;
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        juries.forEach(Jury::stop);
        try {
            thread.join(STOP_MILLIS);
            if (!thread.isAlive()) {
                juries.forEach(Jury::close);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

package org.chancery.ledger.witness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.Judge;
import org.chancery.ledger.JudgeSilence;
import org.chancery.ledger.Lawfulness;
import org.chancery.ledger.Sealing;
import org.chancery.ledger.WitnessStatus;
import org.chancery.ledger.Witnesses;
import org.chancery.ledger.verify.CaseCertificateNote;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects cosignatures for a log's checkpoints on a background thread. Each round sends the latest checkpoint to all
 * witnesses in parallel. Intermediate checkpoints are skipped, so a slow witness never builds up a queue.
 */
public final class Cosigning implements Witnesses, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Cosigning.class);

    /** Minimum time between rounds, since each costs an fsync per witness. */
    static final Duration PACE = Duration.ofMillis(100);

    /** A witness that takes longer is left out of the round. */
    private static final Duration ROUND = Duration.ofSeconds(2);

    /** Delay before retrying unresponsive witnesses while the log is idle. */
    private static final Duration AGAIN = Duration.ofSeconds(10);

    private final String origin;
    private final Duration pace;
    private final List<Correspondent> correspondents;
    private final List<WitnessStatus> absent;
    private final Optional<OtherJudges> others;
    private final ExecutorService asking = Executors.newVirtualThreadPerTaskExecutor();
    private final Thread thread;
    private Optional<Offer> offered = Optional.empty();
    private Optional<Offer> unanswered = Optional.empty();
    private Optional<Checkpoint> cosigned = Optional.empty();
    private Optional<LogView> source = Optional.empty();
    private final Function<List<VerifierKey>, SealingRule> sealing;
    private Optional<Judging> judging = Optional.empty();
    private Optional<SealingRule> rule = Optional.empty();
    private Optional<Checkpoint> highest = Optional.empty();
    private Predicate<Checkpoint> underPresentKey = any -> true;
    private long awaited;
    private boolean closed;

    private record Offer(Checkpoint checkpoint, LogView log) {}

    /**
     * @param absent configured witnesses that are unavailable
     * @param others polls the statements of remote witnesses
     */
    private Cosigning(
            String origin,
            List<WitnessLink> links,
            List<WitnessStatus> absent,
            Function<List<VerifierKey>, SealingRule> sealing,
            Optional<OtherJudges> others,
            Duration pace) {
        this.origin = origin;
        this.pace = pace;
        this.sealing = sealing;
        this.others = others;
        this.correspondents = links.stream().map(Correspondent::new).toList();
        this.absent = absent;
        this.thread = Thread.ofPlatform().daemon().name("cosigning").unstarted(this::run);
    }

    /**
     * Creates and starts a collector.
     *
     * @param sealing opens the certification policy, given the local conformance keys
     * @param others polls the statements of remote witnesses; closed with this collector
     * @param pace time between rounds while no caller is waiting; at least {@link #PACE}
     */
    static Cosigning of(
            String origin,
            List<WitnessLink> links,
            List<WitnessStatus> absent,
            Function<List<VerifierKey>, SealingRule> sealing,
            Optional<OtherJudges> others,
            Duration pace) {
        Cosigning cosigning = new Cosigning(origin, links, absent, sealing, others, pace);
        if (!links.isEmpty()) {
            cosigning.thread.start();
        }
        return cosigning;
    }

    /**
     * Submits a newly signed checkpoint without blocking.
     *
     * @param log the log, at least as large as the checkpoint
     */
    public synchronized void offer(Checkpoint checkpoint, LogView log) {
        if (highest.map(before -> supersedes(checkpoint, before)).orElse(true)) {
            highest = Optional.of(checkpoint);
            offered = Optional.of(new Offer(checkpoint, log));
            notifyAll();
        }
    }

    /** Also true for the same size with other signers, since an idle shard re-signs after a key change. */
    private static boolean supersedes(Checkpoint next, Checkpoint before) {
        long more = next.head().size() - before.head().size();
        return more > 0 || more == 0 && !signers(next).equals(signers(before));
    }

    private static List<Integer> signers(Checkpoint checkpoint) {
        return parsed(checkpoint).note().signatures().stream()
                .map(SignedNote.Signature::keyId)
                .toList();
    }

    /** Sets the log's current keys. Checkpoints cosigned under other keys are no longer published. */
    public synchronized void signedWith(List<VerifierKey> log) {
        correspondents.forEach(one -> one.link().local().ifPresent(witness -> witness.follow(log)));
        underPresentKey = checkpoint -> isSigned(checkpoint, log);
        cosigned = cosigned.filter(underPresentKey);
        offered = offered.or(() -> unanswered); // a pending retry may have needed this key
        notifyAll();
    }

    private static boolean isSigned(Checkpoint checkpoint, List<VerifierKey> keys) {
        return keys.stream().anyMatch(parsed(checkpoint)::signedBy);
    }

    private static CheckpointNote parsed(Checkpoint checkpoint) {
        try {
            return CheckpointNote.parse(checkpoint.note());
        } catch (MalformedTextException e) {
            throw new IllegalStateException("cannot parse a checkpoint issued by this log", e);
        }
    }

    @Override
    public synchronized Optional<Checkpoint> cosigned(long size, Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos();
        if (patience.isPositive() && size > awaited) {
            awaited = size;
            notifyAll();
        }
        while (!closed
                && cosigned.filter(checkpoint -> checkpoint.head().size() >= size)
                        .isEmpty()) {
            long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            if (left <= 0 || !pause(left)) {
                break;
            }
        }
        return cosigned.filter(checkpoint -> checkpoint.head().size() >= size);
    }

    @Override
    public List<WitnessStatus> status() {
        Optional<Judging> judges = judging();
        Stream<WitnessStatus> asked = correspondents.stream()
                .map(one -> one.status(origin, silence(judges, one.link().key().name())));
        return Stream.concat(asked, absent.stream()).toList();
    }

    private Optional<JudgeSilence> silence(Optional<Judging> judges, String witness) {
        return judges.flatMap(known -> known.silence(witness))
                .or(() -> others.flatMap(known -> known.silence(witness)));
    }

    private void run() {
        for (Optional<Offer> next = next(); next.isPresent(); next = next()) {
            try {
                round(next.get());
                TimeUnit.NANOSECONDS.sleep(PACE.toNanos());
                restAfter(next.get().checkpoint().head().size());
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException | MalformedTextException e) {
                LOG.error("No cosignatures for {}", next.get().checkpoint().head(), e);
            }
        }
    }

    /** Waits for the interval, unless a caller needs a larger size or nothing is cosigned yet. */
    private synchronized void restAfter(long size) throws InterruptedException {
        long end = System.nanoTime() + pace.minus(PACE).toNanos();
        while (!closed && awaited <= size && cosigned.isPresent() && System.nanoTime() < end) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
    }

    private synchronized Optional<Offer> next() {
        long again = System.nanoTime() + AGAIN.toNanos();
        while (offered.isEmpty() && !closed) {
            long left = TimeUnit.NANOSECONDS.toMillis(again - System.nanoTime());
            if (unanswered.isPresent() && left <= 0) {
                offered = unanswered;
            } else if (!pause(unanswered.isPresent() ? left : 0)) {
                return Optional.empty();
            }
        }
        Optional<Offer> next = closed ? Optional.empty() : offered;
        offered = Optional.empty();
        unanswered = Optional.empty();
        return next;
    }

    private void round(Offer offer) throws InterruptedException, MalformedTextException {
        SignedNote note = SignedNote.parse(offer.checkpoint().note());
        List<Callable<Optional<SignedNote.Signature>>> questions = correspondents.stream()
                .<Callable<Optional<SignedNote.Signature>>>map(
                        one -> () -> one.cosign(note, offer.checkpoint().head(), offer.log()))
                .toList();
        List<SignedNote.Signature> lines = new ArrayList<>(note.signatures());
        for (Future<Optional<SignedNote.Signature>> answer :
                asking.invokeAll(questions, ROUND.toMillis(), TimeUnit.MILLISECONDS)) {
            line(answer).ifPresent(lines::add);
        }
        int answers = lines.size() - note.signatures().size();
        if (answers < questions.size()) {
            askAgain(offer);
        }
        if (answers > 0) {
            Checkpoint bare = offer.checkpoint();
            publish(
                    new Checkpoint(
                            bare.origin(), bare.head(), bare.signedAt(), new SignedNote(note.text(), lines).render()),
                    offer);
        }
    }

    private static Optional<SignedNote.Signature> line(Future<Optional<SignedNote.Signature>> answer)
            throws InterruptedException {
        try {
            return answer.get();
        } catch (CancellationException late) {
            return Optional.empty();
        } catch (ExecutionException e) {
            LOG.error("A cosignature request failed", e.getCause());
            return Optional.empty();
        }
    }

    private synchronized void askAgain(Offer offer) {
        unanswered = Optional.of(offer);
    }

    private synchronized void publish(Checkpoint checkpoint, Offer offer) {
        if (!underPresentKey.test(checkpoint)) { // the key changed during the round
            askAgain(offer); // it may be the next key, which is about to be set
            return;
        }
        LogView log = offer.log();
        cosigned = Optional.of(checkpoint);
        judging.ifPresent(judges -> judges.cosigned(checkpoint.head(), log));
        others.ifPresent(judges -> judges.cosigned(checkpoint.head(), log));
        source = Optional.of(log);
        notifyAll();
    }

    @Override
    public synchronized void judge(Supplier<Judge> judges) {
        if (judging.isPresent()) {
            throw new IllegalStateException("conformance checking has already started");
        }
        List<Jury> juries = correspondents.stream()
                .flatMap(one -> one.link().local().stream())
                .map(witness -> witness.jury(origin, judges))
                .toList();
        others.ifPresent(asked -> juries.forEach(jury -> jury.certificates().tell(asked::ended)));
        others.ifPresent(
                asked -> juries.stream().findFirst().map(Jury::certificates).ifPresent(asked::catchUpWith));
        rule = Optional.of(sealing.apply(juries.stream().map(Jury::verifierKey).toList()));
        Judging started = new Judging(juries);
        judging = Optional.of(started);
        cosigned.ifPresent(checkpoint -> started.cosigned(checkpoint.head(), source.orElseThrow()));
    }

    @Override
    public List<Lawfulness> lawfulness() {
        return Stream.concat(
                        judging().stream().flatMap(judges -> judges.newest().stream()),
                        others.stream().flatMap(judges -> judges.newest().stream()))
                .toList();
    }

    @Override
    public Sealing sealing(String caseName, long lastLeaf) {
        Map<String, String> reasons =
                others.map(asked -> asked.reasons(caseName)).orElse(Map.of());
        return rule().map(known -> known.on(caseName, lastLeaf, kept(caseName, lastLeaf), refused(caseName), reasons))
                .orElseGet(Sealing::nobody);
    }

    @Override
    public Optional<String> certificates(String caseName, long lastLeaf) {
        return rule().flatMap(known -> known.file(caseName, lastLeaf, kept(caseName, lastLeaf), refused(caseName)));
    }

    private List<CaseCertificateNote> refused(String caseName) {
        return others.map(judges -> judges.refused(caseName)).orElse(List.of());
    }

    private List<CaseCertificateNote> kept(String caseName, long lastLeaf) {
        return Stream.concat(
                        judging().stream().flatMap(judges -> judges.certificates(caseName).stream()),
                        others.stream().flatMap(judges -> judges.certificates(caseName, lastLeaf).stream()))
                .toList();
    }

    private synchronized Optional<SealingRule> rule() {
        return rule;
    }

    private synchronized Optional<Judging> judging() {
        return judging;
    }

    /** @return false if interrupted */
    private boolean pause(long millis) {
        try {
            wait(millis);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Stops collecting and closes the local witnesses; the last cosigned checkpoint stays available. */
    @Override
    public void close() {
        stop();
        correspondents.forEach(one -> one.link().local().ifPresent(Witness::close));
    }

    /** Stops collecting, but leaves the witnesses open for other logs. */
    void stop() {
        synchronized (this) {
            closed = true;
            notifyAll();
            judging.ifPresent(Judging::close);
        }
        others.ifPresent(OtherJudges::close);
        thread.interrupt();
        asking.shutdownNow();
        try {
            thread.join(ROUND.toMillis());
            asking.awaitTermination(ROUND.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

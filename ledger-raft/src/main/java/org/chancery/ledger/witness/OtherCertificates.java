package org.chancery.ledger.witness;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.ledger.Lawfulness;
import org.chancery.ledger.Sealing;
import org.chancery.ledger.verify.CaseCertificateNote;
import org.chancery.ledger.verify.VerifierKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches and stores one remote witness's case certificates. It requests those of ended cases that it lacks, including
 * from before the last restart, and of cases that a user views, once the witness's statement covers the case. Each
 * polling round is limited in count and time; viewed cases come first, then those never requested. Missing or rejected
 * certificates are retried with exponential backoff, without blocking other cases.
 *
 * <p>Accepted certificates are persisted, so a case stays certified while the witness is offline. Later rejected ones
 * are persisted too, because they retract the accepted one. Stored certificates are trusted only after signature
 * verification. Thread-safe, but {@link #round} must be called by one thread.
 */
final class OtherCertificates {

    private static final Logger LOG = LoggerFactory.getLogger(OtherCertificates.class);

    /** Cases beyond this limit are fetched only when viewed. */
    private static final int MOST_WANTED = 20_000;

    private static final int QUESTIONS = 200;

    /** If nothing is missing, all buckets are scanned within minutes. */
    private static final int PARTS_A_ROUND = 8;

    private static final Duration WHILE = Duration.ofSeconds(10);

    /** An hour at the polling interval of {@link OtherJudges}. */
    private static final long LONGEST_WAIT = 240;

    /** Rounds during which viewing a case again triggers no new request. */
    private static final long FRESH = 4;

    private final OtherWitness witness;
    private final RemoteCertificates remote;
    private final CertificateFiles files;
    private final CertificateFiles refused;
    private final Map<String, Wanted> wanted = new Bounded<>();
    private final Map<String, Long> answered = new Bounded<>();
    private final Map<String, String> refusals = new Bounded<>();
    private final Deque<String> missed = new ArrayDeque<>();
    private Optional<Certificates> own = Optional.empty();
    private int looked;
    private long round;

    /** A map that retains only its newest entries. */
    private static final class Bounded<T> extends LinkedHashMap<String, T> {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, T> eldest) {
            return size() > MOST_WANTED;
        }
    }

    /**
     * @param last index of the case's last entry, as known locally
     * @param looked whether a user is viewing the case
     * @param tries number of failed attempts
     * @param due the first round in which to request it
     */
    private record Wanted(
            String caseName, long last, Optional<RemoteCertificates.Course> own, boolean looked, int tries, long due) {

        /** Lower is sooner. */
        int turn() {
            return looked ? 0 : tries == 0 ? 1 : 2;
        }

        /** Moves the case to the end of the queue without backoff, after a failure unrelated to it. */
        Wanted behindOthers(long round) {
            return new Wanted(caseName, last, own, false, Math.max(tries, 1), round + 1);
        }

        Wanted later(long round) {
            long pause = Math.min(1L << Math.min(tries, Integer.SIZE - 2), LONGEST_WAIT);
            return new Wanted(caseName, last, own, looked, tries + 1, round + pause);
        }
    }

    /** @param files the store for this witness's accepted certificates */
    OtherCertificates(String origin, OtherWitness witness, CertificateFiles files) {
        this.witness = witness;
        this.remote = new RemoteCertificates(origin, witness);
        this.files = files;
        this.refused = files.refused();
    }

    /** Queues a request for a case that a local witness has certified. */
    synchronized void ended(CaseCertificateNote own) {
        boolean looked = Optional.ofNullable(wanted.get(own.caseName()))
                .filter(Wanted::looked)
                .isPresent();
        want(own.caseName(), own.last(), Optional.of(RemoteCertificates.Course.of(own)), looked);
    }

    /** Also requests, a few per round, the cases certified locally before the last restart. */
    synchronized void catchUpWith(Certificates certificates) {
        own = Optional.of(certificates);
    }

    private synchronized void catchUp() {
        if (own.isEmpty() || wanted.size() > QUESTIONS) {
            return; // already queued cases come first
        }
        for (int left = PARTS_A_ROUND; left > 0 && missed.isEmpty() && looked < CertificateFiles.PARTS; left--) {
            missed.addAll(own.get().missing(looked++, files));
        }
        for (int left = QUESTIONS; left > 0 && !missed.isEmpty(); left--) {
            own.get().byHash(missed.removeFirst()).ifPresent(this::ended);
        }
    }

    /** Queues a case that a user is viewing, since its certificate may be outdated or missing. */
    synchronized void lookedAt(String caseName, long last) {
        Wanted known = wanted.get(caseName);
        boolean fresh = Optional.ofNullable(answered.get(caseName))
                .filter(at -> round < at + FRESH)
                .isPresent();
        if (known == null ? !fresh : known.last < last || !known.looked && known.tries == 0) {
            want(caseName, last, Optional.ofNullable(known).flatMap(Wanted::own), true);
        }
    }

    private void want(String caseName, long last, Optional<RemoteCertificates.Course> own, boolean looked) {
        wanted.put(caseName, new Wanted(caseName, last, own, looked, 0, 0));
    }

    /** Finds a case's stored certificate. The caller's policy decides whether its signer is trusted. */
    Optional<CaseCertificateNote> of(String caseName) {
        return files.of(caseName);
    }

    /** Finds a case's last rejected certificate, by any signer; it may be older than {@link #of}. */
    Optional<CaseCertificateNote> refused(String caseName) {
        return refused.of(caseName);
    }

    /** Returns why the last response for a case was rejected. */
    synchronized Optional<String> refusal(String caseName) {
        return Optional.ofNullable(refusals.get(caseName));
    }

    /**
     * Runs one polling round.
     *
     * @param keys the witness's trusted keys
     * @param said its latest conformance statement
     * @throws Trouble if it is unreachable or rate-limited; the rest is requested in the next round
     */
    void round(List<VerifierKey> keys, Lawfulness said, ShownLog shown) throws Trouble {
        catchUp();
        long end = System.nanoTime() + WHILE.toNanos();
        int asked = 0;
        for (Wanted one : due(said.head().size())) {
            if (System.nanoTime() > end || asked == QUESTIONS) {
                return;
            }
            Optional<CaseCertificateNote> known =
                    files.of(one.caseName).filter(kept -> keys.stream().anyMatch(kept::signedBy));
            if (!one.looked
                    && one.tries == 0
                    && known.filter(kept -> suffices(kept, one) && !isTakenBack(kept, keys))
                            .isPresent()) {
                forget(one);
                continue;
            }
            asked++;
            try {
                ask(one, known, keys, said, shown);
            } catch (IOException e) {
                putOff(one);
                throw new Trouble("its case certificates cannot be fetched: " + e.getMessage());
            }
        }
    }

    /** An unchecked verdict is not final, since the case may have been checked by now. */
    private static boolean suffices(CaseCertificateNote certificate, Wanted one) {
        return certificate.head().size() > one.last
                && certificate.last() >= one.last
                && certificate.verdict() != Sealing.Verdict.NOT_JUDGED;
    }

    private boolean isTakenBack(CaseCertificateNote kept, List<VerifierKey> keys) {
        return refused.of(kept.caseName())
                .filter(one -> one.at().isAfter(kept.at()) && keys.stream().anyMatch(one::signedBy))
                .isPresent();
    }

    private synchronized void forget(Wanted one) {
        wanted.remove(one.caseName, one);
    }

    /** Requeues the case, so that the next round starts with another. */
    private synchronized void putOff(Wanted one) {
        if (wanted.remove(one.caseName, one)) {
            wanted.put(one.caseName, one.behindOthers(round));
        }
    }

    /** Starts a round and returns the due cases whose last entry the witness has checked. */
    private synchronized List<Wanted> due(long judged) {
        round++;
        return wanted.values().stream()
                .filter(one -> one.due <= round && one.last < judged)
                .sorted(Comparator.comparingInt(Wanted::turn))
                .toList();
    }

    private void ask(
            Wanted one, Optional<CaseCertificateNote> known, List<VerifierKey> keys, Lawfulness said, ShownLog shown)
            throws IOException {
        try {
            Optional<CaseCertificateNote> answer = remote.of(one.caseName, one.last, keys, known, one.own, said, shown);
            if (answer.isPresent() && !text(answer).equals(text(known))) {
                keep(answer.get());
            }
            settle(one, answer, Optional.empty());
        } catch (Trouble e) {
            LOG.warn("{} on case {}: {}", witness.key().name(), one.caseName, e.getMessage());
            if (e instanceof Trouble.Refused signed) {
                keepRefused(signed.certificate(), keys);
            }
            settle(one, Optional.empty(), Optional.of(e.getMessage()));
        } catch (RuntimeException e) { // one case must not block the others
            LOG.error("{} on case {} could not be checked", witness.key().name(), one.caseName, e);
            settle(one, Optional.empty(), Optional.of("its response could not be checked: " + e.getMessage()));
        }
    }

    /** Stores a certificate, reporting a full disk as a local problem rather than the witness's. */
    private void keep(CaseCertificateNote certificate) throws Trouble {
        try {
            files.keep(certificate);
        } catch (IOException e) {
            throw new Trouble("its certificate cannot be stored locally in " + files + ": " + e.getMessage());
        }
    }

    /** If a rejected certificate cannot be stored, deletes the one it retracts, so that it is fetched again. */
    private void keepRefused(CaseCertificateNote certificate, List<VerifierKey> keys) throws IOException {
        if (isTakenBack(certificate, keys)) {
            return; // superseded by a newer rejected certificate
        }
        try {
            refused.keep(certificate);
        } catch (IOException e) {
            LOG.error("Cannot store the certificate of {} for case {}", witness.key().name(), certificate.caseName(), e);
            files.forget(certificate.caseName());
        }
    }

    private static Optional<String> text(Optional<CaseCertificateNote> certificate) {
        return certificate.map(one -> one.note().render());
    }

    private synchronized void settle(Wanted one, Optional<CaseCertificateNote> answer, Optional<String> refusal) {
        refusals.remove(one.caseName);
        refusal.ifPresent(why -> refusals.put(one.caseName, why));
        boolean settled = answer.filter(certificate -> certificate.head().size() > one.last)
                .filter(certificate -> certificate.verdict() != Sealing.Verdict.NOT_JUDGED) // the model may become available later
                .isPresent();
        boolean same = one.equals(wanted.get(one.caseName)); // the request may have been replaced meanwhile
        if (same) {
            wanted.remove(one.caseName);
        }
        if (settled) {
            answered.put(one.caseName, round);
        } else if (same) {
            wanted.put(one.caseName, one.later(round));
        }
    }
}

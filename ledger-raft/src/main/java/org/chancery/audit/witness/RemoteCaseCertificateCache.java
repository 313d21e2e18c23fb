package org.chancery.audit.witness;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.audit.attestation.CaseCertificateNote;
import org.chancery.audit.conformance.CertificationStatus;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.witness.RemoteWitnessClient;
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
 * verification. Thread-safe, but {@link #poll} must be called by one thread.
 */
final class RemoteCaseCertificateCache implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RemoteCaseCertificateCache.class);

    /** Cases beyond this limit are fetched only when viewed. */
    private static final int MAX_PENDING = 20_000;

    private static final int REQUESTS_PER_ROUND = 200;

    /** If nothing is missing, all buckets are scanned within minutes. */
    private static final int BUCKETS_PER_ROUND = 8;

    private static final Duration ROUND_TIMEOUT = Duration.ofSeconds(10);

    /** An hour at the polling interval of {@link RemoteConformancePoller}. */
    private static final long MAX_BACKOFF_ROUNDS = 240;

    /** Rounds during which viewing a case again triggers no new request. */
    private static final long FRESH_ROUNDS = 4;

    private final RemoteWitnessClient witness;
    private final RemoteCaseCertificateFetcher fetcher;
    private final CaseCertificateStore accepted;
    private final CaseCertificateStore rejected;
    private final Map<String, PendingFetch> pending = new BoundedMap<>();
    private final Map<String, Long> fetchedInRound = new BoundedMap<>();
    private final Map<String, String> rejectionReasons = new BoundedMap<>();
    private final Deque<String> backlog = new ArrayDeque<>();

    /** Certificates accepted in this round. They are stored together, with one fsync. */
    private final Map<PendingFetch, CaseCertificateNote> unsaved = new LinkedHashMap<>();

    private Optional<CaseCertificateIssuer> local = Optional.empty();
    private int nextBucket;
    private long round;

    /** A map that retains only its newest entries. */
    private static final class BoundedMap<T> extends LinkedHashMap<String, T> {

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, T> eldest) {
            return size() > MAX_PENDING;
        }
    }

    /**
     * @param last index of the case's last entry, as known locally
     * @param viewed whether a user is viewing the case
     * @param attempts number of failed attempts
     * @param dueRound the first round in which to request it
     */
    private record PendingFetch(
            String caseName,
            long last,
            Optional<RemoteCaseCertificateFetcher.CaseRange> localRange,
            boolean viewed,
            int attempts,
            long dueRound) {

        /** Lower is sooner. */
        int priority() {
            return viewed ? 0 : attempts == 0 ? 1 : 2;
        }

        /** Moves the case to the end of the queue without backoff, after a failure unrelated to it. */
        PendingFetch requeued(long round) {
            return new PendingFetch(caseName, last, localRange, false, Math.max(attempts, 1), round + 1);
        }

        PendingFetch withBackoff(long round) {
            long pause = Math.min(1L << Math.min(attempts, Integer.SIZE - 2), MAX_BACKOFF_ROUNDS);
            return new PendingFetch(caseName, last, localRange, viewed, attempts + 1, round + pause);
        }
    }

    /** @param accepted the store for this witness's accepted certificates */
    RemoteCaseCertificateCache(String origin, RemoteWitnessClient witness, CaseCertificateStore accepted) {
        this.witness = witness;
        this.fetcher = new RemoteCaseCertificateFetcher(origin, witness);
        this.accepted = accepted;
        this.rejected = accepted.rejectedStore();
    }

    /** Queues a request for a case that a local witness has certified. */
    synchronized void onLocalCertificate(CaseCertificateNote local) {
        boolean viewed = Optional.ofNullable(pending.get(local.caseName()))
                .filter(PendingFetch::viewed)
                .isPresent();
        enqueue(local.caseName(), local.last(), Optional.of(RemoteCaseCertificateFetcher.CaseRange.of(local)), viewed);
    }

    /** Also requests, a few per round, the cases certified locally before the last restart. */
    synchronized void backfillFrom(CaseCertificateIssuer certificates) {
        local = Optional.of(certificates);
    }

    private synchronized void backfill() {
        if (local.isEmpty() || pending.size() > REQUESTS_PER_ROUND) {
            return; // already queued cases come first
        }
        for (int left = BUCKETS_PER_ROUND;
                left > 0 && backlog.isEmpty() && nextBucket < CaseCertificateStore.BUCKETS;
                left--) {
            backlog.addAll(local.get().missingFrom(nextBucket++, accepted));
        }
        for (int left = REQUESTS_PER_ROUND; left > 0 && !backlog.isEmpty(); left--) {
            local.get().findByHash(backlog.removeFirst()).ifPresent(this::onLocalCertificate);
        }
    }

    /** Queues a case that a user is viewing, since its certificate may be outdated or missing. */
    synchronized void onCaseViewed(String caseName, long last) {
        PendingFetch known = pending.get(caseName);
        boolean fresh = Optional.ofNullable(fetchedInRound.get(caseName))
                .filter(at -> round < at + FRESH_ROUNDS)
                .isPresent();
        if (known == null ? !fresh : known.last < last || !known.viewed && known.attempts == 0) {
            enqueue(caseName, last, Optional.ofNullable(known).flatMap(PendingFetch::localRange), true);
        }
    }

    private void enqueue(
            String caseName, long last, Optional<RemoteCaseCertificateFetcher.CaseRange> local, boolean viewed) {
        pending.put(caseName, new PendingFetch(caseName, last, local, viewed, 0, 0));
    }

    /** Finds a case's stored certificate. The caller's policy decides whether its signer is trusted. */
    Optional<CaseCertificateNote> find(String caseName) {
        boolean retractionUnknown = rejected.find(caseName).isEmpty() && rejected.isDamaged();
        return retractionUnknown ? Optional.empty() : accepted.find(caseName);
    }

    /** Finds a case's last rejected certificate, by any signer; it may be older than {@link #find}. */
    Optional<CaseCertificateNote> findRejected(String caseName) {
        return rejected.find(caseName);
    }

    /** Returns why the last response for a case was rejected. */
    synchronized Optional<String> rejectionReason(String caseName) {
        return Optional.ofNullable(rejectionReasons.get(caseName));
    }

    /**
     * Runs one polling round.
     *
     * @param keys the witness's trusted keys
     * @param statement its latest conformance statement
     * @throws RemoteWitnessException if it is unreachable or rate-limited; the rest is requested in the next round
     */
    void poll(List<VerifierKey> keys, ConformanceStatement statement, PublishedLog published)
            throws RemoteWitnessException {
        deleteIfDamaged();
        backfill();
        try {
            fetchDue(keys, statement, published);
        } finally {
            storeUnsaved();
        }
    }

    private void fetchDue(List<VerifierKey> keys, ConformanceStatement statement, PublishedLog published)
            throws RemoteWitnessException {
        long deadline = System.nanoTime() + ROUND_TIMEOUT.toNanos();
        int requests = 0;
        List<PendingFetch> due = nextDue(statement.head().size());
        fetcher.prefetch(due.stream()
                .limit(REQUESTS_PER_ROUND)
                .map(PendingFetch::caseName)
                .toList());
        for (PendingFetch one : due) {
            if (System.nanoTime() > deadline || requests == REQUESTS_PER_ROUND) {
                return;
            }
            Optional<CaseCertificateNote> known =
                    accepted.find(one.caseName).filter(stored -> keys.stream().anyMatch(stored::isSignedBy));
            if (!one.viewed
                    && one.attempts == 0
                    && known.filter(stored -> isSufficient(stored, one) && !isRetracted(stored, keys))
                            .isPresent()) {
                dequeue(one);
                continue;
            }
            requests++;
            try {
                fetch(one, known, keys, statement, published);
            } catch (IOException e) {
                requeue(one);
                throw new RemoteWitnessException("its case certificates cannot be fetched: " + e.getMessage());
            }
            if (one.viewed) {
                storeUnsaved(); // a user is waiting
            }
        }
    }

    /** An unchecked verdict is not final, since the case may have been checked by now. */
    private static boolean isSufficient(CaseCertificateNote certificate, PendingFetch one) {
        return certificate.head().size() > one.last
                && certificate.last() >= one.last
                && certificate.verdict() != CertificationStatus.Verdict.NOT_JUDGED;
    }

    private boolean isRetracted(CaseCertificateNote stored, List<VerifierKey> keys) {
        return rejected.find(stored.caseName())
                .filter(one -> one.at().isAfter(stored.at()) && keys.stream().anyMatch(one::isSignedBy))
                .isPresent();
    }

    private synchronized void dequeue(PendingFetch one) {
        pending.remove(one.caseName, one);
    }

    /** Requeues the case, so that the next round starts with another. */
    private synchronized void requeue(PendingFetch one) {
        if (pending.remove(one.caseName, one)) {
            pending.put(one.caseName, one.requeued(round));
        }
    }

    /** Starts a round and returns the due cases whose last entry the witness has checked. */
    private synchronized List<PendingFetch> nextDue(long checkedSize) {
        round++;
        return pending.values().stream()
                .filter(one -> one.dueRound <= round && one.last < checkedSize)
                .sorted(Comparator.comparingInt(PendingFetch::priority))
                .toList();
    }

    private void fetch(
            PendingFetch one,
            Optional<CaseCertificateNote> known,
            List<VerifierKey> keys,
            ConformanceStatement statement,
            PublishedLog published)
            throws IOException {
        try {
            Optional<CaseCertificateNote> response =
                    fetcher.fetch(one.caseName, one.last, keys, known, one.localRange, statement, published);
            if (response.isPresent() && !text(response).equals(text(known))) {
                unsaved.put(one, response.get());
            } else {
                complete(one, response, Optional.empty());
            }
        } catch (RemoteWitnessException e) {
            LOG.warn("{} on case {}: {}", witness.key().name(), one.caseName, e.getMessage());
            if (e instanceof RemoteWitnessException.RejectedCertificateException signed) {
                storeRejected(signed.certificate(), keys);
            }
            complete(one, Optional.empty(), Optional.of(e.getMessage()));
        } catch (RuntimeException e) { // one case must not block the others
            LOG.error("{} on case {} could not be checked", witness.key().name(), one.caseName, e);
            complete(one, Optional.empty(), Optional.of("its response could not be checked: " + e.getMessage()));
        }
    }

    /** Reports a full disk as a local problem rather than the witness's. */
    private void storeUnsaved() {
        if (unsaved.isEmpty()) {
            return;
        }
        try {
            accepted.save(unsaved.values());
            unsaved.forEach((one, certificate) -> complete(one, Optional.of(certificate), Optional.empty()));
        } catch (IOException e) {
            String reason = "its certificate cannot be stored locally in " + accepted + ": " + e.getMessage();
            LOG.warn("{} on {} cases: {}", witness.key().name(), unsaved.size(), reason);
            unsaved.keySet().forEach(one -> complete(one, Optional.empty(), Optional.of(reason)));
        } finally {
            unsaved.clear();
        }
    }

    /** If a rejected certificate cannot be stored, deletes all, including the one it retracts, to fetch them again. */
    private void storeRejected(CaseCertificateNote certificate, List<VerifierKey> keys) throws IOException {
        if (isRetracted(certificate, keys)) {
            return; // superseded by a newer rejected certificate
        }
        try {
            rejected.save(List.of(certificate));
        } catch (IOException e) {
            LOG.error(
                    "Cannot store the certificate of {} for case {}",
                    witness.key().name(),
                    certificate.caseName(),
                    e);
            deleteAll();
        }
    }

    private void deleteAll() throws IOException {
        synchronized (rejected) {
            rejected.close();
            accepted.deleteAll();
        }
        nextBucket = 0;
    }

    private void deleteIfDamaged() throws RemoteWitnessException {
        try {
            if (accepted.isDamaged() || rejected.isDamaged()) {
                deleteAll();
            }
        } catch (IOException e) {
            throw new RemoteWitnessException(
                    "its damaged certificates in " + accepted + " cannot be deleted: " + e.getMessage());
        }
    }

    private static Optional<String> text(Optional<CaseCertificateNote> certificate) {
        return certificate.map(one -> one.note().render());
    }

    private synchronized void complete(
            PendingFetch one, Optional<CaseCertificateNote> response, Optional<String> rejection) {
        rejectionReasons.remove(one.caseName);
        rejection.ifPresent(reason -> rejectionReasons.put(one.caseName, reason));
        boolean settled = response.filter(certificate -> certificate.head().size() > one.last)
                .filter(certificate -> certificate.verdict()
                        != CertificationStatus.Verdict.NOT_JUDGED) // the model may become available later
                .isPresent();
        boolean same = one.equals(pending.get(one.caseName)); // the request may have been replaced meanwhile
        if (same) {
            pending.remove(one.caseName);
        }
        if (settled) {
            fetchedInRound.put(one.caseName, round);
        } else if (same) {
            pending.put(one.caseName, one.withBackoff(round));
        }
    }

    @Override
    public void close() {
        accepted.close();
        rejected.close();
    }
}

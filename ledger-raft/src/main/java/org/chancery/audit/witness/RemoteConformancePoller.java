package org.chancery.audit.witness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.chancery.audit.attestation.CaseCertificateNote;
import org.chancery.audit.attestation.ConformanceKeyParser;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.ledger.CheckerFailure;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.witness.LogView;
import org.chancery.ledger.witness.RemoteWitnessClient;
import org.chancery.ledger.witness.Witness;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls remote witnesses for their conformance statements and case certificates, on one thread each so that a slow one
 * delays no other. The trusted keys are reloaded on every poll, so a new key takes effect immediately.
 */
final class RemoteConformancePoller implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RemoteConformancePoller.class);

    static final Duration POLL_INTERVAL = Duration.ofSeconds(15);

    private static final long STOP_TIMEOUT_MILLIS = 2_000;

    /** Polls without progress before a witness is reported; a healthy one advances within minutes. */
    private static final int MAX_STALLED_POLLS = 40;

    /** This cluster's own witnesses are polled this many times as often, since cases wait for their certificates. */
    private static final int MEMBER_POLL_FACTOR = 10;

    private final List<RemoteWitnessClient> witnesses;
    private final Path keyFile;
    private final Duration interval;
    private final RemoteStatementFetcher statements;
    private final Map<String, ConformanceStatement> latest = new ConcurrentHashMap<>();
    private final Map<String, CheckerFailure> failures = new ConcurrentHashMap<>();
    private final List<Thread> threads;
    /** Consecutive polls without a newer statement although the log was ahead, by witness. */
    private final Map<String, Integer> stalledPolls = new ConcurrentHashMap<>();

    private final Map<String, RemoteCaseCertificateCache> certificates;
    private Optional<PublishedLog> published = Optional.empty();
    private boolean closed;

    /**
     * Starts polling.
     *
     * @param keyFile file of trusted conformance keys ({@link ConformanceKeyParser}), each named after its witness plus
     *     {@code /lawfulness}
     * @param directory directory for the fetched case certificates
     * @param interval the polling interval
     */
    RemoteConformancePoller(
            String origin, List<RemoteWitnessClient> witnesses, Path keyFile, Path directory, Duration interval) {
        this.witnesses = List.copyOf(witnesses.stream()
                .collect(Collectors.toMap(
                        one -> one.key().name(), one -> one, (first, duplicate) -> first, LinkedHashMap::new))
                .values());
        this.keyFile = keyFile;
        this.interval = interval;
        this.statements = new RemoteStatementFetcher(origin);
        this.certificates = this.witnesses.stream()
                .collect(Collectors.toUnmodifiableMap(
                        one -> one.key().name(),
                        one -> new RemoteCaseCertificateCache(
                                origin, one, new CaseCertificateStore(directoryFor(directory, one)))));
        this.witnesses.forEach(this::markPending);
        this.threads = this.witnesses.stream()
                .map(one -> Thread.ofPlatform()
                        .daemon()
                        .name("conformance-poller-" + one.key().name())
                        .start(() -> run(one)))
                .toList();
    }

    /** Hashes the witness's name, which resembles a URL and is not a valid file name. */
    private static Path directoryFor(Path directory, RemoteWitnessClient witness) {
        return directory.resolve(Witness.originHash(witness.key().name()).substring(0, 16));
    }

    /** Marks a trusted witness as pending, so that it does not look healthy before the first poll. */
    private void markPending(RemoteWitnessClient witness) {
        String name = witness.key().name();
        try {
            if (!trustedKeys(name).isEmpty()) {
                recordFailure(name, "it has not responded yet");
            }
        } catch (RemoteWitnessException e) {
            recordFailure(name, e.getMessage());
        }
    }

    /** Sets the latest cosigned head of this log. */
    synchronized void onCosigned(TreeHead head, LogView log) {
        boolean first = published.isEmpty();
        published = Optional.of(new PublishedLog(head, log));
        if (first) {
            notifyAll();
        }
    }

    List<ConformanceStatement> latestStatements() {
        return witnesses.stream()
                .flatMap(one -> Optional.ofNullable(latest.get(one.key().name())).stream())
                .toList();
    }

    /** Requests the remote certificates for a case that a local witness has certified. */
    void onLocalCertificate(CaseCertificateNote local) {
        certificates.values().forEach(one -> one.onLocalCertificate(local));
    }

    /** Requests the missing remote certificates for cases certified locally in the past. */
    void backfillFrom(CaseCertificateIssuer local) {
        certificates.values().forEach(one -> one.backfillFrom(local));
    }

    /** Returns the remote certificates for a case that a user is viewing, and queues a refresh. */
    List<CaseCertificateNote> certificates(String caseName, long last) {
        certificates.values().forEach(one -> one.onCaseViewed(caseName, last));
        return certificates.values().stream()
                .flatMap(one -> one.find(caseName).stream())
                .toList();
    }

    /** Returns their rejected certificates for the case. */
    List<CaseCertificateNote> rejectedCertificates(String caseName) {
        return certificates.values().stream()
                .flatMap(one -> one.findRejected(caseName).stream())
                .toList();
    }

    /** Returns the known reasons why a case has no accepted certificate, by conformance key name. */
    Map<String, String> reasons(String caseName) {
        Map<String, String> reasons = new HashMap<>();
        certificates.forEach((name, one) -> one.rejectionReason(caseName)
                .or(() -> failure(name).map(CheckerFailure::reason))
                .ifPresent(reason -> reasons.put(conformanceKeyName(name), reason)));
        return reasons;
    }

    private static String conformanceKeyName(String witness) {
        return witness + "/" + ConformanceWitness.CONFORMANCE_ROLE;
    }

    /** Returns why there is no newer statement from this witness. */
    Optional<CheckerFailure> failure(String witness) {
        return Optional.ofNullable(failures.get(witness));
    }

    private void run(RemoteWitnessClient witness) {
        String name = witness.key().name();
        try {
            while (awaitNextPoll(witness.isMember() ? interval.dividedBy(MEMBER_POLL_FACTOR) : interval)) {
                poll(witness);
            }
        } catch (InterruptedException e) {
            LOG.debug("Stopped polling {}", name);
        } catch (Error e) {
            failures.put(name, new CheckerFailure(e.getClass().getSimpleName(), true));
            LOG.error("Stopped polling {} until the node is restarted", name, e);
            throw e;
        }
    }

    /** Read on each use, so that after a slow request a response does not appear to be ahead of this log. */
    private synchronized PublishedLog published() {
        return published.orElseThrow();
    }

    private void poll(RemoteWitnessClient witness) {
        String name = witness.key().name();
        try {
            List<VerifierKey> trusted = trustedKeys(name);
            latest.computeIfPresent(name, (n, statement) -> isSignedByAny(trusted, statement) ? statement : null);
            if (!trusted.isEmpty()) {
                Optional<ConformanceStatement> known = Optional.ofNullable(latest.get(name));
                Optional<RemoteWitnessException> unusable = refreshStatement(witness, trusted);
                certificates.get(name).poll(trusted, latest.get(name), published());
                if (unusable.isPresent()) {
                    throw unusable.get();
                }
                requireProgress(name, known, latest.get(name));
            } else if (statements.hasStatement(witness)) {
                throw new RemoteWitnessException(
                        "add its conformance key to " + keyFile.getFileName() + ", as served at /lawfulness.vkey");
            }
            failures.remove(name);
        } catch (RemoteWitnessException e) {
            recordFailure(name, e.getMessage());
        } catch (LedgerException e) {
            recordFailure(name, "this log cannot be read: " + e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("Could not poll the statements of {}", name, e);
            recordFailure(name, e.getClass().getSimpleName());
        }
    }

    /**
     * Fetches the latest statement. If it is unusable, the previous one stays in use for validating certificates: a
     * witness that is replaying the log has already certified cases.
     */
    private Optional<RemoteWitnessException> refreshStatement(RemoteWitnessClient witness, List<VerifierKey> trusted)
            throws RemoteWitnessException {
        String name = witness.key().name();
        Optional<ConformanceStatement> known = Optional.ofNullable(latest.get(name));
        try {
            statements
                    .fetchNewer(witness, trusted, known, published())
                    .ifPresent(statement -> latest.put(name, statement));
            return Optional.empty();
        } catch (RemoteWitnessException.UnreachableException e) {
            throw e;
        } catch (RemoteWitnessException e) {
            if (known.isEmpty()) {
                throw e;
            }
            return Optional.of(e);
        }
    }

    /** Reports a witness that has stopped issuing statements. Its earlier statement remains valid. */
    private void requireProgress(String name, Optional<ConformanceStatement> before, ConformanceStatement now)
            throws RemoteWitnessException {
        boolean same = before.filter(statement -> statement.equals(now)).isPresent();
        boolean stalled = same && now.head().size() < published().head().size();
        int polls = stalled ? stalledPolls.merge(name, 1, Integer::sum) : 0;
        if (!stalled) {
            stalledPolls.remove(name);
        } else if (polls > MAX_STALLED_POLLS) {
            throw new RemoteWitnessException("it has issued no statement since " + now.at() + " beyond the first "
                    + now.head().size() + " entries");
        }
    }

    private void recordFailure(String name, String reason) {
        failures.put(name, new CheckerFailure(reason, false));
    }

    private static boolean isSignedByAny(List<VerifierKey> trusted, ConformanceStatement statement) {
        return trusted.stream().anyMatch(key -> key.text().equals(statement.verifierKey()));
    }

    private List<VerifierKey> trustedKeys(String witness) throws RemoteWitnessException {
        try {
            List<VerifierKey> all =
                    Files.exists(keyFile) ? ConformanceKeyParser.parse(Files.readString(keyFile)) : List.of();
            return all.stream()
                    .filter(key -> key.name().equals(conformanceKeyName(witness)))
                    .toList();
        } catch (IOException e) {
            throw new RemoteWitnessException(keyFile.getFileName() + " cannot be read: " + e.getMessage());
        } catch (MalformedTextException e) {
            throw new RemoteWitnessException(keyFile.getFileName() + " cannot be read, see its line " + e.line());
        }
    }

    /** @return false once this is closed */
    private synchronized boolean awaitNextPoll(Duration pause) throws InterruptedException {
        long due = System.nanoTime() + pause.toNanos();
        boolean waited = published.isPresent();
        while (!closed && (published.isEmpty() || waited && System.nanoTime() < due)) {
            if (published.isEmpty()) {
                wait();
            } else {
                TimeUnit.NANOSECONDS.timedWait(this, Math.max(1_000_000, due - System.nanoTime()));
            }
        }
        return !closed;
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        threads.forEach(Thread::interrupt);
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(STOP_TIMEOUT_MILLIS);
        try {
            for (Thread thread : threads) {
                thread.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime())));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        certificates.values().forEach(RemoteCaseCertificateCache::close);
    }
}

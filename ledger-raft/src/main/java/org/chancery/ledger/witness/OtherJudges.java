package org.chancery.ledger.witness;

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
import org.chancery.ledger.Head;
import org.chancery.ledger.JudgeSilence;
import org.chancery.ledger.Lawfulness;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.verify.CaseCertificateNote;
import org.chancery.ledger.verify.JudgeKeys;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.VerifierKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls remote witnesses for their conformance statements and case certificates, on one thread each so that a slow one
 * delays no other. The trusted keys are reloaded on every poll, so a new key takes effect immediately.
 */
final class OtherJudges implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OtherJudges.class);

    static final Duration PACE = Duration.ofSeconds(15);

    private static final long STOP_MILLIS = 2_000;

    /** Polls without progress before a witness is reported; a healthy one advances within minutes. */
    private static final int PATIENCE = 40;

    /** This cluster's own witnesses are polled this many times as often, since cases wait for their certificates. */
    private static final int MEMBERS = 10;

    private final List<OtherWitness> witnesses;
    private final Path keys;
    private final Duration pace;
    private final RemoteStatements statements;
    private final Map<String, Lawfulness> newest = new ConcurrentHashMap<>();
    private final Map<String, JudgeSilence> silences = new ConcurrentHashMap<>();
    private final List<Thread> threads;
    /** Consecutive polls without a newer statement although the log was ahead, by witness. */
    private final Map<String, Integer> behind = new ConcurrentHashMap<>();

    private final Map<String, OtherCertificates> certificates;
    private Optional<ShownLog> shown = Optional.empty();
    private boolean closed;

    /**
     * Starts polling.
     *
     * @param keys file of trusted conformance keys ({@link JudgeKeys}), each named after its witness plus
     *     {@code /lawfulness}
     * @param kept directory for the fetched case certificates
     * @param pace the polling interval
     */
    OtherJudges(String origin, List<OtherWitness> witnesses, Path keys, Path kept, Duration pace) {
        this.witnesses = List.copyOf(witnesses.stream()
                .collect(Collectors.toMap(
                        one -> one.key().name(), one -> one, (first, again) -> first, LinkedHashMap::new))
                .values());
        this.keys = keys;
        this.pace = pace;
        this.statements = new RemoteStatements(origin);
        this.certificates = this.witnesses.stream()
                .collect(Collectors.toUnmodifiableMap(
                        one -> one.key().name(),
                        one -> new OtherCertificates(origin, one, new CertificateFiles(folder(kept, one)))));
        this.witnesses.forEach(this::awaited);
        this.threads = this.witnesses.stream()
                .map(one -> Thread.ofPlatform()
                        .daemon()
                        .name("other-judge " + one.key().name())
                        .start(() -> run(one)))
                .toList();
    }

    /** Hashes the witness's name, which resembles a URL and is not a valid file name. */
    private static Path folder(Path kept, OtherWitness witness) {
        return kept.resolve(Witness.originHash(witness.key().name()).substring(0, 16));
    }

    /** Marks a trusted witness as pending, so that it does not look healthy before the first poll. */
    private void awaited(OtherWitness witness) {
        String name = witness.key().name();
        try {
            if (!trusted(name).isEmpty()) {
                silent(name, "it has not responded yet");
            }
        } catch (Trouble e) {
            silent(name, e.getMessage());
        }
    }

    /** Sets the latest cosigned head of this log. */
    synchronized void cosigned(Head head, LogView log) {
        boolean first = shown.isEmpty();
        shown = Optional.of(new ShownLog(head, log));
        if (first) {
            notifyAll();
        }
    }

    List<Lawfulness> newest() {
        return witnesses.stream()
                .flatMap(one -> Optional.ofNullable(newest.get(one.key().name())).stream())
                .toList();
    }

    /** Requests the remote certificates for a case that a local witness has certified. */
    void ended(CaseCertificateNote own) {
        certificates.values().forEach(one -> one.ended(own));
    }

    /** Requests the missing remote certificates for cases certified locally in the past. */
    void catchUpWith(Certificates own) {
        certificates.values().forEach(one -> one.catchUpWith(own));
    }

    /** Returns the remote certificates for a case that a user is viewing, and queues a refresh. */
    List<CaseCertificateNote> certificates(String caseName, long last) {
        certificates.values().forEach(one -> one.lookedAt(caseName, last));
        return certificates.values().stream()
                .flatMap(one -> one.of(caseName).stream())
                .toList();
    }

    /** Returns their rejected certificates for the case. */
    List<CaseCertificateNote> refused(String caseName) {
        return certificates.values().stream()
                .flatMap(one -> one.refused(caseName).stream())
                .toList();
    }

    /** Returns the known reasons why a case has no accepted certificate, by conformance key name. */
    Map<String, String> reasons(String caseName) {
        Map<String, String> reasons = new HashMap<>();
        certificates.forEach((name, one) -> one.refusal(caseName)
                .or(() -> silence(name).map(JudgeSilence::why))
                .ifPresent(why -> reasons.put(judge(name), why)));
        return reasons;
    }

    private static String judge(String witness) {
        return witness + "/" + Witness.LAWFULNESS;
    }

    /** Returns why there is no newer statement from this witness. */
    Optional<JudgeSilence> silence(String witness) {
        return Optional.ofNullable(silences.get(witness));
    }

    private void run(OtherWitness witness) {
        String name = witness.key().name();
        try {
            while (awaitTurn(witness.isMember() ? pace.dividedBy(MEMBERS) : pace)) {
                ask(witness);
            }
        } catch (InterruptedException e) {
            LOG.debug("Stopped polling {}", name);
        } catch (Error e) {
            silences.put(name, new JudgeSilence(e.getClass().getSimpleName(), true));
            LOG.error("Stopped polling {} until the node is restarted", name, e);
            throw e;
        }
    }

    /** Read on each use, so that after a slow request a response does not appear to be ahead of this log. */
    private synchronized ShownLog shown() {
        return shown.orElseThrow();
    }

    private void ask(OtherWitness witness) {
        String name = witness.key().name();
        try {
            List<VerifierKey> trusted = trusted(name);
            newest.computeIfPresent(name, (n, said) -> isBy(trusted, said) ? said : null);
            if (!trusted.isEmpty()) {
                Optional<Lawfulness> known = Optional.ofNullable(newest.get(name));
                Optional<Trouble> unusable = state(witness, trusted);
                certificates.get(name).round(trusted, newest.get(name), shown());
                if (unusable.isPresent()) {
                    throw unusable.get();
                }
                requireProgress(name, known, newest.get(name));
            } else if (statements.anyBy(witness)) {
                throw new Trouble(
                        "add its conformance key to " + keys.getFileName() + ", as served at /lawfulness.vkey");
            }
            silences.remove(name);
        } catch (Trouble e) {
            silent(name, e.getMessage());
        } catch (LedgerException e) {
            silent(name, "this log cannot be read: " + e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("Could not poll the statements of {}", name, e);
            silent(name, e.getClass().getSimpleName());
        }
    }

    /**
     * Fetches the latest statement. If it is unusable, the previous one stays in use for validating certificates: a
     * witness that is replaying the log has already certified cases.
     */
    private Optional<Trouble> state(OtherWitness witness, List<VerifierKey> trusted) throws Trouble {
        String name = witness.key().name();
        Optional<Lawfulness> known = Optional.ofNullable(newest.get(name));
        try {
            statements.newer(witness, trusted, known, shown()).ifPresent(said -> newest.put(name, said));
            return Optional.empty();
        } catch (Trouble.Unreachable e) {
            throw e;
        } catch (Trouble e) {
            if (known.isEmpty()) {
                throw e;
            }
            return Optional.of(e);
        }
    }

    /** Reports a witness that has stopped issuing statements. Its earlier statement remains valid. */
    private void requireProgress(String name, Optional<Lawfulness> before, Lawfulness now) throws Trouble {
        boolean same = before.filter(said -> said.equals(now)).isPresent();
        boolean waits = same && now.head().size() < shown().head().size();
        int rounds = waits ? behind.merge(name, 1, Integer::sum) : 0;
        if (!waits) {
            behind.remove(name);
        } else if (rounds > PATIENCE) {
            throw new Trouble("it has issued no statement since " + now.at() + " beyond the first "
                    + now.head().size() + " entries");
        }
    }

    private void silent(String name, String why) {
        silences.put(name, new JudgeSilence(why, false));
    }

    private static boolean isBy(List<VerifierKey> trusted, Lawfulness said) {
        return trusted.stream().anyMatch(key -> key.text().equals(said.verifierKey()));
    }

    private List<VerifierKey> trusted(String witness) throws Trouble {
        try {
            List<VerifierKey> all = Files.exists(keys) ? JudgeKeys.parse(Files.readString(keys)) : List.of();
            return all.stream().filter(key -> key.name().equals(judge(witness))).toList();
        } catch (IOException e) {
            throw new Trouble(keys.getFileName() + " cannot be read: " + e.getMessage());
        } catch (MalformedTextException e) {
            throw new Trouble(keys.getFileName() + " cannot be read, see its line " + e.line());
        }
    }

    /** @return false once this is closed */
    private synchronized boolean awaitTurn(Duration pause) throws InterruptedException {
        long due = System.nanoTime() + pause.toNanos();
        boolean waited = shown.isPresent();
        while (!closed && (shown.isEmpty() || waited && System.nanoTime() < due)) {
            if (shown.isEmpty()) {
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
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(STOP_MILLIS);
        try {
            for (Thread thread : threads) {
                thread.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime())));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

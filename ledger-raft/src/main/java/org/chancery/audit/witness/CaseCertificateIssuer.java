package org.chancery.audit.witness;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.chancery.audit.attestation.CaseCertificateNote;
import org.chancery.audit.conformance.CaseStatement;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.verify.MalformedTextException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs and stores one witness's case certificates. A newer certificate replaces the previous one, but an unchanged
 * statement is not signed again, so it keeps its original time. Lost certificates are reissued on a full replay.
 */
final class CaseCertificateIssuer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CaseCertificateIssuer.class);

    private static final int MAX_RECENT = 4_096;

    private final CaseCertificateStore store;
    private final FileSigningKey key;
    private final Clock clock;
    private final Deque<CaseStatement> pending = new ArrayDeque<>();

    /** SHA-256 of the certificates that were signed last. Other nodes fetch them at once, and they need no verification. */
    private final Set<String> recentlySigned = ConcurrentHashMap.newKeySet();

    private volatile Consumer<CaseCertificateNote> listener = certificate -> {};

    CaseCertificateIssuer(Path directory, FileSigningKey key, Clock clock) {
        this.store = new CaseCertificateStore(directory);
        this.key = key;
        this.clock = clock;
    }

    /** Sets the listener for every certificate that is issued or reconfirmed from now on. */
    void setListener(Consumer<CaseCertificateNote> newListener) {
        listener = newListener;
    }

    /** @throws LedgerException.Unavailable if a certificate cannot be stored; it is retried on the next call */
    void sign(List<CaseStatement> statements) {
        pending.addAll(statements);
        Map<String, CaseCertificateNote> issued = new LinkedHashMap<>();
        for (CaseStatement statement : pending) {
            try {
                Optional<CaseCertificateNote> latest =
                        Optional.ofNullable(issued.get(statement.caseName())).or(() -> find(statement.caseName()));
                issued.put(statement.caseName(), issue(statement, latest));
            } catch (MalformedTextException e) { // a crafted record must not block the witness
                LOG.error("The checker's statement about a case is malformed; the case stays uncertified", e);
            }
        }
        try {
            if (!issued.isEmpty()) {
                store.save(issued.values());
            }
        } catch (IOException e) {
            throw new LedgerException.Unavailable("Cannot store a case certificate in " + store, e);
        }
        pending.clear();
        issued.values().forEach(listener);
    }

    /** Returns whether all submitted statements are signed and stored. */
    boolean isDrained() {
        return pending.isEmpty();
    }

    private CaseCertificateNote issue(CaseStatement statement, Optional<CaseCertificateNote> latest)
            throws MalformedTextException {
        if (latest.filter(one -> one.hasSameFacts(statement.json())).isPresent()) {
            return latest.get();
        }
        String text = CaseCertificateNote.text(clock.instant().truncatedTo(ChronoUnit.MILLIS), statement.json());
        String signed = key.signNote(text).render();
        if (recentlySigned.size() >= MAX_RECENT) {
            recentlySigned.clear();
        }
        recentlySigned.add(Sha256.hex(signed));
        // parse it first, so that an unreadable certificate is never stored
        return CaseCertificateNote.parse(signed);
    }

    /** Finds a case's latest certificate; empty if it is unreadable or signed by another key. */
    Optional<CaseCertificateNote> find(String caseName) {
        return findByHash(CaseCertificateStore.hash(caseName));
    }

    /** Lists the case hashes in this bucket that the other store lacks. */
    List<String> missingFrom(int bucket, CaseCertificateStore others) {
        Set<String> present = Set.copyOf(others.listHashes(bucket));
        return store.listHashes(bucket).stream()
                .filter(hash -> !present.contains(hash))
                .toList();
    }

    /** As {@link #find}, by the hash of the case's name. */
    Optional<CaseCertificateNote> findByHash(String hash) {
        return store.findByHash(hash)
                .filter(stored ->
                        recentlySigned.contains(Sha256.hex(stored.note().render()))
                                || stored.isSignedBy(key.verifierKey()));
    }

    @Override
    public void close() {
        store.close();
    }
}

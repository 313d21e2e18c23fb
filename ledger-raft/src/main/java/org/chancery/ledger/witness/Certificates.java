package org.chancery.ledger.witness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.chancery.ledger.CaseStatement;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.SigningKey;
import org.chancery.ledger.verify.CaseCertificateNote;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs and stores one witness's case certificates. A newer certificate replaces the previous one, but an unchanged
 * statement is not signed again, so it keeps its original time. Lost certificates are reissued on a full replay.
 */
final class Certificates {

    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);

    private final CertificateFiles files;
    private final SigningKey key;
    private final Clock clock;
    private final Deque<CaseStatement> due = new ArrayDeque<>();
    private volatile Consumer<CaseCertificateNote> listener = certificate -> {};

    Certificates(Path folder, SigningKey key, Clock clock) {
        this.files = new CertificateFiles(folder);
        this.key = key;
        this.clock = clock;
    }

    /** Sets the listener for every certificate that is issued or reconfirmed from now on. */
    void tell(Consumer<CaseCertificateNote> other) {
        listener = other;
    }

    /** @throws LedgerException.Unavailable if a certificate cannot be stored; it is retried on the next call */
    void sign(List<CaseStatement> statements) {
        due.addAll(statements);
        while (!due.isEmpty()) {
            try {
                listener.accept(signed(due.getFirst()));
                due.removeFirst();
            } catch (IOException e) {
                throw new LedgerException.Unavailable("Cannot store a case certificate in " + files, e);
            } catch (MalformedTextException e) {
                LOG.error("The checker's statement about a case is malformed; the case stays uncertified", e);
                due.removeFirst(); // a crafted record must not block the witness
            }
        }
    }

    /** Returns whether all submitted statements are signed and stored. */
    boolean areSigned() {
        return due.isEmpty();
    }

    private CaseCertificateNote signed(CaseStatement statement) throws IOException, MalformedTextException {
        Optional<CaseCertificateNote> kept = of(statement.caseName()).filter(one -> one.says(statement.json()));
        if (kept.isPresent()) {
            return kept.get();
        }
        String text = CaseCertificateNote.text(clock.instant().truncatedTo(ChronoUnit.MILLIS), statement.json());
        SignedNote.Signature line = new SignedNote.Signature(
                key.name(), verifierKey().keyId(), key.sign(text.getBytes(StandardCharsets.UTF_8)));
        // parse it first, so that an unreadable certificate is never stored
        CaseCertificateNote certificate = CaseCertificateNote.parse(new SignedNote(text, List.of(line)).render());
        files.keep(certificate);
        return certificate;
    }

    /** Finds a case's latest certificate; empty if it is unreadable or signed by another key. */
    Optional<CaseCertificateNote> of(String caseName) {
        return files.of(caseName).filter(kept -> kept.signedBy(verifierKey()));
    }

    /** Lists the case hashes in this bucket that the other store lacks. */
    List<String> missing(int first, CertificateFiles others) {
        return files.hashes(first).stream().filter(hash -> !others.has(hash)).toList();
    }

    /** As {@link #of}, by the hash of the case's name. */
    Optional<CaseCertificateNote> byHash(String hash) {
        return files.byHash(hash).filter(kept -> kept.signedBy(verifierKey()));
    }

    private VerifierKey verifierKey() {
        return new VerifierKey(key.name(), key.publicKey());
    }
}

package org.chancery.features.attestations.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.bouncycastle.cert.X509CertificateHolder;
import org.chancery.console.web.LogKeyFile;
import org.chancery.console.web.SlidingWindowCounter;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.StartupException;
import org.chancery.features.attestations.AttestationProperties;
import org.chancery.features.attestations.dossier.DossierVerifier;
import org.chancery.features.attestations.pki.Seal;
import org.chancery.features.attestations.pki.SealStore;
import org.chancery.features.attestations.pki.Signer;
import org.springframework.stereotype.Component;

/** Verifies anyone's dossier against this office's own keys, one at a time and within limits. Thread-safe. */
@Component
class DossierChecker {

    private static final int MAX_UNPACKED_BYTES = 32 << 20;
    private static final int CHECKS_PER_MINUTE = 10;
    private static final int MAX_CLIENTS = 10_000;

    private final AttestationScreenContext context;
    private final LogKeyFile keyFile;
    private final List<X509CertificateHolder> outsideTimeAuthorities;
    private final Semaphore running = new Semaphore(1);
    private final SlidingWindowCounter checks =
            new SlidingWindowCounter(CHECKS_PER_MINUTE, Duration.ofMinutes(1), MAX_CLIENTS);

    DossierChecker(AttestationScreenContext context, LogKeyFile keyFile, AttestationProperties settings) {
        this.context = context;
        this.keyFile = keyFile;
        try {
            outsideTimeAuthorities = settings.timeAuthorities().isEmpty()
                    ? List.of()
                    : Signer.readCertificates(Path.of(settings.timeAuthorities()));
        } catch (IOException e) {
            throw new StartupException("chancery.attestations.time-authorities cannot be read: " + e.getMessage());
        }
    }

    /**
     * @param client the caller's address
     * @throws EngineException.NotPermitted if another check is running, or the client has made too many
     */
    DossierVerifier.Result check(String client, byte[] dossier) {
        admit(client);
        try {
            Path file = Files.createTempFile("dossier", ".asice"); // only its owner can read it
            try {
                return createVerifier().verify(Files.write(file, dossier), MAX_UNPACKED_BYTES);
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new EngineException.Failed("a dossier cannot be checked", e);
        } finally {
            running.release();
        }
    }

    private synchronized void admit(String client) {
        Instant now = Instant.now();
        if (checks.retryAfter(client, now).isPresent() || !running.tryAcquire()) {
            throw new EngineException.NotPermitted("dossier-check.busy", Map.of());
        }
        checks.increment(client, now);
    }

    private DossierVerifier createVerifier() {
        SealStore seals = context.office().seals();
        Seal office = seals.require(SealStore.OFFICE);
        List<X509CertificateHolder> timeAuthorities = new ArrayList<>(outsideTimeAuthorities);
        seals.find(SealStore.TIME_STAMPS)
                .ifPresent(own -> timeAuthorities.add(own.chain().getLast()));
        return DossierVerifier.withPolicyText(
                List.of(office.chain().getLast()), timeAuthorities, List.of(office.certificate()), keyFile.policy());
    }
}

package org.chancery.features.attestations.engine;

import java.util.UUID;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.module.WriteRateLimiter;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.record.ReceiptIssuer;
import org.chancery.features.attestations.DossierRecordService;
import org.chancery.ledger.Ledger;

/** Its records name neither the exporter nor the case. */
record DefaultDossierRecordService(AttestationContext context, WriteRateLimiter limiter)
        implements DossierRecordService {

    private static final int EXPORTS_PER_HOUR = 60;

    DefaultDossierRecordService(AttestationContext context) {
        this(context, new WriteRateLimiter(context.module().clock(), EXPORTS_PER_HOUR, "dossier.rate-limited"));
    }

    @Override
    public String recordSealing(Actor exporter, String type, String certificate, String content) {
        limiter.acquire(exporter.personId(), 1);
        UUID id = CommandIdContext.nextOrRandom();
        BusinessTransition event = new BusinessTransition(type, context.now())
                .with("certificate", certificate)
                .with("content", content);
        return CommandIdContext.runWith(
                id,
                () -> ActorContext.runAsEngine(
                        () -> context.module().transactions().runWithRetry(connection -> {
                            EngineTransaction.of(connection).increment("#dossiers"); // a record needs a changed row
                            CaseEventRecorder.annotate(connection, event);
                            return RecordId.format(id);
                        })));
    }

    @Override
    public String receipt(String record) {
        Ledger ledger = context.module().ledger();
        return ledger.find(RecordId.parse(record))
                .map(found -> new ReceiptIssuer(ledger)
                        .issue(found.index(), event -> true)
                        .text())
                .orElseThrow(() -> new EngineException.NotCurrent(null));
    }
}

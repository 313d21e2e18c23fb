package org.chancery.features.access.engine;

import java.util.List;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.erasure.ErasureService.LegalBasis;
import org.chancery.engine.api.erasure.SubjectErasure;
import org.chancery.engine.api.erasure.SubjectErasure.Target;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.module.SubjectErasureWorkflow;
import org.chancery.features.access.LogErasureService;
import org.chancery.ledger.Receipt;

/** Stores the identity number for the second officer, encrypted with the key that is to be erased. */
record DefaultLogErasureService(AccessContext context, SubjectErasureWorkflow erasures) implements LogErasureService {

    private static final String KIND = "access-log";

    DefaultLogErasureService(AccessContext context) {
        this(context, context.module().newErasureWorkflow(KIND, (event, target) -> {}));
    }

    @Override
    public String request(Actor actor, String caseNumber, String identifier, LegalBasis legalBasis) {
        DefaultTrackerService.requireValid(identifier);
        AccessLogService.LogId id = context.keys().ofIdentifier(identifier);
        AccessLog log = context.keys().find(id).orElseThrow(() -> new NotPermitted("access.no-log", Map.of()));
        return erasures.request(
                actor,
                legalBasis,
                connection -> EngineTransaction.of(connection)
                        .cases()
                        .findByNumber(caseNumber)
                        .map(found -> new Target(id.keyId(), found.number(), log.encrypt(KIND, identifier)))
                        .orElseThrow(() -> new NotFound("case", caseNumber)));
    }

    @Override
    public void decline(Actor actor, String id) {
        erasures.decline(actor, id);
    }

    @Override
    public void confirm(Actor actor, String id) {
        erasures.confirm(
                actor,
                id,
                (connection, target) -> EngineTransaction.of(connection).requireNoLegalHold(target.scope()));
    }

    @Override
    public Receipt certificate(Actor actor, String id) {
        return erasures.certificate(id);
    }

    @Override
    public List<SubjectErasure> list(Actor actor) {
        return erasures.list().stream()
                .map(erasure -> erasure.withItem(context.keys()
                        .find(new AccessLogService.LogId(erasure.target().subject(), ""))
                        .map(log -> log.decrypt(KIND, erasure.target().item(), String.class))
                        .orElse("")))
                .toList();
    }
}

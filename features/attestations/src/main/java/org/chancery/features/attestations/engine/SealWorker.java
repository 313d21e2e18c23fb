package org.chancery.features.attestations.engine;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Duration;
import java.util.Optional;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.WaitingStep;
import org.chancery.features.attestations.OfficeService;
import org.chancery.features.attestations.engine.SealDocumentTask.Order;
import org.chancery.features.attestations.pki.CadesSignature;
import org.chancery.ledger.Sha256;

/** Seals the documents of waiting steps on the leader. While the time stamp authority is down, they keep waiting. */
final class SealWorker implements Runnable {

    /** Leaves time for the leader's other tasks. */
    private static final Duration MAX_RUN_TIME = Duration.ofSeconds(3);

    /** After waiting in vain for the authority, it rests this many times as long. */
    private static final int REST_FACTOR = 6;

    private final AttestationContext context;
    private volatile long restUntil = System.nanoTime();

    SealWorker(AttestationContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        long began = System.nanoTime();
        if (began - restUntil < 0) {
            return;
        }
        long deadline = began + MAX_RUN_TIME.toNanos();
        for (WaitingStep step :
                context.run(connection -> WaitingStep.findAll(connection, SealDocumentTask.TEMPLATE.name()))) {
            try {
                if (!step.blocked() && System.nanoTime() - deadline < 0) {
                    seal(step);
                }
            } catch (EngineException.NotPermitted
                    | EngineException.InvalidInput
                    | EngineException.NotFound
                    | EngineException.AlreadyDone
                    | EngineException.Failed e) {
                if (e.code().equals("seal.no-time-stamp")) {
                    restUntil = began + (1 + REST_FACTOR) * (System.nanoTime() - began);
                    return;
                }
                context.run(connection -> {
                    step.fail(e.code());
                    return step;
                });
            }
        }
    }

    private void seal(WaitingStep step) {
        Optional<Order> order =
                context.run(connection -> new PendingStepRepository(connection).find(step.executionId(), Order.class));
        if (order.isEmpty()) {
            return;
        }
        byte[] text = context.run(connection ->
                        documents(connection, step).readText(order.get().number()))
                .getBytes(StandardCharsets.UTF_8);
        OfficeService.Office office = context.office();
        CadesSignature signature =
                CadesSignature.create(office.seals(), order.get().seal(), office.timeStamps(), text, context.now());
        context.module().transactions().runWithRetry(connection -> {
            if (WaitingStep.find(connection, step.executionId(), SealDocumentTask.TEMPLATE.name())
                            .filter(step::equals)
                            .isPresent()
                    && new PendingStepRepository(connection)
                            .find(step.executionId(), Order.class)
                            .equals(order)) {
                complete(connection, step, order.get(), signature);
            }
            return step;
        });
    }

    private void complete(Connection connection, WaitingStep step, Order order, CadesSignature signature) {
        PreparedDocumentRepository documents = documents(connection, step);
        PreparedDocumentRepository.Details details =
                documents.findAll().get(order.number() - 1).details();
        documents.putSignature(
                order.number(),
                new PreparedDocumentRepository.Signed(
                        PreparedDocumentRepository.SEAL + order.seal(),
                        signature.timeStamp().time(),
                        Optional.empty(),
                        signature.encoded()),
                details.subjects());
        CaseEventRecorder events = new CaseEventRecorder(connection, step.rootId());
        events.add(events.newTransition("document-sealed")
                .with("step", order.element())
                .with("document", details.name())
                .with("hash", Sha256.base64Url(documents.readText(order.number())))
                .with("seal", order.seal())
                .with("signature", Sha256.base64Url(signature.value())));
        new PendingStepRepository(connection).delete(step.executionId());
        step.complete();
    }

    private PreparedDocumentRepository documents(Connection connection, WaitingStep step) {
        return new PreparedDocumentRepository(connection, context.module().keys(), step.caseNumber());
    }
}

package org.chancery.features.attestations.engine;

import java.util.List;
import java.util.Map;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.features.attestations.pki.SealStore;

/** Waits until the {@link SealWorker} has sealed the latest version of a document. */
record SealDocumentTask(String document, String seal) implements TemplateTask {

    private static final Property SEAL = Property.required("sealName", TemplateProperties.CODE);

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "sealDocument",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(PrepareDocumentTask.DOCUMENT, SEAL),
            task -> {
                task.require(
                        SEAL,
                        !task.get(SEAL)
                                .matches("("
                                        + String.join("|", SealStore.ISSUER, SealStore.OFFICE, SealStore.TIME_STAMPS)
                                        + ")(-.*)?"));
                return new SealDocumentTask(task.get(PrepareDocumentTask.DOCUMENT), task.get(SEAL));
            },
            true);

    /** What an open step waits for. */
    record Order(String element, int number, String seal) {}

    @Override
    public void run(Context handlerContext) {
        ServiceTaskContext context = ServiceTaskContext.of(handlerContext);
        int number = new PreparedDocumentRepository(context.connection(), context.keys(), context.caseNumber())
                .findLatest(document)
                .orElseThrow(() -> new EngineException.NotPermitted("attestation.unknown-document", Map.of()))
                .number();
        new PendingStepRepository(context.connection())
                .put(context.executionId(), context.caseNumber(), "", new Order(context.elementId(), number, seal));
    }

    @Override
    public boolean hasLastingEffect() {
        return true;
    }
}

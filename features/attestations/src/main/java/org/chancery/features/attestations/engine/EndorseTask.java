package org.chancery.features.attestations.engine;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.spi.expression.StaticType;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.features.attestations.OfficeService;
import org.chancery.features.attestations.token.Endorsement;

/** Signs a commitment with the issuer's key. A connector then sends the result. */
record EndorseTask(String commitment, String purpose, String endorsementIn) implements TemplateTask {

    static final Property COMMITMENT = Property.required("commitment", TemplateProperties.VARIABLE);
    static final Property PURPOSE = Property.required("endorsementPurpose", TemplateProperties.CODE);
    private static final Property RESULT = Property.required("endorsementIn", TemplateProperties.VARIABLE);

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "endorse",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(COMMITMENT, PURPOSE, RESULT),
            task -> new EndorseTask(task.get(COMMITMENT), task.get(PURPOSE), task.getTarget(RESULT)));

    static String readCommitment(ServiceTaskContext context, String variable) {
        if (context.read(variable) instanceof String value && value.matches(Endorsement.COMMITMENT)) {
            return value;
        }
        throw new EngineException.NotPermitted("endorsement.commitment", Map.of("name", variable));
    }

    @Override
    public void run(Context handlerContext) {
        ServiceTaskContext context = ServiceTaskContext.of(handlerContext);
        OfficeService.Office office = AttestationContext.mainService(context.shard(), OfficeService.class)
                .office();
        context.setVariable(
                endorsementIn,
                Endorsement.sign(
                        office.issuerKey(), office.url(), purpose, readCommitment(context, commitment), context.now()));
    }

    @Override
    public Set<String> inputs() {
        return Set.of(commitment);
    }

    @Override
    public Map<String, StaticType> outputs() {
        return Map.of(endorsementIn, StaticType.STRING);
    }

    @Override
    public boolean hasLastingEffect() {
        return true;
    }
}

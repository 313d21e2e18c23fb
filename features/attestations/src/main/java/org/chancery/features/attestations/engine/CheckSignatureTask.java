package org.chancery.features.attestations.engine;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.spi.expression.StaticType;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.features.attestations.pki.PasskeySignature;

/**
 * Sets variables from a party's signature on the latest version of a document. Ends with the BPMN error {@code unsigned} if
 * there is none, and with {@code blocked} if its key was blocked by then and no variable gets {@code valid}.
 *
 * @param facts by variable
 */
record CheckSignatureTask(String document, String signer, Map<String, String> facts) implements TemplateTask {

    private static final Map<String, StaticType> FACTS = Map.of(
            "valid",
            StaticType.BOOLEAN,
            "soleControl",
            StaticType.BOOLEAN,
            "enrolled",
            StaticType.BOOLEAN,
            "signedAt",
            StaticType.DATE,
            "keyId",
            StaticType.STRING);

    private static final Property SIGNER = Property.required("signedBy", TemplateProperties.CODE);
    private static final Property FACT_VALUES = Property.optional("signatureFacts", TemplateProperties.MAPPINGS);

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "checkSignature",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(PrepareDocumentTask.DOCUMENT, SIGNER, FACT_VALUES),
            task -> {
                task.require(
                        FACT_VALUES,
                        FACTS.keySet().containsAll(task.getMappings(FACT_VALUES).values()));
                return new CheckSignatureTask(
                        task.get(PrepareDocumentTask.DOCUMENT), task.get(SIGNER), task.getMappings(FACT_VALUES));
            });

    @Override
    public void run(Context handlerContext) {
        ServiceTaskContext context = ServiceTaskContext.of(handlerContext);
        PreparedDocumentRepository documents =
                new PreparedDocumentRepository(context.connection(), context.keys(), context.caseNumber());
        PreparedDocumentRepository.Signed signed = documents.findLatest(document).stream()
                .flatMap(latest -> documents.findSignatures(latest.number()).stream())
                .filter(found -> found.signer().equals(signer))
                .findFirst()
                .orElseThrow(() ->
                        context.error("unsigned", new EngineException.NotPermitted("signature.unsigned", Map.of())));
        PasskeySignature signature = signed.signature().orElseThrow();
        TrustRegisters.KeyStatus key = new TrustRegisters(context.shard()).findKey(signature.keyId());
        if (!key.allows(signed.at()) && !facts.containsValue("valid")) {
            throw context.error("blocked", new EngineException.NotPermitted("signature.blocked", Map.of()));
        }
        Map<String, Object> known = Map.of(
                "valid",
                key.allows(signed.at()),
                "soleControl",
                !signature.canBeSynced(),
                "enrolled",
                key.enrolled(),
                "signedAt",
                signed.at(),
                "keyId",
                signature.keyId());
        facts.forEach((variable, fact) -> context.setVariable(variable, known.get(fact)));
    }

    @Override
    public Map<String, StaticType> outputs() {
        return facts.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, fact -> FACTS.get(fact.getValue())));
    }

    @Override
    public boolean throwsErrors() {
        return true;
    }
}

package org.chancery.engine.documents.template;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.spi.expression.StaticType;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.ledger.Sha256;

/**
 * Stores the SHA-256 of the case's newest document, in lower-case hex. Ends with the BPMN error {@code missing} if there
 * is no such document, or if it cannot be decrypted.
 *
 * <p>The hash is not salted and survives erasure. Whoever can guess the document can confirm the guess with it.
 *
 * @param fileNameIn the variable for the file name, which is encrypted for the same people as the document
 * @param documentIn the variable for the document's id, by which a task can review it
 * @param attachedBy {@code applicant} or an organisation's code; empty for anyone's document
 * @param expectedHash the variable with the only acceptable hash; any other rejects the command that led to this step
 */
record HashDocumentTask(
        String hashIn,
        Optional<String> fileNameIn,
        Optional<String> documentIn,
        Optional<String> attachedBy,
        Optional<String> expectedHash)
        implements TemplateTask {

    private static final Property HASH_IN = Property.required("hashIn", TemplateProperties.VARIABLE);
    private static final Property FILE_NAME_IN = Property.optional("fileNameIn", TemplateProperties.VARIABLE);
    private static final Property DOCUMENT_IN = Property.optional("documentIn", TemplateProperties.VARIABLE);
    private static final Property ATTACHED_BY = Property.optional("attachedBy", TemplateProperties.CODE);
    private static final Property EXPECTED_HASH = Property.optional("expectedHash", TemplateProperties.VARIABLE);

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "hashDocument",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(HASH_IN, FILE_NAME_IN, DOCUMENT_IN, ATTACHED_BY, EXPECTED_HASH),
            task -> {
                String hashIn = task.getTarget(HASH_IN);
                Optional<String> fileNameIn = task.find(FILE_NAME_IN).map(name -> task.getTarget(FILE_NAME_IN));
                task.require(FILE_NAME_IN, !fileNameIn.equals(Optional.of(hashIn)));
                Optional<String> documentIn = task.find(DOCUMENT_IN).map(_ -> task.getTarget(DOCUMENT_IN));
                task.require(
                        DOCUMENT_IN,
                        documentIn.stream().noneMatch(name -> name.equals(hashIn) || documentIn.equals(fileNameIn)));
                return new HashDocumentTask(
                        hashIn, fileNameIn, documentIn, task.find(ATTACHED_BY), task.find(EXPECTED_HASH));
            });

    @Override
    public void run(Context handlerContext) {
        ServiceTaskContext context = ServiceTaskContext.of(handlerContext);
        ServiceTaskContext.Attachment document = context.findNewestDocument(attachedBy)
                .orElseThrow(
                        () -> context.error("missing", new EngineException.NotPermitted("document.missing", Map.of())));
        String hash = Sha256.hex(document.content());
        if (expectedHash.isPresent() && !hash.equalsIgnoreCase(String.valueOf(context.read(expectedHash.get())))) {
            throw new EngineException.InvalidInput(expectedHash.get(), "document.other-hash", Map.of());
        }
        context.setVariable(hashIn, hash);
        documentIn.ifPresent(variable -> context.setVariable(variable, document.id()));
        fileNameIn.ifPresent(variable -> context.setPersonalVariable(
                variable, new PersonalValue(document.name(), document.subjects(), Set.of())));
    }

    @Override
    public Set<String> inputs() {
        return expectedHash.map(Set::of).orElse(Set.of());
    }

    @Override
    public Map<String, StaticType> outputs() {
        return Stream.concat(Stream.of(hashIn), documentIn.stream())
                .collect(Collectors.toMap(name -> name, _ -> StaticType.STRING));
    }

    @Override
    public Set<String> personalOutputs() {
        return fileNameIn.map(Set::of).orElse(Set.of());
    }

    @Override
    public boolean throwsErrors() {
        return true;
    }
}

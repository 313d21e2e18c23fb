package org.chancery.features.attestations.engine;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.engine.spi.shard.ShardReader;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.features.attestations.SignatureService;
import org.chancery.features.attestations.token.TrustedIssuer;
import org.chancery.ledger.Sha256;
import org.chancery.printing.PrintValue;

/**
 * Fixes a text in both languages from the case's values, for parties to sign and the office to seal. A later step with the
 * same name replaces it. With {@code attachedBy}, it ends with the BPMN error {@code missing} if there is no attachment.
 *
 * @param amounts those of the fields that are sums in yuan
 * @param attachedBy whose newest attachment the text names, with its SHA-256
 */
record PrepareDocumentTask(
        String document,
        List<String> fields,
        Set<String> amounts,
        Optional<String> attachedBy,
        Set<String> signers,
        Set<String> readers)
        implements TemplateTask {

    static final Property DOCUMENT = Property.required("documentName", TemplateProperties.CODE);

    private static final Property FIELDS = Property.optional(
            "documentFields", TemplateProperties.VARIABLE + "(\\s*,\\s*" + TemplateProperties.VARIABLE + "){0,49}");
    private static final Property AMOUNTS = Property.optional("documentAmounts", FIELDS.pattern());
    private static final Property ATTACHED_BY = Property.optional("attachedBy", TemplateProperties.CODE);
    private static final Property SIGNERS = Property.optional("signers", AwaitEndorsementTask.NAMES);
    private static final Property READERS = Property.optional("documentReaders", AwaitEndorsementTask.NAMES);

    private static final List<String> LANGUAGES = List.of("zh-CN", "en");
    private static final int MAX_LENGTH = 20_000;
    private static final int SALT_BYTES = 16;

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "prepareDocument",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(DOCUMENT, FIELDS, AMOUNTS, ATTACHED_BY, SIGNERS, READERS),
            task -> new PrepareDocumentTask(
                    task.get(DOCUMENT),
                    task.find(FIELDS)
                            .map(names -> List.of(names.split("\\s*,\\s*")))
                            .orElse(List.of()),
                    TrustedIssuer.split(task.find(AMOUNTS).orElse("")),
                    task.find(ATTACHED_BY),
                    TrustedIssuer.split(task.find(SIGNERS).orElse("")),
                    TrustedIssuer.split(task.find(READERS).orElse(SignatureService.APPLICANT))));

    @Override
    public void run(Context handlerContext) {
        ServiceTaskContext context = ServiceTaskContext.of(handlerContext);
        ShardReader replica = context.shard().replica();
        List<Map<String, String>> texts = LANGUAGES.stream()
                .map(language -> replica.models().texts(context.definitionId(), language))
                .toList();
        List<String> lines = new ArrayList<>(
                List.of(translate(texts, "document." + document + ".title", document), context.caseNumber(), ""));
        texts.stream()
                .flatMap(language -> Stream.ofNullable(language.get("document." + document + ".text")))
                .forEach(text -> lines.add(text + "\n"));

        Map<String, Set<String>> personal = new TreeMap<>();
        for (String field : fields) {
            Object value = context.readProtected(field);
            if (value instanceof PersonalValue secret) {
                personal.put(field, secret.subjects());
                value = secret.value();
            }
            lines.add(translate(texts, "field." + field, field) + ": " + format(texts, field, value));
        }
        if (attachedBy.isPresent()) {
            ServiceTaskContext.Attachment file = context.findNewestDocument(attachedBy)
                    .orElseThrow(() ->
                            context.error("missing", new EngineException.NotPermitted("document.missing", Map.of())));
            personal.put("#document", file.subjects());
            lines.add(oneLine(file.name()) + ": SHA-256 " + Sha256.hex(file.content()));
        }
        lines.add("\n#" + HexFormat.of().formatHex(AesGcm.randomBytes(SALT_BYTES))
                + "\n"); // the record has the text's hash

        String text = String.join("\n", lines);
        if (text.length() > MAX_LENGTH) {
            throw new EngineException.NotPermitted("signature.too-large", Map.of());
        }
        new PreparedDocumentRepository(context.connection(), context.keys(), context.caseNumber())
                .insert(
                        new PreparedDocumentRepository.Details(
                                document, context.definitionId(), new TreeSet<>(signers), readers, personal),
                        text);
        context.transitions()
                .add(context.transitions()
                        .newTransition("document-prepared")
                        .with("step", context.elementId())
                        .with("document", document)
                        .with("hash", Sha256.base64Url(text)));
    }

    private static String translate(List<Map<String, String>> texts, String key, String fallback) {
        return texts.stream()
                .map(language -> language.getOrDefault(key, fallback))
                .distinct()
                .collect(Collectors.joining(" / "));
    }

    private String format(List<Map<String, String>> texts, String field, Object value) {
        String text = value == null ? "–" : CaseValues.toText(value);
        if (amounts.contains(field) && value instanceof Number) { // capitals leave no doubt about a price
            return PrintValue.of(text).amount() + " (" + PrintValue.of(text).capitals() + ")";
        }
        return oneLine(translate(texts, "option." + field + "." + text, text));
    }

    /** A value must not be able to imitate another line, or to reverse the text's direction. */
    private static String oneLine(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+", " ");
    }

    @Override
    public Set<String> personalInputs() {
        return Set.copyOf(fields);
    }

    @Override
    public Set<String> parties() {
        return signers.stream()
                .filter(signer -> !signer.equals(SignatureService.APPLICANT))
                .collect(Collectors.toSet());
    }

    @Override
    public boolean throwsErrors() {
        return attachedBy.isPresent();
    }
}

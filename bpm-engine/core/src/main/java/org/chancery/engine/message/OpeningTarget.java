package org.chancery.engine.message;

import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.value.CaseValueCodec;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.operaton.bpm.engine.repository.ProcessDefinition;

/**
 * A version of a service, as seen by the cases that open it.
 *
 * @param form its start form; for an ex officio process, a public read-only field for each of its message fields
 */
record OpeningTarget(String service, ProcessMetadata process, FormSchema form) {

    static OpeningTarget of(String service, ProcessMetadata process, Function<String, FormSchema> forms) {
        FormSchema variables = new FormSchema(
                service,
                process.messaging().fieldsAt(service).stream()
                        .sorted()
                        .map(FormField::result)
                        .toList());
        return new OpeningTarget(
                service, process, process.startForm().map(forms).orElse(variables));
    }

    static OpeningTarget of(DefaultModelService models, ProcessDefinition version) {
        String id = version.getId();
        return of(
                version.getKey(),
                models.files().process(id),
                key -> models.files().form(id, key));
    }

    boolean accepts(String opener, boolean hasApplicant) {
        return process.openedBy().contains(opener)
                && (process.exOfficio() || hasApplicant && process.startForm().isPresent());
    }

    /** @throws NotPermitted unless the case may open this service */
    void requireAccepts(CaseEntity opener) {
        if (!accepts(opener.service(), !opener.isExOfficio())) {
            throw new NotPermitted("case.open-refused", Map.of("service", service, "opener", opener.service()));
        }
    }

    boolean takes(FormField field) {
        return process.exOfficio() || !field.readOnly();
    }

    /**
     * Returns the values with which the case starts.
     *
     * @param personal the fields whose values are personal
     * @throws InvalidInput if the form rejects a value, or would store a personal one in clear
     */
    Map<String, Object> validate(FormInputValidator input, Map<String, Object> values, Set<String> personal) {
        for (String key : values.keySet()) {
            form.field(key)
                    .filter(field -> takes(field) && (field.personal() || !personal.contains(key)))
                    .orElseThrow(() -> new InvalidInput(key, "field.unknown", Map.of()));
        }
        return process.exOfficio() ? values : input.validateWithoutDocuments(form, toPlain(values));
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> toPlain(Map<String, Object> values) {
        return (Map<String, Object>) CaseValueCodec.toPlain(values);
    }
}

package org.chancery.engine.appeal;

import java.math.BigDecimal;
import java.sql.Connection;
import java.util.HashMap;
import java.util.Map;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.module.EngineComponents;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.privacy.PersonalValue;

/**
 * The answers in a case, for the start form of a version that may be newer.
 *
 * @param values JSON values by field key
 * @param complete false if an answer is left out because it is a consent, was erased, or would lose its protection
 */
record OriginalAnswers(Map<String, Object> values, boolean complete) {

    static OriginalAnswers read(Connection connection, EngineComponents engine, CaseEntity original, FormSchema form) {
        FormSchema before = startForm(engine, original.definitionId());
        Map<String, PersonalFieldRepository.Decrypted> personal =
                new PersonalFieldRepository(connection, engine.keys()).findByCase(original.number());
        Map<String, Object> variables = CaseHistoryService.findVariables(connection, original.rootId());
        Map<String, Object> values = new HashMap<>();
        boolean complete = true;
        for (FormField field : form.fields()) {
            FormField old = before.field(field.key()).orElse(null);
            if (old == null || old.readOnly() || field.readOnly()) {
                continue;
            }
            PersonalFieldRepository.Decrypted secret = personal.get(field.key());
            Object stored =
                    old.personal() ? secret == null ? null : secret.value().orElse(null) : variables.get(field.key());
            boolean erased = secret != null
                    && (secret.erased()
                            || secret.entries().values().stream().anyMatch(PersonalFieldRepository.Decrypted::erased));
            boolean exposed =
                    old.personal() && !(field.personal() && field.subject().equals(old.subject()));
            if (erased || stored instanceof PersonalValue.Encrypted) {
                complete = false;
            } else if (stored != null) {
                Object value = toFormValue(old, stored);
                if (exposed || old.kind() != field.kind() || field.consent() && Boolean.TRUE.equals(value)) {
                    complete = false;
                } else {
                    values.put(field.key(), value);
                }
            }
        }
        return new OriginalAnswers(values, complete);
    }

    private static Object toFormValue(FormField field, Object stored) {
        return field.kind() == FormField.Kind.NUMBER && stored instanceof String text
                ? new BigDecimal(text)
                : FormInputValidator.toFormValue(field, stored);
    }

    /** @throws EngineException.NotPermitted if the version has none */
    static FormSchema startForm(EngineComponents engine, String definitionId) {
        return engine.models()
                .process(definitionId)
                .startForm()
                .map(form -> engine.models().files().form(definitionId, form))
                .orElseThrow(() -> new EngineException.NotPermitted("appeal.no-decision", Map.of()));
    }
}

package org.chancery.engine.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormSchema;

/**
 * Requires a field to have the same data subject, or none, in every form that edits it. Otherwise a value could be
 * stored under another subject key or in plaintext, and erasure would miss it.
 */
final class DataSubjectConsistencyCheck {

    private record Subject(String file, String name) {}

    private final Map<String, Subject> subjects = new HashMap<>();
    /** The first form that stores each field in plaintext, by field key. */
    private final Map<String, String> plaintext = new HashMap<>();

    /** Checks a form against those that were checked before. */
    List<Finding> check(String file, FormSchema form) {
        List<Finding> findings = new ArrayList<>();
        for (FormField field : form.fields()) {
            if (field.takesPersonal()) {
                Subject first = subjects.computeIfAbsent(field.key(), key -> new Subject(file, field.subject()));
                if (!first.name().equals(field.subject())) {
                    findings.add(new Finding(
                            file,
                            field.key(),
                            "form.subject",
                            Map.of(
                                    "field", field.key(),
                                    "subject", field.subject(),
                                    "other", first.name(),
                                    "file", first.file())));
                }
                Optional.ofNullable(plaintext.get(field.key()))
                        .ifPresent(other -> findings.add(privacyConflict(file, field, other, file)));
            } else if (!field.readOnly()) {
                plaintext.putIfAbsent(field.key(), file);
                Optional.ofNullable(subjects.get(field.key()))
                        .ifPresent(other -> findings.add(privacyConflict(file, field, file, other.file())));
            }
        }
        return findings;
    }

    private static Finding privacyConflict(String found, FormField field, String plaintext, String personal) {
        return new Finding(
                found,
                field.key(),
                "form.privacy",
                Map.of("field", field.key(), "public", plaintext, "personal", personal));
    }
}

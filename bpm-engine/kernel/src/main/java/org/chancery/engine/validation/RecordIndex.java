package org.chancery.engine.validation;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.model.FormIncludes;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelXmlParser;
import org.chancery.engine.gate.OpenedRecord;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.spi.record.RecordDigests;
import org.w3c.dom.Element;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** What the rules must remember of earlier records: the salts of cases, and deployed files. */
final class RecordIndex {

    private static final String SALT = "salt ";
    private static final String FILE = "file ";
    private static final String FIELD = "field ";
    private static final String SUBJECTS = "subjects";

    private final ValidatorStateFile state;

    RecordIndex(ValidatorStateFile state) {
        this.state = state;
    }

    void add(OpenedRecord record) {
        newSalts(record).forEach((number, salt) -> state.put(SALT + number, salt));
        Map<String, String> forms = new HashMap<>();
        List<String> models = new ArrayList<>();
        for (RowImage row : record.images("ACT_GE_BYTEARRAY").toList()) {
            if (row.value("DEPLOYMENT_ID_") != null && row.value("BYTES_") instanceof byte[] file) {
                state.put(FILE + RecordDigests.hash(file), file);
                if (row.value("NAME_") instanceof String name && name.endsWith(".form")) {
                    forms.put(name, new String(file, StandardCharsets.UTF_8));
                } else if (row.value("NAME_") instanceof String name && name.contains(".bpmn")) {
                    models.add(RecordDigests.hash(file));
                }
            }
        }
        forms.values().forEach(form -> addFields(form, models, FormIncludes.of(ModelFiles.of(forms))));
    }

    private void addFields(String text, List<String> models, FormIncludes includes) {
        try {
            JsonNode form = JsonCodec.parse(includes.resolve(text));
            String id = form.path("id").asString("");
            Set<String> subjects = new TreeSet<>(listSubjects(state));
            components(form)
                    .forEach(field ->
                            subjects.add(field.at("/properties/subject").asString("")));
            state.put(SUBJECTS, String.join("\n", subjects).getBytes(StandardCharsets.UTF_8));
            components(form)
                    .filter(field -> !field.path("readonly").asBoolean(false)
                            && !field.path("disabled").asBoolean(false))
                    .map(field -> field.path("key").asString(field.path("path").asString("")))
                    .forEach(field -> models.forEach(model -> state.add(FIELD + model + " " + id + " " + field)));
        } catch (JacksonException | EngineException unusable) {
            // No task can have this form.
        }
    }

    /** Returns the names of all data subjects in released forms. */
    static List<String> listSubjects(ValidatorStateFile state) {
        return state.get(SUBJECTS).stream()
                .flatMap(names -> new String(names, StandardCharsets.UTF_8).lines())
                .toList();
    }

    private static Stream<JsonNode> components(JsonNode parent) {
        return parent.path("components")
                .valueStream()
                .flatMap(child -> Stream.concat(Stream.of(child), components(child)));
    }

    /** Returns whether a form that was released with this model lets its user change the field. */
    boolean isEditable(String modelHash, String formId, String field) {
        return state.contains(FIELD + modelHash + " " + formId + " " + field);
    }

    Optional<byte[]> findFile(String hash) {
        return state.get(FILE + hash);
    }

    boolean reviewsAppeals(String modelHash) {
        return findFile(modelHash)
                .flatMap(file -> ModelXmlParser.tryParse(new String(file, StandardCharsets.UTF_8)))
                .map(model -> model.getElementsByTagNameNS("*", "property"))
                .filter(properties -> IntStream.range(0, properties.getLength())
                        .mapToObj(position -> (Element) properties.item(position))
                        .anyMatch(property -> property.getAttribute("name").equals("reviewsAppeals")
                                && property.getAttribute("value").equals("true")))
                .isPresent();
    }

    boolean hasSalt(String caseNumber) {
        return state.contains(SALT + caseNumber);
    }

    /** Returns the salt of a case, which the record may be the first to store. */
    Optional<byte[]> findSalt(OpenedRecord record, String caseNumber) {
        return state.get(SALT + caseNumber)
                .or(() -> Optional.ofNullable(newSalts(record).get(caseNumber)));
    }

    /** Returns the salt from which the record's pseudonyms derive: that of its first case, or else its own seed. */
    byte[] firstSalt(OpenedRecord record) {
        return record.part().cases().stream()
                .findFirst()
                .flatMap(number -> findSalt(record, number))
                .orElse(record.part().seed());
    }

    private static Map<String, byte[]> newSalts(OpenedRecord record) {
        Map<String, byte[]> salts = new HashMap<>();
        record.images("CH_CASE_SALT").forEach(row -> {
            if (row.value("NUMBER_") instanceof String number && row.value("SALT_") instanceof byte[] salt) {
                salts.put(number, salt);
            }
        });
        return salts;
    }
}

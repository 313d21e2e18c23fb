package org.chancery.features.registers.engine;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.value.CanonicalJson;
import org.chancery.engine.api.value.CaseValueCodec;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.privacy.JointSubjectKey;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.features.registers.RegisterDeclaration.DocumentType;
import org.chancery.features.registers.RegisterService.Change;
import org.chancery.ledger.Sha256;
import tools.jackson.databind.JsonNode;

/**
 * A stored version of an entry. {@code docs/reference/extracts.md} specifies its document, key hash and map value.
 *
 * @param key in a personal register, its {@linkplain EntryKeys#reference reference}
 * @param values the fields that are not personal and not empty, including the key
 * @param salt hides the document of a closed register behind its hash; empty in an open one
 * @param source the case number or the id of the load
 */
record EntryVersion(
        String register,
        String key,
        int version,
        Change change,
        LocalDate validFrom,
        Map<String, Object> values,
        Map<String, PersonalValue.Encrypted> personal,
        String salt,
        Instant recordedAt,
        String source,
        String documentText) {

    /** @param documentText empty to derive it from the other values */
    EntryVersion {
        if (documentText.isEmpty()) {
            Map<String, String> commitments = new TreeMap<>();
            personal.forEach((field, value) -> commitments.put(field, value.commitment()));
            Map<String, Object> document = Map.of(
                    "register", register,
                    "key", key,
                    "version", version,
                    "change", change.name(),
                    "validFrom", validFrom.toString(),
                    "values", CaseValueCodec.encode(values),
                    "personal", commitments,
                    "salt", salt);
            documentText = new String(CanonicalJson.write(document), StandardCharsets.UTF_8);
        }
    }

    static String keyHash(String register, String key) {
        return Sha256.base64Url(register + "\0" + key);
    }

    boolean closed() {
        return change == Change.CLOSE;
    }

    /** Returns the ids of the keys that encrypt these fields. Decrypts nothing. */
    Set<String> findSubjects(List<String> fields) {
        return fields.stream()
                .flatMap(field -> Stream.ofNullable(personal.get(field)))
                .flatMap(value -> JointSubjectKey.readSubjects(value.ciphertext()).stream())
                .collect(Collectors.toSet());
    }

    /** Returns whether the field was filled in. */
    boolean has(String field) {
        return values.containsKey(field) || personal.containsKey(field);
    }

    boolean suspends(DocumentType document) {
        return Boolean.TRUE.equals(values.get(document.suspendedIf()));
    }

    boolean hasExpired(DocumentType document, LocalDate day) {
        return values.get(document.validUntil()) instanceof LocalDate last && day.isAfter(last);
    }

    /** Returns a field's value; empty if it has none, or if its subject was erased. Only within an engine command. */
    Optional<Object> read(String field) {
        try {
            return Optional.ofNullable(personal.get(field))
                    .map(EngineTransaction::decrypt)
                    .map(PersonalValue::value)
                    .or(() -> Optional.ofNullable(values.get(field)));
        } catch (EngineException.NotPermitted erased) {
            return Optional.empty();
        }
    }

    /** Returns whether both have the same public values and ciphertexts. */
    boolean hasValuesOf(EntryVersion other) {
        return values.equals(other.values) && ciphertexts().equals(other.ciphertexts());
    }

    String mapValue() {
        return version + (closed() ? " closed " : " active ") + Sha256.base64Url(documentText);
    }

    /** Returns what a record publishes about it. */
    Map<String, Object> toPublic() {
        String keyHash = keyHash(register, key);
        return salt.isEmpty()
                ? Map.of("keyHash", keyHash, "value", mapValue(), "entry", JsonCodec.read(documentText, Map.class))
                : Map.of("keyHash", keyHash, "value", mapValue());
    }

    String ciphertexts() {
        Map<String, String> encoded = new TreeMap<>();
        personal.forEach(
                (field, value) -> encoded.put(field, Base64.getEncoder().encodeToString(value.ciphertext())));
        return JsonCodec.write(encoded);
    }

    /** Reverses {@link #documentText} and {@link #ciphertexts}. */
    @SuppressWarnings("unchecked")
    static EntryVersion parse(String documentText, String ciphertexts, Instant recordedAt, String source) {
        JsonNode document = JsonCodec.parse(documentText);
        Map<String, PersonalValue.Encrypted> personal = new TreeMap<>();
        JsonCodec.parse(ciphertexts)
                .forEachEntry((field, ciphertext) -> personal.put(
                        field,
                        new PersonalValue.Encrypted(
                                Base64.getDecoder().decode(ciphertext.asString("")),
                                document.path("personal").path(field).asString(""))));
        return new EntryVersion(
                document.path("register").asString(""),
                document.path("key").asString(""),
                document.path("version").asInt(0),
                Change.valueOf(document.path("change").asString("")),
                LocalDate.parse(document.path("validFrom").asString("")),
                (Map<String, Object>) CaseValueCodec.decode(document.path("values")),
                personal,
                document.path("salt").asString(""),
                recordedAt,
                source,
                documentText);
    }
}

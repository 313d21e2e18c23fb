package org.chancery.features.exchange.engine;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.value.CanonicalJson;
import org.chancery.engine.spi.privacy.CaseKeyProvider;
import org.chancery.engine.spi.privacy.JointSubjectKey;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.SubjectKeyStore;
import tools.jackson.databind.JsonNode;

/**
 * The messages of an outbound call, and the salt of their commitments.
 *
 * @param response a JSON null until one is accepted
 */
record ExchangeContent(String salt, JsonNode request, JsonNode response) {

    private static final int EXACT_DIGITS = 15;

    /** Returns the HMAC-SHA-256 of a message's canonical JSON (RFC 8785), keyed with the salt's text, in base64url. */
    static String commit(String salt, Object message) {
        Object parsed = withExactNumbers(JsonCodec.parse(JsonCodec.write(message))); // as the other side will read it
        byte[] mac = Sha256.hmac(
                salt.getBytes(StandardCharsets.UTF_8), new String(CanonicalJson.write(parsed), StandardCharsets.UTF_8));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(mac);
    }

    /** RFC 8785 rounds numbers to doubles, so a longer one is written as text in an object with the member {@code $number}. */
    private static Object withExactNumbers(JsonNode json) {
        if (json.isNumber()) {
            BigDecimal number = json.decimalValue().stripTrailingZeros();
            boolean exact = number.precision() <= EXACT_DIGITS && Math.abs(number.scale()) <= EXACT_DIGITS;
            return exact ? number : Map.of("$number", number.toString());
        }
        if (json.isObject()) {
            Map<String, Object> members = new HashMap<>();
            json.forEachEntry((name, value) -> members.put(name, withExactNumbers(value)));
            return members;
        }
        return json.isArray()
                ? json.valueStream().map(ExchangeContent::withExactNumbers).toList()
                : JsonCodec.JSON.convertValue(json, Object.class);
    }

    /** Returns JSON if there are no subjects, and otherwise a padded ciphertext in base64. */
    String encrypt(SubjectKeyStore keys, String id, Set<String> subjects) {
        String json = JsonCodec.write(this);
        if (subjects.isEmpty()) {
            return json;
        }
        String padding =
                " ".repeat(Math.floorMod(-json.getBytes(StandardCharsets.UTF_8).length, PersonalValue.PADDED_BYTES));
        JointSubjectKey key = new JointSubjectKey(new CaseKeyProvider(keys).requireExisting(subjects));
        return Base64.getEncoder()
                .encodeToString(key.encrypt("exchange " + id, (json + padding).getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns empty if a subject has been erased. */
    static Optional<ExchangeContent> decrypt(SubjectKeyStore keys, String id, String stored) {
        Optional<String> json = stored.startsWith("{")
                ? Optional.of(stored)
                : JointSubjectKey.decrypt(
                                keys, "exchange " + id, Base64.getDecoder().decode(stored))
                        .map(plain -> new String(plain, StandardCharsets.UTF_8));
        return json.map(text -> JsonCodec.read(text, ExchangeContent.class));
    }

    static Set<String> subjectsOf(String stored) {
        return stored.startsWith("{")
                ? Set.of()
                : JointSubjectKey.readSubjects(Base64.getDecoder().decode(stored));
    }

    @Override
    public String toString() {
        return "(personal)";
    }
}

package org.chancery.engine.cases;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.ledger.Sha256;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Identifies a retried submission and verifies that its content is the same. The caller's key is stored only as a hash,
 * so it cannot be replayed from the database or ledger. The content is stored as an HMAC-SHA-256 under that key and the
 * keys of all its data subjects. Even if the caller's key is guessable, values cannot be brute-forced once one subject
 * is erased.
 */
public final class IdempotencyKey {

    private static final int MAX_KEY_LENGTH = 255;
    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults()
            .configure(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS, true)
            .build();

    private final byte[] secret;
    private final byte[] submission;

    private IdempotencyKey(byte[] secret, byte[] submission) {
        this.secret = secret;
        this.submission = submission;
    }

    static IdempotencyKey of(
            Actor actor, Actor applicant, String service, Map<String, Object> entered, String clientKey) {
        if (clientKey.isBlank() || clientKey.length() > MAX_KEY_LENGTH) {
            throw new InvalidInput("", "case.idempotency-key", Map.of("max", MAX_KEY_LENGTH));
        }
        try {
            byte[] submission = JSON.writeValueAsBytes(List.of(applicant.personId(), service, entered));
            return new IdempotencyKey(secret(actor, clientKey), submission);
        } catch (JacksonException e) {
            throw new InvalidInput("", "field.text", Map.of());
        }
    }

    /** Returns the key of a case that another case opens. It has no line feed, so it cannot equal an applicant's key. */
    static IdempotencyKey ofOpening(String request) {
        return new IdempotencyKey(request.getBytes(StandardCharsets.UTF_8), new byte[0]);
    }

    /** Returns the hexadecimal SHA-256 of the actor and the caller's key. */
    String hash() {
        return hex(Sha256.of(secret));
    }

    /** Returns the {@link #hash()} for any submission by this actor with the given key. */
    public static String hash(Actor actor, String clientKey) {
        return hex(Sha256.of(secret(actor, clientKey)));
    }

    private static byte[] secret(Actor actor, String clientKey) {
        return (actor.personId() + "\n" + clientKey).getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Returns the hexadecimal HMAC-SHA-256 of the applicant, service and form.
     *
     * @param subjectKeys the keys of the form's data subjects, by person id
     */
    String contentHash(SortedMap<String, byte[]> subjectKeys) {
        byte[] chained = secret;
        for (byte[] key : subjectKeys.values()) {
            chained = Sha256.hmac(chained, key);
        }
        return hex(Sha256.hmac(chained, submission));
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }
}

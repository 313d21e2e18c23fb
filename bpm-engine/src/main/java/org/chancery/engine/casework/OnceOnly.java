package org.chancery.engine.casework;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.hash.Sha256;

/**
 * By what a repeated filing is known, and that it is the same one. The caller's key is kept as a hash, so that neither
 * the database nor the ledger holds one that could be replayed. What was filed is kept as HMAC-SHA-256 under that very
 * key and the keys of all persons of whom it tells: a caller may choose a key that can be guessed, and once one of these
 * persons is erased, nobody can try values any more.
 */
public final class OnceOnly {

    private static final int MAX_KEY = 255;
    private static final ObjectMapper JSON =
            new ObjectMapper().configure(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS, true);

    private final byte[] secret;
    private final byte[] filing;

    private OnceOnly(byte[] secret, byte[] filing) {
        this.secret = secret;
        this.filing = filing;
    }

    static OnceOnly of(Actor actor, String service, Map<String, Object> entered, String given) {
        if (given.isBlank() || given.length() > MAX_KEY) {
            throw new InvalidInput(
                    List.of(new InvalidInput.Problem("", "case.idempotency-key", Map.of("max", MAX_KEY))));
        }
        try {
            return new OnceOnly(secret(actor, given), JSON.writeValueAsBytes(List.of(service, entered)));
        } catch (JsonProcessingException e) {
            throw new InvalidInput(List.of(new InvalidInput.Problem("", "field.text", Map.of())));
        }
    }

    /** SHA-256 of the applicant and the caller's key, hexadecimal. */
    String key() {
        return hex(Sha256.of(secret));
    }

    /** The {@link #key()} of whatever this applicant files under the given one. */
    public static String key(Actor actor, String given) {
        return hex(Sha256.of(secret(actor, given)));
    }

    private static byte[] secret(Actor actor, String given) {
        return (actor.personId() + "\n" + given).getBytes(StandardCharsets.UTF_8);
    }

    /**
     * HMAC-SHA-256 of service and form, hexadecimal.
     *
     * @param persons the key of each person of whom the form tells, by id
     */
    String content(SortedMap<String, byte[]> persons) {
        byte[] chained = secret;
        for (byte[] key : persons.values()) {
            chained = Sha256.hmac(chained, key);
        }
        return hex(Sha256.hmac(chained, filing));
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }
}

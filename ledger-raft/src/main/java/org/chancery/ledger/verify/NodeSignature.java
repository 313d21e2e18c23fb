package org.chancery.ledger.verify;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The signature of the node that created a record, over the record's canonical text without this field:
 *
 * <pre>
 * "signature":{"algorithm":"sm2","key":"engine-1+…","value":"MEUC…"}
 * </pre>
 *
 * <p>The key is named after the record's {@code node}. A separate entry with a {@code node-key} transition binds the
 * key to that node.
 *
 * @param node name of the node
 * @param key the signing key
 */
public record NodeSignature(String node, VerifierKey key) {

    private static final String FIELD = "signature";

    /** The field in RFC 8785 form. It always ends in a comma, since {@code term} follows in every record. */
    private static final Pattern FIELD_PATTERN = Pattern.compile(
            "\"signature\":\\{\"algorithm\":\"([a-z0-9-]+)\",\"key\":\"([^\"\\\\]+)\",\"value\":\"([A-Za-z0-9+/=]+)\"},");

    /** Returns the record's signature if it is present and valid. */
    public static Optional<NodeSignature> findValid(String record) {
        return StrictJson.parseObject(record)
                .filter(fields -> fields.containsKey(FIELD))
                .flatMap(fields -> verify(record, fields));
    }

    /** Returns whether the record has an invalid signature. */
    static boolean isForged(String record) {
        return StrictJson.parseObject(record)
                        .filter(fields -> fields.containsKey(FIELD))
                        .isPresent()
                && findValid(record).isEmpty();
    }

    private static Optional<NodeSignature> verify(String record, Map<String, Object> fields) {
        Matcher match = FIELD_PATTERN.matcher(record);
        if (!match.find() || !isTopLevel(match, fields)) {
            return Optional.empty();
        }
        String signed = record.substring(0, match.start()) + record.substring(match.end());
        try {
            VerifierKey key = VerifierKey.parse(match.group(2));
            boolean matches = key.name().equals(fields.get("node"))
                    && key.algorithm().label().equals(match.group(1));
            return CanonicalParser.base64(match.group(3))
                    .filter(value -> matches
                            && !FIELD_PATTERN
                                    .matcher(signed)
                                    .find() // otherwise two verifiers could strip different occurrences
                            && key.algorithm().isCanonical(value)
                            && key.algorithm().verify(key.publicKey(), signed.getBytes(StandardCharsets.UTF_8), value))
                    .map(value -> new NodeSignature(key.name(), key));
        } catch (MalformedTextException e) {
            return Optional.empty();
        }
    }

    private static boolean isTopLevel(Matcher match, Map<String, Object> fields) {
        return Map.of("algorithm", match.group(1), "key", match.group(2), "value", match.group(3))
                .equals(fields.get(FIELD));
    }
}

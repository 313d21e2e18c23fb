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

    private static final String MEMBER = "signature";

    /** The field in RFC 8785 form. It always ends in a comma, since {@code term} follows in every record. */
    private static final Pattern WRITTEN = Pattern.compile(
            "\"signature\":\\{\"algorithm\":\"([a-z0-9-]+)\",\"key\":\"([^\"\\\\]+)\",\"value\":\"([A-Za-z0-9+/=]+)\"},");

    /** Returns the record's signature if it is present and valid. */
    static Optional<NodeSignature> in(String record) {
        return JsonText.object(record)
                .filter(members -> members.containsKey(MEMBER))
                .flatMap(members -> held(record, members));
    }

    /** Returns whether the record has an invalid signature. */
    static boolean isForged(String record) {
        return JsonText.object(record)
                        .filter(members -> members.containsKey(MEMBER))
                        .isPresent()
                && in(record).isEmpty();
    }

    private static Optional<NodeSignature> held(String record, Map<String, Object> members) {
        Matcher written = WRITTEN.matcher(record);
        if (!written.find() || !isTopmost(written, members)) {
            return Optional.empty();
        }
        String signed = record.substring(0, written.start()) + record.substring(written.end());
        try {
            VerifierKey key = VerifierKey.parse(written.group(2));
            boolean fits = key.name().equals(members.get("node"))
                    && key.algorithm().label().equals(written.group(1));
            return Canonical.base64(written.group(3))
                    .filter(value -> fits
                            && !WRITTEN.matcher(signed).find() // otherwise two verifiers could strip different occurrences
                            && key.algorithm().isOnlyForm(value)
                            && key.algorithm()
                                    .verifies(key.publicKey(), signed.getBytes(StandardCharsets.UTF_8), value))
                    .map(value -> new NodeSignature(key.name(), key));
        } catch (MalformedTextException e) {
            return Optional.empty();
        }
    }

    private static boolean isTopmost(Matcher written, Map<String, Object> members) {
        return Map.of("algorithm", written.group(1), "key", written.group(2), "value", written.group(3))
                .equals(members.get(MEMBER));
    }
}

package org.chancery.audit.conformance;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import org.chancery.ledger.Sha256;

/**
 * Distinguishes findings with the same code and element in one entry. The fingerprint is the SHA-256 (43 base64url
 * characters) of the step number, then each detail's name and value, sorted by name. Each item is encoded as its UTF-8
 * byte length, a colon, the bytes and a comma.
 *
 * <p>Records refer to deviations by fingerprint permanently. Codes and detail names and values are therefore a
 * persistent format: changing one breaks those references.
 */
public final class FindingFingerprint {

    private FindingFingerprint() {}

    /**
     * @param step zero-based index of the transition in the entry; -1 for the entry as a whole
     * @param details named values of the finding
     */
    public static String of(long step, Map<String, String> details) {
        MessageDigest hash = Sha256.newDigest();
        updateWithNetstring(hash, String.valueOf(step));
        new TreeMap<>(details).forEach((name, value) -> {
            updateWithNetstring(hash, name);
            updateWithNetstring(hash, value);
        });
        return Base64.getUrlEncoder().withoutPadding().encodeToString(hash.digest());
    }

    private static void updateWithNetstring(MessageDigest hash, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        hash.update((bytes.length + ":").getBytes(StandardCharsets.US_ASCII));
        hash.update(bytes);
        hash.update((byte) ',');
    }
}

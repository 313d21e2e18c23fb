package org.chancery.ledger.verify;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A parsed record of kind {@code log-key}: its key events and, in {@code authority}, each authorising officer's key and
 * signature over {@link KeyEvent#signingText}.
 *
 * @param origin the log's name
 * @param authority the claimed officer signatures
 * @param wellFormed whether {@code authority} is well formed or absent
 */
record KeyChangeRecord(String origin, List<KeyEvent> events, List<OfficerSignature> authority, boolean wellFormed) {

    private static final int COMPROMISE_SIGNERS = 2;

    /** A signature in an officer's name. */
    record OfficerSignature(VerifierKey key, byte[] signature) {

        boolean verify(byte[] signedText) {
            return key.algorithm().isCanonical(signature)
                    && key.algorithm().verify(key.publicKey(), signedText, signature);
        }
    }

    static KeyChangeRecord of(String record, String origin) {
        List<KeyEvent> events = KeyEvent.findAll(record, origin);
        Object value = StrictJson.parseObject(record).orElse(Map.of()).getOrDefault("authority", List.of());
        List<OfficerSignature> signatures = new ArrayList<>();
        boolean wellFormed = value instanceof List<?>;
        for (Object each : value instanceof List<?> list ? list : List.of()) {
            Optional<OfficerSignature> signed = parseSignature(each);
            signed.ifPresent(signatures::add);
            wellFormed = wellFormed && signed.isPresent();
        }
        return new KeyChangeRecord(origin, events, List.copyOf(signatures), wellFormed);
    }

    private static Optional<OfficerSignature> parseSignature(Object value) {
        if (!(value instanceof Map<?, ?> signed)
                || !(signed.get("key") instanceof String key)
                || !(signed.get("signature") instanceof String signature)) {
            return Optional.empty();
        }
        return VerifierKey.tryParse(key)
                .flatMap(named -> CanonicalParser.base64(signature).map(bytes -> new OfficerSignature(named, bytes)));
    }

    /**
     * Checks that enough distinct officers signed: one, or two for a compromise. An invalid signature from a trusted
     * officer invalidates the record; other signers are ignored. Without a list of officers, returns the claimed
     * signers if their signatures match the embedded keys.
     *
     * @param index the record's index in its log
     */
    KeyAuthority checkAuthority(Optional<KeyOfficers> officers, long index) {
        if (officers.isEmpty() && wellFormed && authority.isEmpty()) {
            return new KeyAuthority.Claimed(List.of());
        }
        byte[] signedText = KeyEvent.signingText(origin, events).getBytes(StandardCharsets.UTF_8);
        List<OfficerSignature> relevant = authority.stream()
                .filter(signed -> officers.map(known -> known.canAuthorize(signed.key(), index))
                        .orElse(true))
                .toList();
        SortedSet<String> names = new TreeSet<>();
        relevant.stream()
                .filter(signed -> signed.verify(signedText))
                .forEach(signed -> names.add(signed.key().name()));
        int needed = events.stream().anyMatch(KeyEvent.Compromised.class::isInstance) ? COMPROMISE_SIGNERS : 1;
        List<String> signers = List.copyOf(names);
        if (!wellFormed || names.size() < needed || !relevant.stream().allMatch(signed -> signed.verify(signedText))) {
            return new KeyAuthority.Unauthorized(needed, signers);
        }
        return officers.isPresent() ? new KeyAuthority.Authorized(signers) : new KeyAuthority.Claimed(signers);
    }
}

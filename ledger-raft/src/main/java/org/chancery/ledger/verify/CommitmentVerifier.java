package org.chancery.ledger.verify;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.chancery.ledger.CommittedValue;
import org.chancery.ledger.CommittedValue.Disclosure;
import org.chancery.ledger.CommittedValue.PersonalField;

/**
 * Verifies that a receipt lists exactly the values its record commits to, each disclosed or withheld, ordered by
 * transition and name. Use only on a proven record.
 */
public final class CommitmentVerifier {

    private final List<Commitment> commitments;

    private record Commitment(int transition, String name, Object hash) {}

    private CommitmentVerifier(List<Commitment> commitments) {
        this.commitments = commitments;
    }

    /** @param record canonical JSON */
    public static CommitmentVerifier of(String record) {
        List<Commitment> commitments = new ArrayList<>();
        Object transitions = StrictJson.parseObject(record)
                .<Object>map(fields -> fields.get("transitions"))
                .orElse(List.of());
        if (transitions instanceof List<?> list) {
            for (int number = 0; number < list.size(); number++) {
                int at = number;
                if (list.get(number) instanceof Map<?, ?> transition
                        && transition.get("set") instanceof Map<?, ?> set) {
                    new TreeMap<>(set)
                            .forEach((name, hash) -> commitments.add(new Commitment(at, (String) name, hash)));
                }
            }
        }
        return new CommitmentVerifier(commitments);
    }

    /** Returns the number of committed values. */
    public int count() {
        return commitments.size();
    }

    /** @return the first mismatch, if any */
    Optional<ReceiptVerdict.Altered> findMismatch(List<CommittedValue> values) {
        for (int i = 0; i < commitments.size(); i++) {
            Commitment commitment = commitments.get(i);
            if (i >= values.size()
                    || values.get(i).transition() != commitment.transition()
                    || !values.get(i).name().equals(commitment.name())) {
                return Optional.of(new ReceiptVerdict.Altered(ReceiptVerdict.Part.FIELD_MISSING, commitment.name()));
            }
            if (!matches(values.get(i), commitment)) {
                return Optional.of(new ReceiptVerdict.Altered(ReceiptVerdict.Part.FIELD, commitment.name()));
            }
        }
        return commitments.size() >= values.size()
                ? Optional.empty()
                : Optional.of(new ReceiptVerdict.Altered(
                        ReceiptVerdict.Part.FIELD_ADDED,
                        values.get(commitments.size()).name()));
    }

    private static boolean matches(CommittedValue value, Commitment commitment) {
        return value.opened()
                .map(disclosure -> hash(value.name(), disclosure).equals(commitment.hash())
                        && disclosure
                                .personal()
                                .map(personal ->
                                        commitment(personal, value.name()).equals(disclosure.value()))
                                .orElse(true))
                .orElse(true);
    }

    private static String hash(String name, Disclosure disclosure) {
        MessageDigest digest = MerkleHasher.sha256();
        digest.update(disclosure.salt().bytes());
        digest.update((name + "\0").getBytes(StandardCharsets.UTF_8));
        return base64Url(digest.digest(disclosure.value().getBytes(StandardCharsets.UTF_8)));
    }

    private static String commitment(PersonalField personal, String field) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(personal.salt().bytes(), "HmacSHA256"));
            String text = personal.caseNumber() + "\0" + field + "\0" + personal.text();
            return base64Url(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has HMAC-SHA-256", e);
        }
    }

    private static String base64Url(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}

package org.chancery.ledger.raft.membership;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.NoSuchAlgorithmException;
import java.security.Signature;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.ledger.ClusterMembership.Rejection;
import org.chancery.ledger.MembershipChange;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.SignedApproval;
import org.chancery.ledger.raft.membership.ClusterFile.NodeEntry;

/**
 * A membership change with the approvals of the two members on which it was proposed and confirmed. Each signature
 * covers the log, the whole change and the person. The confirmation also covers the proposal's signature, which binds
 * it to that proposal.
 */
public record SignedMembershipChange(
        String origin, MembershipChange change, SignedApproval proposed, SignedApproval confirmed) {

    private static final String HEADER = "chancery node order v1";
    private static final int PSEUDONYM_BYTES = 16;

    /** Returns the person's pseudonym, which does not name them and differs for each change. */
    static String pseudonym(MembershipChange change, String personId) {
        byte[] name = Sha256.hmac(Sha256.of(change.list() + "\n" + change.text()), "person\0" + personId);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Arrays.copyOf(name, PSEUDONYM_BYTES));
    }

    /** Signs the first approval with the member's key. */
    public static SignedApproval propose(
            String origin, MembershipChange change, String person, String member, MemberKey key) {
        String by = pseudonym(change, person);
        return new SignedApproval(by, member, key.sign(proposal(origin, change, by)));
    }

    /** Signs the second approval, which also covers the first. */
    public static SignedApproval confirm(
            String origin,
            MembershipChange change,
            SignedApproval proposed,
            String person,
            String member,
            MemberKey key) {
        String by = pseudonym(change, person);
        return new SignedApproval(by, member, key.sign(confirmation(origin, change, by, proposed)));
    }

    private static byte[] proposal(String origin, MembershipChange change, String by) {
        return signedText("proposed", origin, change, by, "");
    }

    private static byte[] confirmation(String origin, MembershipChange change, String by, SignedApproval proposed) {
        return signedText("confirmed", origin, change, by, proposed.signature());
    }

    private static byte[] signedText(
            String action, String origin, MembershipChange change, String by, String proposalSignature) {
        return String.join(
                        "\n",
                        HEADER,
                        action,
                        origin,
                        String.valueOf(change.list()),
                        by,
                        proposalSignature,
                        change.text(),
                        "")
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Validates the two approvals. */
    public Optional<Rejection> validate(ClusterFile list) {
        if (proposed.by().equals(confirmed.by())) {
            return Optional.of(new Rejection("same-person", Map.of()));
        }
        if (proposed.member().equals(confirmed.member())) {
            return Optional.of(new Rejection("same-member", Map.of("node", proposed.member())));
        }
        boolean signed = isSigned(list, proposed, proposal(origin, change, proposed.by()))
                && isSigned(list, confirmed, confirmation(origin, change, confirmed.by(), proposed));
        return signed ? Optional.empty() : Optional.of(new Rejection("not-signed", Map.of()));
    }

    private static boolean isSigned(ClusterFile list, SignedApproval approval, byte[] text) {
        Optional<NodeEntry> member = list.findNode(approval.member());
        if (member.isEmpty()) {
            return false;
        }
        try {
            Signature verifier = Signature.getInstance("SHA256withECDSA");
            verifier.initVerify(member.get().certificate());
            verifier.update(text);
            return verifier.verify(Base64.getDecoder().decode(approval.signature()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has ECDSA", e);
        } catch (GeneralSecurityException | IllegalArgumentException noSignature) {
            return false;
        }
    }

    /** Returns the transition fields; the inverse of {@link #parse}. */
    public Map<String, Object> toFields() {
        return Map.of(
                "list", String.valueOf(change.list()),
                "changes", change.changes(),
                "proposed", proposed.toFields(),
                "confirmed", confirmed.toFields());
    }

    /** @return empty if a field is missing or malformed */
    public static Optional<SignedMembershipChange> parse(String origin, Map<String, Object> transition) {
        Optional<SignedApproval> proposed = parseApproval(transition.get("proposed"));
        Optional<SignedApproval> confirmed = parseApproval(transition.get("confirmed"));
        String list = String.valueOf(transition.get("list"));
        if (proposed.isEmpty()
                || confirmed.isEmpty()
                || !list.matches("\\d{1,9}")
                || !(transition.get("changes") instanceof List<?> changes)) {
            return Optional.empty();
        }
        MembershipChange change = new MembershipChange(
                Long.parseLong(list), changes.stream().map(String::valueOf).toList());
        return Optional.of(new SignedMembershipChange(origin, change, proposed.get(), confirmed.get()));
    }

    private static Optional<SignedApproval> parseApproval(Object value) {
        return value instanceof Map<?, ?> approval
                        && approval.get("by") instanceof String by
                        && approval.get("at") instanceof String at
                        && approval.get("signature") instanceof String signature
                ? Optional.of(new SignedApproval(by, at, signature))
                : Optional.empty();
    }
}

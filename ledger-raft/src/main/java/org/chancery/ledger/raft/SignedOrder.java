package org.chancery.ledger.raft;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Signature;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.chancery.ledger.NodeOrder;
import org.chancery.ledger.Roster.Objection;
import org.chancery.ledger.Voucher;
import org.chancery.ledger.raft.ClusterFile.Place;

/**
 * A membership change with the approvals of the two members on which it was proposed and confirmed. Each signature
 * covers the log, the whole change and the person. The confirmation also covers the proposal's signature, which binds
 * it to that proposal.
 */
record SignedOrder(String origin, NodeOrder order, Voucher proposed, Voucher confirmed) {

    private static final String HEAD = "chancery node order v1";
    private static final int NAME_BYTES = 16;

    /** Returns the person's pseudonym, which does not name them and differs for each change. */
    static String name(NodeOrder order, String personId) {
        try {
            byte[] salt = MessageDigest.getInstance("SHA-256")
                    .digest((order.list() + "\n" + order.text()).getBytes(StandardCharsets.UTF_8));
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(salt, "HmacSHA256"));
            byte[] name = mac.doFinal(("person\0" + personId).getBytes(StandardCharsets.UTF_8));
            return Base64.getUrlEncoder().withoutPadding().encodeToString(Arrays.copyOf(name, NAME_BYTES));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HMAC-SHA-256", e);
        }
    }

    static Voucher propose(String origin, NodeOrder order, String person, String member, MemberKey key) {
        String by = name(order, person);
        return new Voucher(by, member, key.sign(proposal(origin, order, by)));
    }

    static Voucher confirm(
            String origin, NodeOrder order, Voucher proposed, String person, String member, MemberKey key) {
        String by = name(order, person);
        return new Voucher(by, member, key.sign(confirmation(origin, order, by, proposed)));
    }

    private static byte[] proposal(String origin, NodeOrder order, String by) {
        return text("proposed", origin, order, by, "");
    }

    private static byte[] confirmation(String origin, NodeOrder order, String by, Voucher proposed) {
        return text("confirmed", origin, order, by, proposed.signature());
    }

    private static byte[] text(String act, String origin, NodeOrder order, String by, String of) {
        return String.join("\n", HEAD, act, origin, String.valueOf(order.list()), by, of, order.text(), "")
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Validates the two approvals. */
    Optional<Objection> objection(ClusterFile list) {
        if (proposed.by().equals(confirmed.by())) {
            return Optional.of(new Objection("same-person", Map.of()));
        }
        if (proposed.member().equals(confirmed.member())) {
            return Optional.of(new Objection("same-member", Map.of("node", proposed.member())));
        }
        boolean signed = isSigned(list, proposed, proposal(origin, order, proposed.by()))
                && isSigned(list, confirmed, confirmation(origin, order, confirmed.by(), proposed));
        return signed ? Optional.empty() : Optional.of(new Objection("not-signed", Map.of()));
    }

    private static boolean isSigned(ClusterFile list, Voucher voucher, byte[] text) {
        Optional<Place> member = list.place(voucher.member());
        if (member.isEmpty()) {
            return false;
        }
        try {
            Signature check = Signature.getInstance("SHA256withECDSA");
            check.initVerify(member.get().certificate());
            check.update(text);
            return check.verify(Base64.getDecoder().decode(voucher.signature()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has ECDSA", e);
        } catch (GeneralSecurityException | IllegalArgumentException noSignature) {
            return false;
        }
    }

    /** Returns the transition fields; the inverse of {@link #read}. */
    Map<String, Object> told() {
        return Map.of(
                "list", String.valueOf(order.list()),
                "changes", order.changes(),
                "proposed", proposed.told(),
                "confirmed", confirmed.told());
    }

    /** @return empty if a field is missing or malformed */
    static Optional<SignedOrder> read(String origin, Map<String, Object> transition) {
        Optional<Voucher> proposed = voucher(transition.get("proposed"));
        Optional<Voucher> confirmed = voucher(transition.get("confirmed"));
        String list = String.valueOf(transition.get("list"));
        if (proposed.isEmpty()
                || confirmed.isEmpty()
                || !list.matches("\\d{1,9}")
                || !(transition.get("changes") instanceof List<?> changes)) {
            return Optional.empty();
        }
        NodeOrder order = new NodeOrder(
                Long.parseLong(list), changes.stream().map(String::valueOf).toList());
        return Optional.of(new SignedOrder(origin, order, proposed.get(), confirmed.get()));
    }

    private static Optional<Voucher> voucher(Object told) {
        return told instanceof Map<?, ?> voucher
                        && voucher.get("by") instanceof String by
                        && voucher.get("at") instanceof String at
                        && voucher.get("signature") instanceof String signature
                ? Optional.of(new Voucher(by, at, signature))
                : Optional.empty();
    }
}

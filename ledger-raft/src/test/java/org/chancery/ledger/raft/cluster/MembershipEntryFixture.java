package org.chancery.ledger.raft.cluster;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.chancery.ledger.ClusterMembership;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.MembershipChange;
import org.chancery.ledger.SignedApproval;

/** Builds ledger entries for membership changes and other single transitions. */
public final class MembershipEntryFixture {

    private MembershipEntryFixture() {}

    /** Returns a change proposed and confirmed by two different users on two different members. */
    public static Map<String, Object> approvedChange(
            ClusterMembership one, ClusterMembership other, String... changes) {
        MembershipChange change = new MembershipChange(one.version(), List.of(changes));
        SignedApproval proposed = one.propose(change, "p-1");
        return one.transitionFields(change, proposed, other.confirm(change, proposed, "p-2"));
    }

    static byte[] publicPart(Map<String, Object> fields) {
        return publicPart(ClusterMembership.CHANGE_TYPE, fields);
    }

    private static byte[] publicPart(String type, Map<String, Object> fields) {
        Map<String, Object> transition = new TreeMap<>(fields);
        transition.put("type", type);
        return json(Map.of("transitions", List.of(transition), "v", "3")).getBytes(StandardCharsets.UTF_8);
    }

    /** A record with one transition. */
    public static LedgerEntry entry(String type, Map<String, Object> fields) {
        return new LedgerEntry(UUID.randomUUID(), publicPart(type, fields), new byte[0]);
    }

    public static LedgerEntry entry(Map<String, Object> fields) {
        return new LedgerEntry(UUID.randomUUID(), publicPart(fields), new byte[0]);
    }

    private static String json(Object value) {
        return switch (value) {
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(member -> json(member.getKey()) + ":" + json(member.getValue()))
                        .collect(Collectors.joining(",", "{", "}"));
            case List<?> list ->
                list.stream().map(MembershipEntryFixture::json).collect(Collectors.joining(",", "[", "]"));
            case Long number -> number.toString();
            case Boolean flag -> flag.toString();
            default -> '"' + value.toString().replace("\n", "\\n") + '"';
        };
    }
}

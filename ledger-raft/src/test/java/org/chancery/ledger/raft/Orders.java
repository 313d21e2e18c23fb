package org.chancery.ledger.raft;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.chancery.ledger.Entry;
import org.chancery.ledger.NodeOrder;
import org.chancery.ledger.Roster;
import org.chancery.ledger.Voucher;

/** Builds ledger entries for membership changes and other single transitions. */
final class Orders {

    private Orders() {}

    /** Returns a change proposed and confirmed by two different users on two different members. */
    static Map<String, Object> signed(Roster one, Roster other, String... changes) {
        NodeOrder order = new NodeOrder(one.number(), List.of(changes));
        Voucher proposed = one.propose(order, "p-1");
        return one.told(order, proposed, other.confirm(order, proposed, "p-2"));
    }

    static byte[] publicPart(Map<String, Object> told) {
        return publicPart(Roster.ORDERED, told);
    }

    private static byte[] publicPart(String type, Map<String, Object> told) {
        Map<String, Object> transition = new TreeMap<>(told);
        transition.put("type", type);
        return json(Map.of("transitions", List.of(transition), "v", "3")).getBytes(StandardCharsets.UTF_8);
    }

    /** A record with one transition. */
    static Entry entry(String type, Map<String, Object> told) {
        return new Entry(UUID.randomUUID(), publicPart(type, told), new byte[0]);
    }

    static Entry entry(Map<String, Object> told) {
        return new Entry(UUID.randomUUID(), publicPart(told), new byte[0]);
    }

    private static String json(Object value) {
        return switch (value) {
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(member -> json(member.getKey()) + ":" + json(member.getValue()))
                        .collect(Collectors.joining(",", "{", "}"));
            case List<?> list -> list.stream().map(Orders::json).collect(Collectors.joining(",", "[", "]"));
            case Long number -> number.toString();
            case Boolean truth -> truth.toString();
            default -> '"' + value.toString().replace("\n", "\\n") + '"';
        };
    }
}

package org.chancery.engine.membership;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.sql.Connection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.chancery.engine.Nodes.Step;
import org.chancery.engine.register.RegisterTables;
import org.chancery.ledger.NodeOrder;
import org.chancery.ledger.Voucher;

/** Stores membership changes and their decisions in gated registers, so rebuilds and audits cover them. */
final class NodeRegister {

    private static final int SHOWN = 50;

    private static final String ORDERS = "chancery.node-orders";
    private static final String CHANGES = "chancery.node-changes";
    private static final String DECISIONS = "chancery.node-decisions";
    private static final String LISTS = "chancery.node-lists";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final TypeReference<Map<String, String>> TEXTS = new TypeReference<>() {};

    private final RegisterTables registers;

    NodeRegister(Connection connection) {
        this.registers = new RegisterTables(connection);
    }

    /** A proposed membership change. */
    record Kept(String number, NodeOrder order, Step step, Voucher voucher) {}

    /** @param ordered {@code false} if declined */
    record Decision(boolean ordered, Step step) {}

    String propose(NodeOrder order, Step step, Voucher voucher) {
        String number = String.valueOf(registers.next(ORDERS));
        for (int i = 0; i < order.changes().size(); i++) {
            registers.enter(CHANGES, number + " " + i, order.changes().get(i));
        }
        registers.enter(
                ORDERS,
                number,
                write(Map.of(
                        "list", String.valueOf(order.list()),
                        "person", step.by(),
                        "at", step.at().toString(),
                        "node", voucher.member(),
                        "by", voucher.by(),
                        "signature", voucher.signature())));
        return number;
    }

    Optional<Kept> order(String number) {
        return registers.find(ORDERS, number).map(NodeRegister::read).map(value -> {
            List<String> changes = new ArrayList<>();
            for (Optional<String> next = change(number, 0); next.isPresent(); next = change(number, changes.size())) {
                changes.add(next.get());
            }
            return new Kept(
                    number,
                    new NodeOrder(Long.parseLong(value.get("list")), changes),
                    step(value),
                    new Voucher(value.get("by"), value.get("node"), value.get("signature")));
        });
    }

    private Optional<String> change(String number, int line) {
        return registers.find(CHANGES, number + " " + line);
    }

    /** Newest first. */
    List<Kept> newest() {
        long last = registers.drawn(ORDERS);
        return LongStream.range(0, Math.min(last, SHOWN))
                .mapToObj(back -> order(String.valueOf(last - back)))
                .flatMap(Optional::stream)
                .toList();
    }

    Optional<Decision> decision(String number) {
        return registers
                .find(DECISIONS, number)
                .map(NodeRegister::read)
                .map(value -> new Decision(Boolean.parseBoolean(value.get("ordered")), step(value)));
    }

    /** @return {@code false}, without changes, if it is already decided or another proposal changed the same list */
    boolean decide(Kept order, boolean ordered, Step step) {
        String value = write(Map.of(
                "ordered", String.valueOf(ordered),
                "person", step.by(),
                "at", step.at().toString(),
                "node", step.node()));
        return (!ordered || registers.enter(LISTS, String.valueOf(order.order().list()), order.number()))
                && registers.enter(DECISIONS, order.number(), value);
    }

    private static Step step(Map<String, String> value) {
        return new Step(value.get("person"), value.get("node"), Instant.parse(value.get("at")));
    }

    private static String write(Map<String, String> value) {
        try {
            return JSON.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialise a register value", e);
        }
    }

    private static Map<String, String> read(String value) {
        try {
            return JSON.readValue(value, TEXTS);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot parse a register value", e);
        }
    }
}

package org.chancery.engine.casework;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.Seals.Person;
import org.chancery.engine.Seals.Place;
import org.chancery.engine.gate.Digests;
import org.chancery.engine.register.RegisterTables;

/**
 * Stores the proposed reasons for deviations and their confirmations in the gated registers, so they are rebuilt and
 * audited like other engine rows. Reasons are numbered from 0; a reason's ledger entry is found by the record's own
 * numbering.
 */
final class DeviationRegister {

    /** Maximum number of proposed reasons per deviation. */
    static final int MOST_GROUNDS = 10;

    private static final String GROUNDS = "chancery.deviation-grounds";
    private static final String CONFIRMED = "chancery.deviations-recorded";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final TypeReference<Map<String, String>> TEXTS = new TypeReference<>() {};

    private final RegisterTables registers;
    private final String caseNumber;

    DeviationRegister(Connection connection, String caseNumber) {
        this.registers = new RegisterTables(connection);
        this.caseNumber = caseNumber;
    }

    /** A proposed reason and its author. */
    record Given(Person by, String ground) {}

    /** @param ground index of the confirmed reason */
    record Confirmed(Person by, int ground) {}

    /** Returns the proposed reasons, oldest first. */
    List<Given> grounds(Place deviation) {
        List<Given> grounds = new ArrayList<>();
        for (Optional<String> next = ground(deviation, 0); next.isPresent(); next = ground(deviation, grounds.size())) {
            Map<String, String> value = read(next.get());
            grounds.add(new Given(person(value), value.get("ground")));
        }
        return grounds;
    }

    private Optional<String> ground(Place deviation, int number) {
        return registers.find(GROUNDS, key(deviation) + " " + number);
    }

    Optional<Confirmed> confirmed(Place deviation) {
        return registers
                .find(CONFIRMED, shared(deviation))
                .or(() -> registers.find(CONFIRMED, marked(deviation)))
                .map(DeviationRegister::read)
                .map(value -> new Confirmed(person(value), Integer.parseInt(value.get("number"))));
    }

    /** @return false, with nothing changed, if another reason was added concurrently */
    boolean give(Place deviation, int number, Person by, String ground) {
        return registers.enter(GROUNDS, key(deviation) + " " + number, write(by, "ground", ground));
    }

    /** @return false, with nothing changed, if the deviation is already confirmed */
    boolean confirm(Place deviation, int number, Person by) {
        return confirmed(deviation).isEmpty()
                && registers.enter(CONFIRMED, marked(deviation), write(by, "number", String.valueOf(number)));
    }

    /** Returns the key for reasons. Those that predate fingerprints keep their shared legacy key. */
    private String key(Place deviation) {
        String shared = shared(deviation);
        return registers.find(GROUNDS, shared + " 0").isPresent() ? shared : marked(deviation);
    }

    /** Returns the pre-fingerprint key, which applies to all findings with the same entry, element and code. */
    private String shared(Place deviation) {
        return key(deviation, deviation.element() + "\n" + deviation.code());
    }

    private String marked(Place deviation) {
        return key(deviation, deviation.element() + "\n" + deviation.code() + "\n" + deviation.mark());
    }

    private String key(Place deviation, String name) {
        return caseNumber + " " + deviation.leaf() + " " + Digests.hash(name.getBytes(StandardCharsets.UTF_8));
    }

    private static String write(Person by, String name, String value) {
        try {
            return JSON.writeValueAsString(Map.of(
                    "by",
                    by.id(),
                    "org",
                    by.organisation(),
                    "role",
                    by.role().name(),
                    "at",
                    by.at().toString(),
                    name,
                    value));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialise a register entry", e);
        }
    }

    private static Map<String, String> read(String value) {
        try {
            return JSON.readValue(value, TEXTS);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot parse a register entry", e);
        }
    }

    private static Person person(Map<String, String> value) {
        return new Person(
                value.get("by"),
                value.get("org"),
                Actor.Role.valueOf(value.get("role")),
                Instant.parse(value.get("at")));
    }
}

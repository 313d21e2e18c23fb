package org.chancery.engine.cases;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseCertificationService.FindingRef;
import org.chancery.engine.api.cases.CaseCertificationService.Person;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.keyvalue.KeyValueRepository;
import org.chancery.engine.spi.record.RecordDigests;

/**
 * Stores the proposed reasons for deviations and their confirmations in the gated registers, so they are rebuilt and
 * audited like other engine rows. Reasons are numbered from 0; a reason's ledger entry is found by the record's own
 * numbering.
 */
final class DeviationRepository {

    /** Maximum number of proposed reasons per deviation. */
    static final int MAX_REASONS = 10;

    private static final String REASONS = "chancery.deviation-grounds";
    private static final String CONFIRMED = "chancery.deviations-recorded";

    private final KeyValueRepository registers;
    private final String caseNumber;

    DeviationRepository(Connection connection, String caseNumber) {
        this.registers = new KeyValueRepository(connection);
        this.caseNumber = caseNumber;
    }

    /** A proposed reason and its author. */
    record ProposedReason(Person by, String reason) {}

    /** @param reasonIndex index of the confirmed reason */
    record Confirmed(Person by, int reasonIndex) {}

    /** Returns the proposed reasons, oldest first. */
    List<ProposedReason> findReasons(FindingRef deviation) {
        List<ProposedReason> reasons = new ArrayList<>();
        for (Optional<String> next = findReason(deviation, 0);
                next.isPresent();
                next = findReason(deviation, reasons.size())) {
            Map<String, String> value = JsonCodec.readStrings(next.get());
            reasons.add(new ProposedReason(toPerson(value), value.get("ground")));
        }
        return reasons;
    }

    private Optional<String> findReason(FindingRef deviation, int number) {
        return registers.find(REASONS, key(deviation) + " " + number);
    }

    Optional<Confirmed> findConfirmation(FindingRef deviation) {
        return registers
                .find(CONFIRMED, key(deviation))
                .map(JsonCodec::readStrings)
                .map(value -> new Confirmed(toPerson(value), Integer.parseInt(value.get("number"))));
    }

    /** @return false, with nothing changed, if another reason was added concurrently */
    boolean addReason(FindingRef deviation, int number, Person by, String reason) {
        return registers.putIfAbsent(REASONS, key(deviation) + " " + number, toJson(by, "ground", reason));
    }

    /** @return false, with nothing changed, if the deviation is already confirmed */
    boolean confirm(FindingRef deviation, int number, Person by) {
        return findConfirmation(deviation).isEmpty()
                && registers.putIfAbsent(CONFIRMED, key(deviation), toJson(by, "number", String.valueOf(number)));
    }

    private String key(FindingRef deviation) {
        String name = deviation.element() + "\n" + deviation.code() + "\n" + deviation.mark();
        return caseNumber + " " + deviation.leaf() + " " + RecordDigests.hash(name.getBytes(StandardCharsets.UTF_8));
    }

    private static String toJson(Person by, String name, String value) {
        return JsonCodec.write(Map.of(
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
    }

    private static Person toPerson(Map<String, String> value) {
        return new Person(
                value.get("by"),
                value.get("org"),
                Actor.Role.valueOf(value.get("role")),
                Instant.parse(value.get("at")));
    }
}

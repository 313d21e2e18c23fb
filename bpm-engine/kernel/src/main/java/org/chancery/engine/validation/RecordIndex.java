package org.chancery.engine.validation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.gate.OpenedRecord;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.engine.spi.record.RecordDigests;

/** What the rules must remember of earlier records: cases and their salts, participants, and deployed files. */
final class RecordIndex {

    private static final String SALT = "salt ";
    private static final String STARTED = "started ";
    private static final String PARTICIPANT = "participant ";
    private static final String FILE = "file ";
    private static final String RESOURCE = "resource ";

    /** The events that name the applicant of a case that someone else has opened. */
    private static final Set<String> OPENED_FOR = Set.of("filed-on-behalf", "reopened", "message-received");

    private final ValidatorStateFile state;

    RecordIndex(ValidatorStateFile state) {
        this.state = state;
    }

    void add(OpenedRecord record) {
        if (makesActorParticipant(record)) {
            state.add(PARTICIPANT + record.actor("key"));
        }
        for (ParsedTransition event : record.transitions()) {
            if (OPENED_FOR.contains(event.type()) && event.members().has("for")) {
                state.add(PARTICIPANT + event.text("for"));
            }
        }
        newCases(record).forEach(name -> state.add(STARTED + name));
        newSalts(record).forEach((number, salt) -> state.put(SALT + number, salt));
        record.images("ACT_GE_BYTEARRAY")
                .filter(row -> row.value("DEPLOYMENT_ID_") != null)
                .forEach(row -> {
                    state.add(RESOURCE + row.key()[0]);
                    if (row.value("BYTES_") instanceof byte[] file) {
                        state.put(FILE + RecordDigests.hash(file), file);
                    }
                });
    }

    Optional<byte[]> findFile(String hash) {
        return state.get(FILE + hash);
    }

    boolean isDeployedResource(RowImage bytes) {
        return bytes.value("DEPLOYMENT_ID_") != null || state.contains(RESOURCE + bytes.key()[0]);
    }

    boolean hasSalt(String caseNumber) {
        return state.contains(SALT + caseNumber);
    }

    /** Returns the salt of a case, which the record may be the first to store. */
    Optional<byte[]> findSalt(OpenedRecord record, String caseNumber) {
        return state.get(SALT + caseNumber)
                .or(() -> Optional.ofNullable(newSalts(record).get(caseNumber)));
    }

    /** Returns the salt from which the record's pseudonyms derive: that of its first case, or else its own seed. */
    byte[] firstSalt(OpenedRecord record) {
        return record.part().cases().stream()
                .findFirst()
                .flatMap(number -> findSalt(record, number))
                .orElse(record.part().seed());
    }

    private static Map<String, byte[]> newSalts(OpenedRecord record) {
        Map<String, byte[]> salts = new HashMap<>();
        record.images("CH_CASE_SALT").forEach(row -> {
            if (row.value("NUMBER_") instanceof String number && row.value("SALT_") instanceof byte[] salt) {
                salts.put(number, salt);
            }
        });
        return salts;
    }

    /** Returns whether the record's actor is an applicant or a party, or becomes one through it. */
    boolean isByParticipant(OpenedRecord record) {
        return state.contains(PARTICIPANT + record.actor("key")) || makesActorParticipant(record);
    }

    private boolean makesActorParticipant(OpenedRecord record) {
        return record.header().has("actor")
                && (record.has("party-joined") || !newCases(record).isEmpty());
    }

    private List<String> newCases(OpenedRecord record) {
        return record.transitions().stream()
                .filter(event -> event.type().equals("started") || event.type().equals("passed"))
                .map(event -> event.inherited("case"))
                .distinct()
                .filter(name -> !state.contains(STARTED + name))
                .toList();
    }
}

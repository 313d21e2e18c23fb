package org.chancery.engine.validation;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.gate.OpenedRecord;
import org.chancery.engine.spi.record.RecordDigests;

/** What the rules must remember of earlier records: the salts of cases, and deployed files. */
final class RecordIndex {

    private static final String SALT = "salt ";
    private static final String FILE = "file ";

    private final ValidatorStateFile state;

    RecordIndex(ValidatorStateFile state) {
        this.state = state;
    }

    void add(OpenedRecord record) {
        newSalts(record).forEach((number, salt) -> state.put(SALT + number, salt));
        record.images("ACT_GE_BYTEARRAY")
                .filter(row -> row.value("DEPLOYMENT_ID_") != null)
                .forEach(row -> {
                    if (row.value("BYTES_") instanceof byte[] file) {
                        state.put(FILE + RecordDigests.hash(file), file);
                    }
                });
    }

    Optional<byte[]> findFile(String hash) {
        return state.get(FILE + hash);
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
}

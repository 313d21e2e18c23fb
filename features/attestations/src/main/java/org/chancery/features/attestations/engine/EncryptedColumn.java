package org.chancery.features.attestations.engine;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.Optional;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.spi.privacy.CaseKeyProvider;
import org.chancery.engine.spi.privacy.JointSubjectKey;
import org.chancery.ledger.SubjectKeyStore;

/** Encrypts a value as JSON, so that erasing any of its subjects destroys it. */
record EncryptedColumn(SubjectKeyStore keys) {

    /** @param row binds the ciphertext to its place */
    String write(String row, Collection<String> subjects, Object value) {
        byte[] json = JsonCodec.write(value).getBytes(StandardCharsets.UTF_8);
        return Base64.getEncoder()
                .encodeToString(
                        new JointSubjectKey(new CaseKeyProvider(keys).getOrCreate(subjects)).encrypt(row, json));
    }

    /** Returns empty if a subject has been erased. */
    <T> Optional<T> decrypt(String row, String column, Class<T> type) {
        return JointSubjectKey.decrypt(keys, row, Base64.getDecoder().decode(column))
                .map(json -> JsonCodec.read(new String(json, StandardCharsets.UTF_8), type));
    }
}

package org.chancery.engine.spi.privacy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.engine.api.value.CaseValueCodec;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.ledger.SubjectKeyStore;
import org.jspecify.annotations.Nullable;

/**
 * A value that was entered as, or computed from, personal data. A variable that is set to it is stored encrypted.
 *
 * @param subjects the ids of the people whose keys encrypt it
 * @param modelTexts the expressions and decisions that produced it; the strings that they quote are its classes
 */
public record PersonalValue(@Nullable Object value, Set<String> subjects, Set<String> modelTexts) {

    /** Values are padded to a multiple of this many bytes of JSON, so that a ciphertext's length does not reveal short ones. */
    public static final int PADDED_BYTES = 256;

    private static final String ASSOCIATED_DATA = "variable";
    private static final int SALT_BYTES = 16;

    /** What a personal variable holds. */
    public record Encrypted(byte[] ciphertext, String commitment) {

        /** @return empty if a subject has been erased, or if the content does not match its commitment */
        public Optional<PersonalValue> decrypt(SubjectKeyStore keys) {
            return JointSubjectKey.decrypt(keys, ASSOCIATED_DATA, ciphertext)
                    .filter(plain -> commitment.equals(JointSubjectKey.commitment(
                            Arrays.copyOf(plain, SALT_BYTES), Arrays.copyOfRange(plain, SALT_BYTES, plain.length))))
                    .map(plain -> new String(plain, SALT_BYTES, plain.length - SALT_BYTES, StandardCharsets.UTF_8))
                    .map(json -> new PersonalValue(
                            CaseValueCodec.read(json), JointSubjectKey.readSubjects(ciphertext), Set.of()));
        }
    }

    /** Encrypts the value with the keys of all its subjects, which must exist. */
    public Encrypted encrypt(SubjectKeyStore keys) {
        String json = CaseValueCodec.write(value);
        if (json.length() > FormInputValidator.MAX_LIST_LENGTH) {
            throw CaseValues.tooLarge();
        }
        byte[] salt = AesGcm.randomBytes(SALT_BYTES);
        int padding = Math.floorMod(-json.getBytes(StandardCharsets.UTF_8).length, PADDED_BYTES);
        byte[] content = (json + " ".repeat(padding)).getBytes(StandardCharsets.UTF_8);
        byte[] plain = ByteBuffer.allocate(SALT_BYTES + content.length)
                .put(salt)
                .put(content)
                .array();
        JointSubjectKey key = new JointSubjectKey(new CaseKeyProvider(keys).requireExisting(subjects));
        return new Encrypted(key.encrypt(ASSOCIATED_DATA, plain), JointSubjectKey.commitment(salt, content));
    }

    /** Returns whether a model may publish the value: it is yes, no, nothing, or a string that the model spells out. */
    public boolean isClass() {
        return value instanceof String name
                ? modelTexts.stream()
                        .anyMatch(text -> text.contains('"' + name + '"') || text.contains("'" + name + "'"))
                : value == null || value instanceof Boolean;
    }

    @Override
    public String toString() {
        return "(personal)";
    }
}

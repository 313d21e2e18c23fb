package org.chancery.engine.gate;

import java.util.Optional;
import java.util.Set;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.interceptor.Session;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/**
 * A value that was entered as, or computed from, personal data. A variable that is set to it is stored encrypted.
 *
 * @param subjects the ids of the people whose keys encrypt it
 * @param modelTexts the expressions and decisions that produced it; the strings that they quote are its classes
 */
public record PersonalValue(Object value, Set<String> subjects, Set<String> modelTexts) {

    /** Values are padded to a multiple of this many bytes of JSON, so that a ciphertext's length does not reveal short ones. */
    public static final int PADDED_BYTES = 256;

    /** What a personal variable holds. Only {@link ExpressionScope} decrypts it. */
    public record Encrypted(byte[] ciphertext, String commitment) {}

    /** Reads and encrypts personal data within one engine command. */
    public interface Store extends Session {

        /** Returns a personal field of the execution's case; empty if no form declares it. */
        Optional<PersonalValue> findField(ExecutionEntity execution, String name);

        Encrypted encrypt(PersonalValue value);

        /** @throws org.chancery.engine.EngineException.NotPermitted if a subject has been erased */
        PersonalValue decrypt(Encrypted value);

        /** Returns the store of the current command; empty if the engine runs no cases. */
        static Optional<Store> current() {
            return Optional.ofNullable(Context.getCommandContext())
                    .filter(command -> command.getSessionFactories().containsKey(Store.class))
                    .map(command -> command.getSession(Store.class));
        }
    }

    /** Returns whether a model may publish the value: it is yes, no, nothing, or a string that the model spells out. */
    boolean isClass() {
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

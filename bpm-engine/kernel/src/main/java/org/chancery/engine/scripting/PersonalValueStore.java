package org.chancery.engine.scripting;

import java.util.Optional;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.interceptor.Session;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/** Reads and encrypts personal data within one engine command. */
public interface PersonalValueStore extends Session {

    /** Returns a personal field of the execution's case; empty if no form declares it. */
    Optional<PersonalValue> findField(ExecutionEntity execution, String name);

    PersonalValue.Encrypted encrypt(PersonalValue value);

    /** @throws org.chancery.engine.api.EngineException.NotPermitted if a subject has been erased */
    PersonalValue decrypt(PersonalValue.Encrypted value);

    /** Returns the store of the current command; empty if the engine runs no cases. */
    static Optional<PersonalValueStore> current() {
        return Optional.ofNullable(Context.getCommandContext())
                .filter(command -> command.getSessionFactories().containsKey(PersonalValueStore.class))
                .map(command -> command.getSession(PersonalValueStore.class));
    }
}

package org.chancery.engine.spi.cases;

import java.sql.Connection;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ServiceLoader;
import org.chancery.engine.spi.privacy.PersonalValue;

/** The engine's side of the static methods of {@link EngineTransaction}. Only the engine implements and calls it. */
public interface EngineRuntime {

    EngineRuntime INSTANCE = ServiceLoader.load(EngineRuntime.class, EngineRuntime.class.getClassLoader())
            .findFirst()
            .orElseThrow();

    EngineTransaction transaction(Connection connection);

    Instant now();

    ZoneId zone();

    RuntimeException conflict(String message);

    PersonalValue.Encrypted encrypt(PersonalValue value);

    PersonalValue decrypt(PersonalValue.Encrypted value);
}

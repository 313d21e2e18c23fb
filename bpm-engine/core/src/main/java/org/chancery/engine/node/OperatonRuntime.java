package org.chancery.engine.node;

import java.sql.Connection;
import java.time.Instant;
import java.time.ZoneId;
import java.util.stream.Stream;
import org.chancery.engine.scripting.OfficeZone;
import org.chancery.engine.scripting.PersonalValueStore;
import org.chancery.engine.spi.cases.EngineRuntime;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.engine.spi.sql.UnreadableRowHandler;
import org.operaton.bpm.engine.OptimisticLockingException;
import org.operaton.bpm.engine.impl.util.ClockUtil;
import org.slf4j.LoggerFactory;

/** Connects the static methods of the SPI to Operaton's command on the current thread. */
public final class OperatonRuntime implements EngineRuntime, UnreadableRowHandler {

    @Override
    public EngineTransaction transaction(Connection connection) {
        return new DefaultEngineTransaction(connection);
    }

    @Override
    public void onUnreadableRow(Connection connection, RuntimeException failure) {
        if (!transaction(connection).memberScope().isShared()) {
            throw failure;
        }
        // The message may quote personal data.
        LoggerFactory.getLogger(OperatonRuntime.class)
                .warn(
                        "Ignored a row that cannot be read ({} in {}). The organisation that has written it may be lying",
                        failure.getClass().getSimpleName(),
                        Stream.of(failure.getStackTrace())
                                .filter(frame -> frame.getClassName().startsWith("org.chancery."))
                                .findFirst());
    }

    @Override
    public Instant now() {
        return ClockUtil.getCurrentTime().toInstant();
    }

    @Override
    public ZoneId zone() {
        return OfficeZone.current();
    }

    @Override
    public RuntimeException conflict(String message) {
        return new OptimisticLockingException(message);
    }

    @Override
    public PersonalValue.Encrypted encrypt(PersonalValue value) {
        return PersonalValueStore.current().orElseThrow().encrypt(value);
    }

    @Override
    public PersonalValue decrypt(PersonalValue.Encrypted value) {
        return PersonalValueStore.current().orElseThrow().decrypt(value);
    }
}

package org.chancery.engine.spi.sql;

import java.sql.SQLException;
import java.util.Optional;
import org.chancery.engine.api.EngineException;

/**
 * Thrown when the commit gate rejects a transaction, which is rolled back. It propagates as a cause through JDBC,
 * MyBatis and the engine; {@link #findReason(Throwable)} extracts the error for the caller.
 */
public final class CommitRejectedException extends SQLException {

    private final transient EngineException reason;

    public CommitRejectedException(EngineException reason) {
        super(reason.getMessage(), reason);
        this.reason = reason;
    }

    /** Returns the exception that the engine's API throws. */
    public EngineException reason() {
        return reason;
    }

    /** Returns the gate's reason, if the gate caused the exception. */
    public static Optional<EngineException> findReason(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof CommitRejectedException rejected) {
                return Optional.of(rejected.reason());
            }
        }
        return Optional.empty();
    }
}

package org.chancery.engine.spi.sql;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLTransientConnectionException;
import java.util.Optional;
import org.chancery.engine.api.EngineException;

/** Distinguishes an unreachable database from one that returns an error. */
public final class DatabaseOutageClassifier {

    /** SQLSTATE class 08: the connection is missing or broken. */
    private static final String CONNECTION_ERROR = "08";
    /** PostgreSQL SQLSTATE 57P: the server was shut down, has crashed or is starting. */
    private static final String SERVER_SHUTDOWN = "57P";

    private DatabaseOutageClassifier() {}

    /** Returns the error for the caller if the exception was caused by an unreachable database. */
    public static Optional<EngineException> classify(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException sql && isUnavailable(sql)) {
                return Optional.of(EngineException.NotCurrent.noDatabase(thrown));
            }
        }
        return Optional.empty();
    }

    private static boolean isUnavailable(SQLException failure) {
        String state = String.valueOf(failure.getSQLState());
        return failure instanceof SQLTransientConnectionException
                || failure instanceof SQLNonTransientConnectionException
                || state.startsWith(CONNECTION_ERROR)
                || state.startsWith(SERVER_SHUTDOWN);
    }
}

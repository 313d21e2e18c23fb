package org.chancery.engine.rest;

import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.operaton.ModelErrorClassifier;
import org.chancery.engine.operaton.RedactedException;
import org.chancery.engine.spi.sql.DatabaseOutageClassifier;
import org.glassfish.jersey.message.internal.HeaderValueException;
import org.operaton.bpm.engine.OptimisticLockingException;
import org.operaton.bpm.engine.exception.DeploymentResourceNotFoundException;
import org.operaton.bpm.engine.exception.NullValueException;
import org.operaton.bpm.engine.rest.exception.ExceptionHandlerHelper;

/**
 * Maps exceptions from Operaton's resources to responses. Chancery's exceptions, however deeply wrapped, use Chancery's
 * messages. Other client errors use Operaton's, and server errors get a generic message.
 */
public final class RestExceptionMapper implements ExceptionMapper<Throwable> {

    @Context
    private HttpHeaders headers;

    @Override
    public Response toResponse(Throwable thrown) {
        return findEngineException(thrown)
                .map(error -> build(RestErrorResponse.of(error, locale())))
                .orElseGet(() -> toOperatonResponse(thrown));
    }

    /** Omits the message of a server error, because database errors quote statements and values. */
    private Response toOperatonResponse(Throwable thrown) {
        if (thrown instanceof HeaderValueException) {
            return build(RestErrorResponse.rejected(400, "rest.header", Map.of(), locale()));
        }
        Response standard = ExceptionHandlerHelper.getInstance().getResponse(thrown);
        if (standard.getStatus() >= 500 && isMissingValue(thrown)) {
            return build(RestErrorResponse.rejected(400, "rest.missing-value", Map.of(), locale()));
        }
        return standard.getStatus() < 500
                ? standard
                : build(RestErrorResponse.of(new EngineException.Failed("REST", thrown), locale()));
    }

    /** Operaton reports some unknown ids and missing parameters as server errors. */
    private static boolean isMissingValue(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof NullValueException
                        || cause instanceof DeploymentResourceNotFoundException
                        || isFormOfUnknownTask(cause));
    }

    /** This one command does not check that its task exists. */
    private static boolean isFormOfUnknownTask(Throwable cause) {
        return cause instanceof NullPointerException
                && Stream.of(cause.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().endsWith(".GetDeployedTaskFormCmd"));
    }

    static Optional<EngineException> findEngineException(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof EngineException error) {
                return Optional.of(error);
            }
            if (cause instanceof OptimisticLockingException) {
                return Optional.of(new EngineException.NotCurrent(cause));
            }
            Optional<EngineException> modelError = ModelErrorClassifier.classify(cause);
            if (modelError.isPresent()) {
                return modelError;
            }
            if (cause instanceof RedactedException) {
                return Optional.of(EngineException.Failed.ofServiceTask(cause));
            }
        }
        return DatabaseOutageClassifier.classify(thrown);
    }

    private Locale locale() {
        try {
            return headers.getAcceptableLanguages().stream().findFirst().orElse(Locale.ENGLISH);
        } catch (HeaderValueException malformedHeader) {
            return Locale.ENGLISH;
        }
    }

    private static Response build(RestErrorResponse errorResponse) {
        Response.ResponseBuilder response = Response.status(errorResponse.status())
                .type(MediaType.APPLICATION_JSON_TYPE)
                .entity(errorResponse.body());
        errorResponse.retryAfter().ifPresent(seconds -> response.header("Retry-After", seconds));
        return response.build();
    }
}

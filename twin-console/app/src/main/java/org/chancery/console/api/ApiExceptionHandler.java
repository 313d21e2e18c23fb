package org.chancery.console.api;

import java.util.Locale;
import org.apache.tomcat.util.http.InvalidParameterException;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.web.FeatureDisabledException;
import org.chancery.engine.api.EngineException;
import org.chancery.ledger.LedgerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;

/**
 * Maps engine and ledger exceptions to localised RFC 9457 problem details, for JSON endpoints and downloads.
 * {@code code} is the engine's error code, {@code ledger-unavailable}, {@code ledger-damaged} or
 * {@code too-many-requests}. Internal details are only logged.
 */
@RestControllerAdvice
class ApiExceptionHandler {

    private static final Logger LOG = LoggerFactory.getLogger(ApiExceptionHandler.class);

    /** Both waiting for a checkpoint and restarting a voter take only seconds. */
    private static final String RETRY_SECONDS = "5";

    private final MessageBundles texts;
    private final ErrorMessages errors;

    ApiExceptionHandler(MessageBundles texts, ErrorMessages errors) {
        this.texts = texts;
        this.errors = errors;
    }

    @ExceptionHandler
    ResponseEntity<ProblemDetail> handle(EngineException error, Locale locale) {
        HttpStatus status = switch (error) {
            case EngineException.NotFound e -> HttpStatus.NOT_FOUND;
            case EngineException.NotPermitted e -> HttpStatus.FORBIDDEN;
            case EngineException.AlreadyDone e -> HttpStatus.CONFLICT;
            case EngineException.InvalidInput e -> HttpStatus.UNPROCESSABLE_CONTENT;
            case EngineException.ModelRefused e -> HttpStatus.UNPROCESSABLE_CONTENT;
            case EngineException.NoQuorum e -> HttpStatus.SERVICE_UNAVAILABLE;
            case EngineException.NotCurrent e -> HttpStatus.SERVICE_UNAVAILABLE;
            case EngineException.DiskFull e -> HttpStatus.INSUFFICIENT_STORAGE;
            case EngineException.Diverged e -> HttpStatus.SERVICE_UNAVAILABLE;
            case EngineException.UnknownOutcome e -> HttpStatus.GATEWAY_TIMEOUT;
            case EngineException.Failed e -> HttpStatus.INTERNAL_SERVER_ERROR;
        };
        if (error instanceof EngineException.Failed) {
            LOG.error("A command failed inside the engine", error);
        }
        ProblemDetail problem = ProblemDetail.forStatusAndDetail(status, errors.apiText(error, locale));
        if (error instanceof EngineException.InvalidInput invalid) {
            problem.setProperty("problems", errors.problems(invalid, locale));
        }
        return toResponse(status, problem, error.code());
    }

    /** Handles a path with an invalid number, such as {@code /api/receipts/x}. */
    @ExceptionHandler
    ResponseEntity<ProblemDetail> handle(MethodArgumentTypeMismatchException mismatch, Locale locale) {
        return problemResponse(HttpStatus.NOT_FOUND, texts.getTranslation("api.not-found", locale), "not-found");
    }

    @ExceptionHandler
    ResponseEntity<ProblemDetail> handle(FeatureDisabledException disabled, Locale locale) {
        return problemResponse(
                HttpStatus.NOT_FOUND, texts.getTranslation(disabled.getMessage(), locale), disabled.getMessage());
    }

    /** Handles a failed ledger read. Nothing was changed, whatever the exception. */
    @ExceptionHandler
    ResponseEntity<ProblemDetail> handle(LedgerException error, Locale locale) {
        LOG.warn("The ledger could not be read", error);
        return switch (error) {
            case LedgerException.Unavailable e -> unavailable(locale);
            case LedgerException.NoQuorum e -> unavailable(locale);
            case LedgerException.StaleTerm e -> unavailable(locale);
            case LedgerException.UnknownOutcome e -> unavailable(locale);
            case LedgerException.DamagedStore e -> damaged(locale);
            case LedgerException.Unreadable e -> damaged(locale);
            case LedgerException.TooLarge e -> damaged(locale);
            case LedgerException.Invalid e -> damaged(locale);
        };
    }

    @ExceptionHandler
    ResponseEntity<ProblemDetail> handle(AnonymousRateLimitInterceptor.TooManyRequestsException error, Locale locale) {
        String seconds = String.valueOf(error.retryAfterSeconds());
        ProblemDetail problem = ProblemDetail.forStatusAndDetail(
                HttpStatus.TOO_MANY_REQUESTS, texts.getTranslation("api.too-many-requests", locale, seconds));
        problem.setProperty("code", "too-many-requests");
        return ResponseEntity.status(HttpStatus.TOO_MANY_REQUESTS)
                .header(HttpHeaders.RETRY_AFTER, seconds)
                .body(problem);
    }

    @ExceptionHandler({InvalidParameterException.class, HttpMessageNotReadableException.class})
    ResponseEntity<ProblemDetail> handleMalformed(Locale locale) {
        return problemResponse(HttpStatus.BAD_REQUEST, texts.getTranslation("api.malformed", locale), "malformed");
    }

    private ResponseEntity<ProblemDetail> unavailable(Locale locale) {
        return problemResponse(
                HttpStatus.SERVICE_UNAVAILABLE,
                texts.getTranslation("api.ledger-unavailable", locale),
                "ledger-unavailable");
    }

    private ResponseEntity<ProblemDetail> damaged(Locale locale) {
        return problemResponse(
                HttpStatus.INTERNAL_SERVER_ERROR, texts.getTranslation("api.ledger-damaged", locale), "ledger-damaged");
    }

    private static ResponseEntity<ProblemDetail> problemResponse(HttpStatus status, String text, String code) {
        return toResponse(status, ProblemDetail.forStatusAndDetail(status, text), code);
    }

    private static ResponseEntity<ProblemDetail> toResponse(HttpStatus status, ProblemDetail problem, String code) {
        problem.setProperty("code", code);
        ResponseEntity.BodyBuilder response = ResponseEntity.status(status);
        if (status == HttpStatus.SERVICE_UNAVAILABLE) {
            response.header(HttpHeaders.RETRY_AFTER, RETRY_SECONDS);
        }
        return response.body(problem);
    }
}

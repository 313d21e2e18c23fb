package org.chancery.features.city.twin.ngsi;

import java.util.Map;
import org.chancery.features.city.twin.NgsiService;

/** An NGSI-LD error, returned to the client as problem details (5.5.2, 5.5.3). */
final class NgsiException extends RuntimeException {

    private static final int MAX_DETAIL_LENGTH = 1000;

    /** The error types and their status codes (6.3.2). Plain HTTP errors are used where the standard defines none. */
    enum Kind {
        INVALID_REQUEST(400, "InvalidRequest"),
        BAD_DATA(400, "BadRequestData"),
        TOO_COMPLEX(403, "TooComplexQuery"),
        TOO_MANY(403, "TooManyResults"),
        NOT_FOUND(404, "ResourceNotFound"),
        NO_TENANT(404, "NonexistentTenant"),
        EXISTS(409, "AlreadyExists"),
        UNSUPPORTED(422, "OperationNotSupported"),
        INTERNAL(500, "InternalError"),
        NO_CONTEXT(503, "LdContextNotAvailable"),
        FORBIDDEN(403, "Forbidden", false),
        METHOD(405, "Method Not Allowed", false),
        NOT_ACCEPTABLE(406, "Not Acceptable", false),
        TOO_LARGE(413, "Content Too Large", false),
        MEDIA_TYPE(415, "Unsupported Media Type", false),
        UNAVAILABLE(503, "Service Unavailable", false),
        /** Thrown only before anything is appended, so the write can be retried on another node. */
        NOT_LEADER(503, "Service Unavailable", false),
        UNKNOWN_OUTCOME(504, "Gateway Timeout", false);

        private final int status;
        private final String title;
        private final String type;

        Kind(int status, String title) {
            this(status, title, true);
        }

        Kind(int status, String title, boolean standard) {
            this.status = status;
            this.title = title;
            this.type = standard ? "https://uri.etsi.org/ngsi-ld/errors/" + title : "about:blank";
        }

        NgsiException exception(String detail) {
            return new NgsiException(this, detail.substring(0, Math.min(detail.length(), MAX_DETAIL_LENGTH)));
        }
    }

    private final Kind kind;

    private NgsiException(Kind kind, String detail) {
        super(detail, null, false, false);
        this.kind = kind;
    }

    static NgsiException badData(String detail) {
        return Kind.BAD_DATA.exception(detail);
    }

    static NgsiException notFound(String subject) {
        return Kind.NOT_FOUND.exception("There is no " + subject + ".");
    }

    static NgsiException unsupported(String subject) {
        return Kind.UNSUPPORTED.exception(subject + " is outside the supported subset of NGSI-LD.");
    }

    /** @param detail the message of the {@link Kind#BAD_DATA} error thrown if the condition is false */
    static void require(boolean condition, String detail) {
        if (!condition) {
            throw badData(detail);
        }
    }

    boolean is(Kind other) {
        return kind == other;
    }

    Map<String, Object> toJson() {
        return NgsiJson.of("type", kind.type, "title", kind.title, "status", kind.status, "detail", getMessage());
    }

    NgsiService.Response toResponse() {
        Map<String, String> headers = is(Kind.UNAVAILABLE) || is(Kind.NOT_LEADER)
                ? Map.of("Content-Type", NgsiMediaType.JSON.type, "Retry-After", "5")
                : Map.of("Content-Type", NgsiMediaType.JSON.type);
        return new NgsiService.Response(kind.status, headers, NgsiJson.write(toJson()));
    }
}

package org.chancery.twin.ngsi;

import java.util.Map;
import org.chancery.twin.Ngsi;

/** An NGSI-LD error, returned to the client as problem details (5.5.2, 5.5.3). */
final class Problem extends RuntimeException {

    private static final long serialVersionUID = 1;
    private static final int LONGEST_DETAIL = 1000;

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
        NOT_LEADING(503, "Service Unavailable", false),
        UNKNOWN_OUTCOME(504, "Gateway Timeout", false);

        private final int status;
        private final String title;
        private final String type;

        Kind(int status, String title) {
            this(status, title, true);
        }

        Kind(int status, String title, boolean ofTheStandard) {
            this.status = status;
            this.title = title;
            this.type = ofTheStandard ? "https://uri.etsi.org/ngsi-ld/errors/" + title : "about:blank";
        }

        Problem because(String detail) {
            return new Problem(this, detail.substring(0, Math.min(detail.length(), LONGEST_DETAIL)));
        }
    }

    private final Kind kind;

    private Problem(Kind kind, String detail) {
        super(detail, null, false, false);
        this.kind = kind;
    }

    static Problem bad(String detail) {
        return Kind.BAD_DATA.because(detail);
    }

    static Problem notFound(String what) {
        return Kind.NOT_FOUND.because("There is no " + what + ".");
    }

    static Problem unsupported(String what) {
        return Kind.UNSUPPORTED.because(what + " is outside the supported subset of NGSI-LD.");
    }

    /** @param detail the message of the {@link Kind#BAD_DATA} error thrown if the condition is false */
    static void require(boolean holds, String detail) {
        if (!holds) {
            throw bad(detail);
        }
    }

    boolean is(Kind other) {
        return kind == other;
    }

    Map<String, Object> json() {
        return Json.of("type", kind.type, "title", kind.title, "status", kind.status, "detail", getMessage());
    }

    Ngsi.Response response() {
        Map<String, String> headers = is(Kind.UNAVAILABLE) || is(Kind.NOT_LEADING)
                ? Map.of("Content-Type", Media.JSON.type, "Retry-After", "5")
                : Map.of("Content-Type", Media.JSON.type);
        return new Ngsi.Response(kind.status, headers, Json.write(json()));
    }
}

package org.chancery.engine.api;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An error reported by the engine. Unless it is {@link UnknownOutcome}, nothing was changed. The UI shows the message
 * for {@link #code()} from the bundle {@code org.chancery.engine.messages}, formatted with {@link #details()}.
 */
public abstract sealed class EngineException extends RuntimeException {

    private final String code;
    private final transient Map<String, Object> details;

    private EngineException(String code, Map<String, Object> details, @Nullable Throwable cause) {
        this(code, details, code + (details.isEmpty() ? "" : " " + details), cause);
    }

    private EngineException(String code, Map<String, Object> details, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.code = code;
        this.details = Map.copyOf(details);
    }

    /**
     * Returns the error itself if it is an engine error, and otherwise wraps it in {@link Failed}.
     *
     * @param what the failed operation, for the log
     */
    public static EngineException of(String what, Throwable error) {
        return error instanceof EngineException known ? known : new Failed(what, error);
    }

    public String code() {
        return code;
    }

    public Map<String, Object> details() {
        return details;
    }

    /** No majority of the ledger's voters is reachable. Nothing was changed; retry later. */
    public static final class NoQuorum extends EngineException {
        public NoQuorum(@Nullable Throwable cause) {
            super("no-quorum", Map.of(), cause);
        }
    }

    /** The node is replaying, or the command was based on stale state. Retry. */
    public static final class NotCurrent extends EngineException {

        private static final String NO_DATABASE = "no-database";

        public NotCurrent(@Nullable Throwable cause) {
            this("not-current", cause);
        }

        private NotCurrent(String code, @Nullable Throwable cause) {
            super(code, Map.of(), cause);
        }

        /**
         * This node's database is unreachable. The last request may have taken effect before the failure, so check the
         * state before retrying.
         */
        public static NotCurrent noDatabase(@Nullable Throwable cause) {
            return new NotCurrent(NO_DATABASE, cause);
        }

        /** Returns whether the cause is an unreachable database. */
        public boolean isDatabaseUnavailable() {
            return code().equals(NO_DATABASE);
        }
    }

    /** The disk is nearly full. Nothing was changed; writes resume automatically once space is available. */
    public static final class DiskFull extends EngineException {
        public DiskFull(@Nullable Throwable cause) {
            super("disk-full", Map.of(), cause);
        }
    }

    /**
     * This node's database has diverged from the ledger, so it rejects writes. Nothing was changed; use another node.
     */
    public static final class Diverged extends EngineException {
        public Diverged(@Nullable Throwable cause) {
            super("diverged", Map.of(), cause);
        }
    }

    /** The command may or may not have taken effect. Check the case before retrying. */
    public static final class UnknownOutcome extends EngineException {
        public UnknownOutcome(UUID recordId, @Nullable Throwable cause) {
            super("unknown-outcome", Map.of("record", RecordId.format(recordId)), cause);
        }
    }

    /** The user may not perform the operation. {@code code} identifies the rule that rejected it. */
    public static final class NotPermitted extends EngineException {
        public NotPermitted(String code, Map<String, Object> details) {
            super(code, details, null);
        }
    }

    /** Another user acted first. The details contain {@code by} (a person id) and {@code at} if known. */
    public static final class AlreadyDone extends EngineException {
        public AlreadyDone(String code, Map<String, Object> details) {
            super(code, details, null);
        }
    }

    /** The resource does not exist or is not visible to the user. */
    public static final class NotFound extends EngineException {
        public NotFound(String what, String id) {
            super("not-found", Map.of("what", what, "id", id), null);
        }
    }

    /** The input is invalid. Each problem identifies its field. */
    public static final class InvalidInput extends EngineException {
        private final transient List<Problem> problems;

        public InvalidInput(List<Problem> problems) {
            super("invalid-input", Map.of("problems", problems), null);
            this.problems = List.copyOf(problems);
        }

        /** Reports a single problem. */
        public InvalidInput(String field, String code, Map<String, Object> details) {
            this(List.of(new Problem(field, code, details)));
        }

        public List<Problem> problems() {
            return problems;
        }

        /**
         * A validation error in one field.
         *
         * @param field the field key; empty for the whole form
         * @param code the message bundle key
         * @param details the message arguments
         */
        public record Problem(String field, String code, Map<String, Object> details) {}
    }

    /** A model was rejected at deployment. Each finding identifies its element. */
    public static final class ModelRefused extends EngineException {
        private final transient List<Finding> findings;

        public ModelRefused(List<Finding> findings) {
            super("model-refused", Map.of("findings", findings), null);
            this.findings = List.copyOf(findings);
        }

        public List<Finding> findings() {
            return findings;
        }

        /**
         * One reason for rejecting a model.
         *
         * @param resource the model's file name
         * @param element the element id; empty for the whole file
         * @param code the message bundle key, e.g. {@code model.script}
         * @param details the message arguments
         */
        public record Finding(String resource, String element, String code, Map<String, Object> details) {}
    }

    /**
     * The command failed inside the engine; nothing was changed. The cause is only logged and appears in neither
     * {@link #code()} nor {@link #details()}, because database errors quote statements and their values.
     */
    public static final class Failed extends EngineException {

        /** @param what for the log: the failed operation and the underlying error message */
        public Failed(String what, @Nullable Throwable cause) {
            super("failed", Map.of(), "failed: " + what, cause);
        }

        private Failed(@Nullable Throwable cause, String code) {
            super(code, Map.of(), cause);
        }

        /** An automated step failed. The exception and its location are only logged. */
        public static Failed ofServiceTask(@Nullable Throwable cause) {
            return new Failed(cause, "service-task-failed");
        }
    }
}

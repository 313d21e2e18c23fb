package org.chancery.features.city.twin;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.api.Actor;

/**
 * The NGSI-LD API (ETSI GS CIM 009), modelled on its HTTP binding (clause 6). {@code docs/reference/ngsi-ld.md} lists the
 * supported subset. Users with access to the {@linkplain DigitalTwin#readModel read model} may read; city operators and
 * administrators may write. Thread-safe.
 */
public interface NgsiService {

    String ROOT = "/ngsi-ld/v1";

    /** The most entities in a city. */
    int MAX_ENTITIES = 200_000;

    /** The most entities in one batch operation. */
    int MAX_BATCH_SIZE = 1000;

    /** The most positions in one geometry. */
    int MAX_POSITIONS = 1000;

    /** Longer bodies are rejected, so a caller needs to read at most one byte more than this. */
    int MAX_BODY_BYTES = 1024 * 1024;

    /**
     * Handles a request. Errors are returned as problem details (5.5.3). A follower forwards writes to the leader,
     * waiting for an election if necessary.
     */
    Response handle(Actor actor, Request request);

    /**
     * Returns the last writes to an entity through this API, even if it was deleted. Writes by cases and by the
     * simulation are not included.
     *
     * @throws org.chancery.engine.api.EngineException as {@link DigitalTwin#readModel} does
     */
    Authorship authorship(Actor actor, String entity);

    /** @param by a person's pseudonym */
    record Write(String by, Instant at) {}

    /** @param topology the last change of links, reporting period, creation or deletion */
    record Authorship(Optional<Write> last, Optional<Write> topology) {}

    /** Returns the public {@code @context} named {@code core} or {@code city}. */
    Optional<String> context(String name);

    /**
     * Restricts the recipients of notifications.
     *
     * @param hosts the allowed hosts, each {@code host} or {@code host:port}
     * @param accounts resolves a subscription owner's pseudonym to the current actor; empty if the account no longer
     *     exists
     */
    record NotificationPolicy(List<String> hosts, Function<String, Optional<Actor>> accounts) {

        public static final NotificationPolicy NONE = new NotificationPolicy(List.of(), person -> Optional.empty());
    }

    /**
     * @param site the part of the request URL before {@link #ROOT}
     * @param target the path and query after it, still percent-encoded
     * @param headers keyed by lower-case name
     */
    record Request(String method, String site, String target, Map<String, String> headers, byte[] body) {

        /** Creates a request from within this process. */
        public static Request json(String method, String target, byte[] body) {
            return new Request(method, "", target, Map.of("content-type", "application/json"), body);
        }
    }

    /** @param body empty if there is none */
    record Response(int status, Map<String, String> headers, String body) {}
}

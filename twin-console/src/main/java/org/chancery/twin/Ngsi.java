package org.chancery.twin;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.Actor;

/**
 * The city by NGSI-LD (ETSI GS CIM 009), in the shape of its HTTP binding (clause 6); the subset is in {@code
 * docs/NGSI-LD.md}. Whoever has the {@linkplain Twin#mirror mirror} reads, city operators and administrators write.
 * Thread-safe.
 */
public interface Ngsi {

    String ROOT = "/ngsi-ld/v1";

    /** Longer bodies are refused, so one byte more is all that has to be read of them. */
    int MOST_BYTES = 1024 * 1024;

    /**
     * Refusals are answers too: problem details (5.5.3). A node of a cluster that does not lead takes a write to the one
     * that does, and waits out an election for it.
     */
    Response answer(Actor actor, Request request);

    /**
     * Who last wrote of an entity here, also of one that is gone. What cases and the simulation describe is not told.
     *
     * @throws org.chancery.engine.EngineException as {@link Twin#mirror} does
     */
    Authorship authorship(Actor actor, String entity);

    /** @param by a person's pseudonym */
    record Write(String by, Instant at) {}

    /** @param wiring the last that changed what only administrators may: links, period, that it is there at all */
    record Authorship(Optional<Write> last, Optional<Write> wiring) {}

    /** The {@code @context} called {@code core} or {@code city}, which anybody may read. */
    Optional<String> context(String name);

    /**
     * Who may be notified.
     *
     * @param hosts each {@code host} or {@code host:port}
     * @param accounts as whom the owner of a subscription acts now, by pseudonym; empty once they have no account
     */
    record Audience(List<String> hosts, Function<String, Optional<Actor>> accounts) {

        public static final Audience NOBODY = new Audience(List.of(), person -> Optional.empty());
    }

    /**
     * @param site what stands before {@link #ROOT} in the caller's address
     * @param target what stands after it, path and query, still percent-encoded
     * @param headers by their names in lower case
     */
    record Request(String method, String site, String target, Map<String, String> headers, byte[] body) {}

    /** @param body empty if there is none */
    record Response(int status, Map<String, String> headers, String body) {}
}

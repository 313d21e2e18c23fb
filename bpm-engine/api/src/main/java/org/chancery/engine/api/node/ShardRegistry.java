package org.chancery.engine.api.node;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;

/**
 * The shards of a cluster. Each has its own ledger, leader, engine and database, and every node hosts all of them. A
 * case is created in its jurisdiction's shard and never moves. Ledger indexes in audit trails and receipts refer to the
 * case's shard.
 *
 * <p>Thread-safe.
 */
public interface ShardRegistry {

    /** The initial shard. It serves every jurisdiction not assigned to another. */
    String MAIN = "main";

    /** Valid names for additional shards, e.g. {@code east}. A shard's case numbers end with its name. */
    String NAME_PATTERN = "[a-z][a-z0-9]{0,15}";

    /** Valid jurisdictions: a full code, or a prefix that matches all codes starting with it. */
    String JURISDICTION_PATTERN = "[A-Za-z0-9-]{1,32}";

    /**
     * The state of a shard on this node.
     *
     * @param jurisdictions sorted alphabetically; empty for the main shard
     * @param engine the shard's own engine, which callers must not close; empty until it has started
     * @param startupError for operators: the reason the last start failed; starts are retried indefinitely
     */
    record Shard(String name, List<String> jurisdictions, Optional<Engine> engine, Optional<String> startupError) {

        public Shard {
            jurisdictions = List.copyOf(jurisdictions);
        }
    }

    /** Returns the shards known to this node: the main shard, then the others by name. Never blocks. */
    List<Shard> all();

    /** Returns the main engine, followed by the running engines whose database is available. */
    default List<Engine> engines() {
        return all().stream()
                .flatMap(shard -> shard
                        .engine()
                        .filter(engine ->
                                shard.name().equals(MAIN) || engine.availability() != EngineAvailability.NO_DATABASE)
                        .stream())
                .toList();
    }

    /**
     * Returns a shard's own engine, always the same instance; callers must not close it. Waits a few seconds if the
     * shard is starting.
     *
     * @throws EngineException.NotFound if there is no such shard
     * @throws EngineException.NotCurrent if it is not running on this node
     */
    Engine engine(String name);

    /** Returns the name of the shard that a case number belongs to, whether or not the case exists. */
    String shardOf(String caseNumber);

    /**
     * Adds a shard permanently, without downtime; every node starts it within seconds. New applications for these
     * jurisdictions are routed to it. Idempotent.
     *
     * @param name see {@link #NAME_PATTERN}
     * @param jurisdictions at least one, see {@link #JURISDICTION_PATTERN}; must not overlap with another shard's
     * @throws EngineException.NotPermitted if the actor is not an administrator, or some node could not start the shard
     *     now
     * @throws EngineException.InvalidInput if {@code name} or {@code jurisdictions} is invalid; the problem identifies
     *     the field
     */
    void add(Actor administrator, String name, Set<String> jurisdictions);
}

package org.chancery.engine.shard;

import static org.chancery.engine.api.Actor.Role.ADMINISTRATOR;
import static org.chancery.engine.api.Permission.Check.NODE;

import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;

/** The decisions that the main shard makes for all shards. All calls are idempotent. */
public interface ShardCoordinator {

    /** See {@link org.chancery.engine.api.node.ShardRegistry#add}. */
    @Permission(roles = ADMINISTRATOR, denial = "shards.administrators-only")
    @Command("shards.add-shard")
    void addShard(Actor administrator, String name, Set<String> jurisdictions);

    /** Reserves a register key for a case in another shard; returns {@code false} if it is taken. */
    @Permission(NODE)
    @Command(value = "shards.reserve", onRetry = "reserve", readYourWrites = false)
    boolean reserve(Holder holder, String register, String key, String value);

    /**
     * Allocates a counter value for a case in another shard.
     *
     * @param ticket the idempotency key of this allocation
     */
    @Permission(NODE)
    @Command(value = "shards.next-number", onRetry = "nextNumber", readYourWrites = false)
    long nextNumber(Holder holder, String counter, String ticket);

    /** Combines {@link #nextNumber} and {@link #reserve} in one record, for {@link org.chancery.engine.api.bundle.KeyValueStore#issue}. */
    @Permission(NODE)
    @Command(value = "shards.issue", onRetry = "issue", readYourWrites = false)
    Optional<String> issue(Holder holder, String register, String prefix, String value, String ticket);

    /**
     * Identifies a case in a way that is stable across retries of its submission.
     *
     * @param filing the hash of the submission's idempotency key
     */
    record Holder(String shard, String filing) {}
}

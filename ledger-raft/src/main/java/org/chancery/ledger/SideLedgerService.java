package org.chancery.ledger;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Provides a group's side ledgers, which hold high-volume data. Each is a separate log with the same members and keys,
 * periodically {@linkplain SideLedgerAnchor anchored} in the main ledger. The main ledger also records which side
 * ledgers exist, so one can be added without downtime.
 *
 * <p>An entry's public part is one line of public text. Personal data must be encrypted with {@link Ledger#cipher} and
 * put in the private part. Entries are appended on the leader.
 *
 * <p>Thread-safe.
 */
public interface SideLedgerService {

    /** Type of the transition that creates a side ledger. */
    String ADDED = "ledger-added";

    /** Field of that transition: {@code true} for a shard ledger, otherwise absent. */
    String SHARD = "shard";

    /** Pattern of valid side ledger names, e.g. {@code readings}. */
    String NAME_PATTERN = "[a-z][a-z0-9-]{0,30}";

    /**
     * The status of a side ledger.
     *
     * @param log its origin, the first line of its checkpoints
     * @param keys verifier keys (C2SP signed-note) for its checkpoints: the main ledger's keys under another name
     * @param anchor the latest anchor that matches this member's copy
     * @param anchorError description of a mismatching anchor, if one was read since this member started
     * @param shard whether it holds cases; see {@link #addShardFields}
     */
    record Status(
            String log,
            List<String> keys,
            Optional<SideLedgerAnchor> anchor,
            Optional<String> anchorError,
            boolean shard) {}

    /** Returns this member's side ledgers by name. */
    SortedMap<String, Status> all();

    /** Returns a side ledger, always the same instance; empty until this member has read its creation record. */
    Optional<Ledger> ledger(String name);

    /**
     * Returns the fields of the {@link #ADDED} transition that makes all members create this side ledger.
     *
     * @throws IllegalArgumentException if the name is invalid
     * @throws LedgerException.NoQuorum if no majority can create it now, for example during an upgrade
     */
    Map<String, Object> addLedgerFields(String name);

    /**
     * Like {@link #addLedgerFields}, for a shard ledger, which holds cases. It has its own leader and
     * {@linkplain Ledger#messaging messaging}, and witnesses cosign and check it like the main ledger.
     *
     * @throws LedgerException.NoQuorum unless every member can create it now
     */
    Map<String, Object> addShardFields(String name);

    /** Returns new anchors for the side ledgers that have grown, for the main ledger's writer to record. */
    List<SideLedgerAnchor> pendingAnchors();

    /**
     * Returns a proof of a side ledger record up to a main checkpoint. The format is described in
     * {@code org.chancery.ledger.verify}.
     *
     * @return empty until the record is anchored, usually within a minute
     * @throws IllegalArgumentException if this member has no such ledger or entry
     */
    Optional<Receipt> receipt(String name, long index);

    /** Returns an instance without side ledgers. */
    static SideLedgerService none() {
        return EmptySideLedgerService.INSTANCE;
    }
}

package org.chancery.ledger;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One node's view of the organisations that share its main ledger. Thread-safe. */
public interface Consortium {

    /** Returns the roster in force; empty until the first is recorded. Without one, nothing is signed or validated. */
    Optional<MemberRoster> roster();

    /** Returns every recorded roster, the first one first. */
    List<MemberRoster> rosters();

    /** Returns this node's voter name. */
    String node();

    /** Signs with this node's key. The caller must have checked that the record is what its user asked for. */
    MemberSignature sign(MemberSignature.Claims claims);

    /**
     * Returns a 256-bit key that no other organisation has. It is created at first use, is part of this node's backups,
     * and stays the same when the node's other keys change.
     */
    byte[] secret();

    /** Returns the latest invalid entries that this node has received, newest first. */
    List<RejectedEntry> rejectedEntries();

    /** Returns the voters that this node neither follows nor votes for, because they have proposed invalid entries. */
    Set<String> excludedLeaders();
}

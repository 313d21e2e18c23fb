package org.chancery.ledger.witness;

import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks the comparison status of each peer witness. A peer that cannot be compared never counts as agreeing, and the
 * start of the failure is recorded. Thread-safe.
 */
final class Comparisons {

    private final Map<URI, Standing> peers = new LinkedHashMap<>();

    /**
     * @param found result of the last attempt
     * @param compared time of the last comparison; empty if none since this witness started
     * @param failing start of the current run of failures; empty if the last attempt succeeded
     */
    record Standing(URI peer, PeerComparison.Found found, Optional<Instant> compared, Optional<Instant> failing) {}

    /** Registers peers that have not been compared yet. */
    synchronized void expect(List<URI> named, Instant at) {
        for (URI peer : named) {
            note(new PeerComparison.Found.Unreadable(peer, "not queried yet"), at);
        }
    }

    /** Records an attempt and returns the new status. */
    synchronized Standing note(PeerComparison.Found found, Instant at) {
        Instant now = at.truncatedTo(ChronoUnit.SECONDS);
        Optional<Standing> before = Optional.ofNullable(peers.get(found.peer()));
        Standing standing = found.isCompared()
                ? new Standing(found.peer(), found, Optional.of(now), Optional.empty())
                : new Standing(
                        found.peer(),
                        found,
                        before.flatMap(Standing::compared),
                        before.flatMap(Standing::failing).or(() -> Optional.of(now)));
        peers.put(found.peer(), standing);
        return standing;
    }

    synchronized List<Standing> all() {
        return new ArrayList<>(peers.values());
    }
}

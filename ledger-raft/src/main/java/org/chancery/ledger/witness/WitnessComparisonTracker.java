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
public final class WitnessComparisonTracker {

    private final Map<URI, Status> peers = new LinkedHashMap<>();

    /**
     * @param result result of the last attempt
     * @param lastCompared time of the last comparison; empty if none since this witness started
     * @param failingSince start of the current run of failures; empty if the last attempt succeeded
     */
    public record Status(
            URI peer,
            SplitViewDetector.Result result,
            Optional<Instant> lastCompared,
            Optional<Instant> failingSince) {}

    /** Registers peers that have not been compared yet. */
    public synchronized void register(List<URI> newPeers, Instant at) {
        for (URI peer : newPeers) {
            record(new SplitViewDetector.Result.Unreadable(peer, "not queried yet"), at);
        }
    }

    /** Records an attempt and returns the new status. */
    public synchronized Status record(SplitViewDetector.Result result, Instant at) {
        Instant now = at.truncatedTo(ChronoUnit.SECONDS);
        Optional<Status> previous = Optional.ofNullable(peers.get(result.peer()));
        Status status = result.isCompared()
                ? new Status(result.peer(), result, Optional.of(now), Optional.empty())
                : new Status(
                        result.peer(),
                        result,
                        previous.flatMap(Status::lastCompared),
                        previous.flatMap(Status::failingSince).or(() -> Optional.of(now)));
        peers.put(result.peer(), status);
        return status;
    }

    synchronized List<Status> all() {
        return new ArrayList<>(peers.values());
    }
}

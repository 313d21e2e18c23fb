package org.chancery.engine.api.integrity;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.chancery.engine.api.Actor;

/**
 * Verifies that this node's database and the other nodes' state match the ledger. Rows are scanned continuously while
 * the node runs. Rows changed outside the engine are reported and can be restored.
 *
 * <p>Thread-safe.
 */
public interface IntegrityService {

    /** Returns the current status without blocking. It contains no row values, so it needs no authorisation. */
    Status status();

    /**
     * Returns the cells that differ, for at most {@link #MAX_REPORTED_ROWS} rows.
     *
     * @throws EngineException.NotPermitted unless the actor is an auditor or administrator
     */
    List<AuditReport.Difference> differences(Actor actor);

    /** Maximum number of rows reported in detail. Further rows are only counted. */
    int MAX_REPORTED_ROWS = 1_000;

    /** Scans every row now and returns the status when the scan finishes or the timeout elapses. */
    Status check(Duration timeout);

    /**
     * Restores the rows reported by {@link #differences} from the ledger. The actor, node, rows and reason are recorded
     * first. The node pauses briefly; transactions that started on the incorrect rows are rejected and not recorded.
     *
     * @param reason stored permanently in the ledger as plaintext
     * @return the number of rows restored
     * @throws EngineException.NotPermitted unless the actor is an administrator
     * @throws EngineException.NotFound if no row differs
     */
    int restore(Actor actor, String reason);

    /**
     * The integrity status of this node.
     *
     * @param checked when the last full scan ended; empty before the first
     * @param duration the duration of that scan
     * @param rows the number of rows it compared
     * @param differing rows that differ, including those found since; each missing, unexpected or unreadable table or
     *     column counts as one
     * @param state the state hash derived from the ledger; empty until it is loaded after start-up
     * @param nodes the comparison with each other member, by name
     * @param sinceLastScan the time since the last full scan ended, or since scanning started
     * @param failing whether scanning has failed since then
     */
    record Status(
            Optional<Instant> checked,
            Duration duration,
            long rows,
            long differing,
            Optional<StateHash> state,
            SortedMap<String, PeerComparison> nodes,
            Duration sinceLastScan,
            boolean failing) {

        private static final Duration STALE_AFTER = Duration.ofMinutes(10);

        /** Returns whether the results are recent and no difference is known on this or any other node. */
        public boolean isConsistent() {
            return !hasDifferences() && !isStale();
        }

        /** Returns whether any difference is known. */
        public boolean hasDifferences() {
            return differing > 0 || !nodes.values().stream().allMatch(PeerComparison::isConsistent);
        }

        /** Returns whether scanning is failing and no scan has finished for ten minutes. */
        public boolean isStale() {
            return failing && sinceLastScan.compareTo(STALE_AFTER) > 0;
        }
    }

    /**
     * The result of comparing another member's state with this node's.
     *
     * @param size the ledger size of both states
     * @param at the time of the last comparison
     * @param tables the tables that differ; empty if the states match; {@link #UNKNOWN_TABLES} if the member only
     *     recorded a different state hash in the ledger, which does not identify tables
     */
    record PeerComparison(long size, Instant at, List<String> tables) {

        public static final List<String> UNKNOWN_TABLES = List.of("*");

        public PeerComparison {
            tables = List.copyOf(tables);
        }

        public boolean isConsistent() {
            return tables.isEmpty();
        }
    }
}

package org.chancery.ledger.raft.keyadmin;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.raft.keys.KeyEntryIndex;
import org.chancery.ledger.raft.keys.LogKeyFiles;

/**
 * Manages a log's signing keys. Each change is a log entry that carries the signatures of the officers who authorised
 * it. The node must be stopped; its voters are started temporarily, without an engine. Repeating an interrupted call
 * completes it.
 */
public final class LogKeyAdmin {

    private LogKeyAdmin() {}

    /** Selects one of the keys that sign the log's checkpoints. */
    public sealed interface KeySlot {

        /** Ed25519, which every log has. */
        record Primary() implements KeySlot {}

        /** An additional key whose replacement is stored in a file. */
        record Additional(SigningConfig.Algorithm algorithm) implements KeySlot {}

        /**
         * The P-256 key whose replacement is in the configured token.
         *
         * @param label label of the new key, which must already exist there and differ from the current key
         */
        record InToken(String label) implements KeySlot {}
    }

    /** The reason for retiring a key. */
    public sealed interface Reason {

        /** Routine rotation. Requires one officer. */
        record Routine() implements Reason {}

        /** The key is lost. Requires one officer. */
        record Lost() implements Reason {}

        /** The key may have been compromised since the given time. Requires two officers. */
        record Compromised(Instant since) implements Reason {}
    }

    /**
     * An officer who authorises a change.
     *
     * @param name the name in the data directory's {@code officers.vkey}; it becomes public
     * @param file the officer's PKCS#12 key, with its password file next to it
     */
    public record Officer(String name, Path file) {}

    /**
     * The result of a key change.
     *
     * @param key the verifier key now active in the changed slot
     * @param entries indexes of the log entries that record the change
     */
    public record ChangeResult(String key, List<Long> entries) {}

    /**
     * The result of rebuilding {@code log.keys}.
     *
     * @param entries indexes of the entries whose receipts it holds
     * @param skipped key entries that the officers did not authorise
     */
    public record RebuildResult(List<Long> entries, List<Long> skipped) {
        public RebuildResult {
            entries = List.copyOf(entries);
            skipped = List.copyOf(skipped);
        }
    }

    /** Like {@link #rotate(LedgerNodeConfig, KeySlot, Reason, List, Clock)}, for the Ed25519 key. */
    public static ChangeResult rotate(LedgerNodeConfig config, Reason reason, List<Officer> officers, Clock clock) {
        return rotate(config, new KeySlot.Primary(), reason, officers, clock);
    }

    /**
     * Retires a slot's current key and activates a new one.
     *
     * @param config the node's configuration; for a token, still naming the old key
     * @throws LedgerException.Unavailable nothing was changed, or repeating the call resumes it; the message gives the
     *     cause
     */
    public static ChangeResult rotate(
            LedgerNodeConfig config, KeySlot slot, Reason reason, List<Officer> officers, Clock clock) {
        return new LogKeyRotation(config, clock).run(slot, reason, officers);
    }

    /**
     * Adds a signature algorithm to a non-empty log: generates a key or uses the token's, and records it. Requires one
     * officer.
     *
     * @param config the node's future configuration, including the algorithm
     * @throws LedgerException.Unavailable nothing was changed, or repeating the call resumes it; the message gives the
     *     cause
     */
    public static ChangeResult addAlgorithm(
            LedgerNodeConfig config, SigningConfig.Algorithm slot, List<Officer> officers, Clock clock) {
        return new SigningAlgorithmChange(config, slot, clock).add(officers);
    }

    /**
     * Removes an additional signature algorithm, records that and deletes its key. Verifiers that require it cannot
     * accept later receipts. Requires one officer.
     *
     * @return a result with the log's Ed25519 key
     * @throws LedgerException.Unavailable as {@link #addAlgorithm}
     */
    public static ChangeResult removeAlgorithm(
            LedgerNodeConfig config, SigningConfig.Algorithm slot, List<Officer> officers, Clock clock) {
        return new SigningAlgorithmChange(config, slot, clock).remove(officers);
    }

    /**
     * Records that a retired key was compromised.
     *
     * @param key text form of the key
     * @throws LedgerException.Unavailable nothing was changed; the message gives the cause
     */
    public static ChangeResult reportCompromised(
            LedgerNodeConfig config, String key, Instant since, List<Officer> officers, Clock clock) {
        return new LogKeyRotation(config, clock).reportCompromised(key, since, officers);
    }

    /**
     * Rebuilds a lost {@code log.keys} from the log, with receipts under the current key. Entries not authorised by the
     * node's officers are skipped. Receipts under earlier keys cannot be recreated, so a verifier that knows only an
     * earlier key must get the current one from another copy of the file or from the operator.
     *
     * @throws LedgerException.Unavailable nothing was written; the message gives the cause
     */
    public static RebuildResult rebuildHistory(LedgerNodeConfig config) {
        return new KeyHistoryRebuilder(config).run();
    }

    /**
     * Returns the content of {@code log.keys} to publish. Empty if the file is missing after a key change, or if a
     * cluster node cannot apply key entries because it lacks {@code officers.vkey}.
     *
     * @param data data directory of a running or stopped node
     */
    public static Optional<String> history(Path data) {
        return KeyEntryIndex.lacksOfficers(data) ? Optional.empty() : LogKeyFiles.publishedHistory(data);
    }

    /**
     * Loads an officer's key, creating it if necessary.
     *
     * @return its verifier key, for {@code officers.vkey}
     * @throws LedgerException.Unavailable if the name is invalid or the file is unusable
     */
    public static String loadOrCreateOfficerKey(Officer officer) {
        KeyChangeAuthorization.requireValidName(officer.name());
        FileSigningKey key = FileSigningKey.open(officer.file(), KeyChangeAuthorization.ROLE, officer.name());
        return key.verifierKey().text();
    }
}

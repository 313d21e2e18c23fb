package org.chancery.ledger.raft.keyadmin;

import static org.chancery.ledger.raft.keyadmin.KeyChangeAuthorization.rejection;

import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.Pkcs11SigningKey;
import org.chancery.ledger.raft.keys.GroupKeyManager;
import org.chancery.ledger.raft.keys.LogKeyFiles;
import org.chancery.ledger.raft.membership.ClusterFile;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.VerifierKey;

/**
 * A new log signing key that has been created and recorded on disk as pending.
 *
 * @param pending its location and the previous key
 * @param oldConfig the configuration that signs with the old key
 * @param newConfig the configuration that signs with the new key
 */
record PreparedLogKey(
        LogKeyFiles files,
        LogKeyFiles.PendingKey pending,
        VerifierKey key,
        LedgerNodeConfig oldConfig,
        LedgerNodeConfig newConfig) {

    /** @throws LedgerException.Unavailable if the slot has no such key to rotate; nothing was changed */
    static PreparedLogKey of(
            LedgerNodeConfig config, LogKeyAdmin.KeySlot slot, LogKeyAdmin.Reason reason, VoterDirectory voter) {
        return switch (slot) {
            case LogKeyAdmin.KeySlot.Primary primary -> main(config, reason, voter);
            case LogKeyAdmin.KeySlot.Additional(SigningConfig.Algorithm algorithm) ->
                inFile(config, algorithm, reason, voter);
            case LogKeyAdmin.KeySlot.InToken(String label) -> inToken(config, label, reason, voter);
        };
    }

    static SignatureAlgorithm algorithm(LogKeyAdmin.KeySlot slot) {
        return switch (slot) {
            case LogKeyAdmin.KeySlot.Primary primary -> SignatureAlgorithm.ED25519;
            case LogKeyAdmin.KeySlot.Additional(SigningConfig.Algorithm algorithm) ->
                GroupKeyManager.toSignatureAlgorithm(algorithm);
            case LogKeyAdmin.KeySlot.InToken token -> SignatureAlgorithm.P256;
        };
    }

    /** Returns the compromise time, if that is the reason for the rotation. */
    static Optional<Instant> compromisedSince(LogKeyAdmin.Reason reason) {
        return reason instanceof LogKeyAdmin.Reason.Compromised(Instant since) ? Optional.of(since) : Optional.empty();
    }

    private static PreparedLogKey main(LedgerNodeConfig config, LogKeyAdmin.Reason reason, VoterDirectory voter) {
        LogKeyFiles files = LogKeyFiles.main(config.data());
        LogKeyFiles.PendingKey pending = pendingFileKey(files, reason, voter);
        VerifierKey key = LogSigningKeys.open(voter.logKey(pending.file()), config.origin())
                .verifierKey();
        return new PreparedLogKey(files, pending, key, config, config);
    }

    private static PreparedLogKey inFile(
            LedgerNodeConfig config,
            SigningConfig.Algorithm algorithm,
            LogKeyAdmin.Reason reason,
            VoterDirectory voter) {
        SignatureAlgorithm slot = GroupKeyManager.toSignatureAlgorithm(algorithm);
        if (slot == SignatureAlgorithm.P256 && config.signing().token().isPresent()) {
            throw rejection("the P-256 key is in a token, which generates its own keys. Create one there under a"
                    + " new label (docs/how-to/manage-keys.md), then repeat the command with --label LABEL");
        }
        if (!config.signing().additional().contains(algorithm)) {
            throw rejection("the log is not configured to sign with " + slot.label()
                    + " (chancery.signatures.additional). Use the settings that the node is started with");
        }
        LogKeyFiles files = new LogKeyFiles(config.data(), slot);
        if (reason instanceof LogKeyAdmin.Reason.Routine && files.isInToken()) {
            throw rejection(
                    "the current key is in a token and must sign the entry that announces the next one. Configure the"
                            + " token and give --label LABEL, or, if the token is gone, report the key as lost");
        }
        LogKeyFiles.PendingKey pending = pendingFileKey(files, reason, voter);
        VerifierKey key = LogSigningKeys.openAdditional(voter.logKey(pending.file()), config.origin(), slot)
                .verifierKey();
        return new PreparedLogKey(files, pending, key, config, config);
    }

    private static PreparedLogKey inToken(
            LedgerNodeConfig config, String label, LogKeyAdmin.Reason reason, VoterDirectory voter) {
        ClusterFile.requireStandalone(
                config.data(),
                "Its nodes locate a token key through their settings, which cannot be changed on all nodes at once");
        SigningConfig.Token token = config.signing()
                .token()
                .orElseThrow(() -> rejection("no token is configured (chancery.signatures.token.…)"));
        LogKeyFiles files = new LogKeyFiles(config.data(), SignatureAlgorithm.P256);
        VerifierKey previous =
                files.pending().map(LogKeyFiles.PendingKey::previous).orElseGet(files::currentKey);
        VerifierKey key =
                Pkcs11SigningKey.open(token.withLabel(label), config.origin()).verifierKey();
        if (key.equals(previous)) {
            throw rejection("the token's key '" + label
                    + "' is already the active key. Create another one there under a new label"
                    + " (docs/how-to/manage-keys.md), and use that");
        }
        if (files.isRevoked(key)) {
            throw rejection(
                    "the token's key '" + label + "' was revoked by a log entry, and anything it signs"
                            + " is rejected. Create another one there under a new label (docs/how-to/manage-keys.md), and use that");
        }
        LogKeyFiles.PendingKey pending = findResumable(
                        files, started -> started.file().equals(LogKeyFiles.tokenLocation(label)))
                .orElseGet(() -> files.writePending(
                        voter,
                        new LogKeyFiles.PendingKey(
                                LogKeyFiles.tokenLocation(label), files.currentKey(), compromisedSince(reason))));
        Set<SigningConfig.Algorithm> additional = config.signing().additional();
        LedgerNodeConfig old = files.isInToken()
                ? config
                : config.withSigning(new SigningConfig(withP256(additional), Optional.empty()));
        SigningConfig newSigning = new SigningConfig(additional, Optional.of(token.withLabel(label)));
        return new PreparedLogKey(files, pending, key, old, config.withSigning(newSigning));
    }

    /** After a compromise, reuses only a pending key created for it: any other was stored with the stolen key. */
    private static LogKeyFiles.PendingKey pendingFileKey(
            LogKeyFiles files, LogKeyAdmin.Reason reason, VoterDirectory voter) {
        Optional<Instant> compromisedSince = compromisedSince(reason);
        return findResumable(
                        files,
                        started -> !LogKeyFiles.isInToken(started.file())
                                && (compromisedSince.isEmpty() || compromisedSince.equals(started.compromisedSince())))
                .orElseGet(() -> files.writePending(
                        voter, new LogKeyFiles.PendingKey(files.newFileName(), files.currentKey(), compromisedSince)));
    }

    /** Finds a matching rotation to resume. A different one is abandoned, unless its key is already active. */
    private static Optional<LogKeyFiles.PendingKey> findResumable(
            LogKeyFiles files, Predicate<LogKeyFiles.PendingKey> matches) {
        Optional<LogKeyFiles.PendingKey> pending = files.pending();
        Optional<LogKeyFiles.PendingKey> conflicting = pending.filter(matches.negate());
        if (conflicting.filter(files::isInUse).isPresent()) {
            throw rejection("a change to " + conflicting.get().file()
                    + " is incomplete, and that key is already active. Repeat that command first, then this one");
        }
        return conflicting.isPresent() ? Optional.empty() : pending;
    }

    private static Set<SigningConfig.Algorithm> withP256(Set<SigningConfig.Algorithm> additional) {
        Set<SigningConfig.Algorithm> all = EnumSet.of(SigningConfig.Algorithm.P256);
        all.addAll(additional);
        return all;
    }
}

package org.chancery.ledger.raft;

import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LogKeys;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.Signing;
import org.chancery.ledger.log.LogKey;
import org.chancery.ledger.log.TokenKey;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.VerifierKey;

/**
 * A new log signing key that has been created and recorded on disk as pending.
 *
 * @param next its location and the previous key
 * @param before the configuration that signs with the old key
 * @param after the configuration that signs with the new key
 */
record NewKey(KeyFiles files, KeyFiles.Next next, VerifierKey key, QuorumConfig before, QuorumConfig after) {

    /** @throws LedgerException.Unavailable if the slot has no such key to rotate; nothing was changed */
    static NewKey of(QuorumConfig config, LogKeys.Line line, LogKeys.Reason reason, VoterFolder voter) {
        return switch (line) {
            case LogKeys.Line.Main main -> main(config, reason, voter);
            case LogKeys.Line.Further(Signing.Algorithm algorithm) -> inFile(config, algorithm, reason, voter);
            case LogKeys.Line.InToken(String label) -> inToken(config, label, reason, voter);
        };
    }

    static SignatureAlgorithm algorithm(LogKeys.Line line) {
        return switch (line) {
            case LogKeys.Line.Main main -> SignatureAlgorithm.ED25519;
            case LogKeys.Line.Further(Signing.Algorithm algorithm) -> SharedKeys.line(algorithm);
            case LogKeys.Line.InToken token -> SignatureAlgorithm.P256;
        };
    }

    /** Returns the compromise time, if that is the reason for the rotation. */
    static Optional<Instant> theft(LogKeys.Reason reason) {
        return reason instanceof LogKeys.Reason.Compromised(Instant since) ? Optional.of(since) : Optional.empty();
    }

    private static NewKey main(QuorumConfig config, LogKeys.Reason reason, VoterFolder voter) {
        KeyFiles files = KeyFiles.main(config.data());
        KeyFiles.Next next = nextFile(files, reason, voter);
        VerifierKey key =
                LogKey.open(voter.logKey(next.file()), config.origin()).verifierKey();
        return new NewKey(files, next, key, config, config);
    }

    private static NewKey inFile(
            QuorumConfig config, Signing.Algorithm algorithm, LogKeys.Reason reason, VoterFolder voter) {
        SignatureAlgorithm line = SharedKeys.line(algorithm);
        if (line == SignatureAlgorithm.P256 && config.signing().token().isPresent()) {
            throw refused("the P-256 key is in a token, which generates its own keys. Create one there under a"
                    + " new label (OPERATING, keys), then repeat the command with --label LABEL");
        }
        if (!config.signing().further().contains(algorithm)) {
            throw refused("the log is not configured to sign with " + line.label()
                    + " (chancery.signatures.further). Use the settings that the node is started with");
        }
        KeyFiles files = new KeyFiles(config.data(), line);
        if (reason instanceof LogKeys.Reason.Routine && files.isInToken()) {
            throw refused("the current key is in a token and must sign the entry that announces the next one. Configure the"
                    + " token and give --label LABEL, or, if the token is gone, report the key as lost");
        }
        KeyFiles.Next next = nextFile(files, reason, voter);
        byte[] key =
                LogKey.further(voter.logKey(next.file()), config.origin(), line).publicKey();
        return new NewKey(files, next, new VerifierKey(config.origin(), line, key), config, config);
    }

    private static NewKey inToken(QuorumConfig config, String label, LogKeys.Reason reason, VoterFolder voter) {
        ClusterFile.requireNone(
                config.data(),
                "Its nodes locate a token key through their settings, which cannot be changed on all nodes at once");
        Signing.Token token = config.signing()
                .token()
                .orElseThrow(() -> refused("no token is configured (chancery.signatures.token.…)"));
        KeyFiles files = new KeyFiles(config.data(), SignatureAlgorithm.P256);
        VerifierKey before = files.next().map(KeyFiles.Next::before).orElseGet(files::present);
        byte[] publicKey = TokenKey.open(token.labelled(label), config.origin()).publicKey();
        VerifierKey key = new VerifierKey(config.origin(), SignatureAlgorithm.P256, publicKey);
        if (key.equals(before)) {
            throw refused("the token's key '" + label
                    + "' is already the active key. Create another one there under a new label (OPERATING,"
                    + " keys), and use that");
        }
        if (files.hasEnded(key)) {
            throw refused(
                    "the token's key '" + label + "' was revoked by a log entry, and anything it signs"
                            + " is rejected. Create another one there under a new label (OPERATING, keys), and use that");
        }
        KeyFiles.Next next = underWay(files, begun -> begun.file().equals(KeyFiles.inToken(label)))
                .orElseGet(() ->
                        files.begin(voter, new KeyFiles.Next(KeyFiles.inToken(label), files.present(), theft(reason))));
        Set<Signing.Algorithm> further = config.signing().further();
        QuorumConfig old =
                files.isInToken() ? config : config.signingWith(new Signing(inFiles(further), Optional.empty()));
        Signing under = new Signing(further, Optional.of(token.labelled(label)));
        return new NewKey(files, next, key, old, config.signingWith(under));
    }

    /** After a compromise, reuses only a pending key created for it: any other was stored with the stolen key. */
    private static KeyFiles.Next nextFile(KeyFiles files, LogKeys.Reason reason, VoterFolder voter) {
        Optional<Instant> theft = theft(reason);
        return underWay(
                        files,
                        begun -> !KeyFiles.isInToken(begun.file()) && (theft.isEmpty() || theft.equals(begun.theft())))
                .orElseGet(() -> files.begin(voter, new KeyFiles.Next(files.fresh(), files.present(), theft)));
    }

    /** Finds a matching rotation to resume. A different one is abandoned, unless its key is already active. */
    private static Optional<KeyFiles.Next> underWay(KeyFiles files, Predicate<KeyFiles.Next> fits) {
        Optional<KeyFiles.Next> next = files.next();
        Optional<KeyFiles.Next> elsewhere = next.filter(fits.negate());
        if (elsewhere.filter(files::isInUse).isPresent()) {
            throw refused("a change to " + elsewhere.get().file()
                    + " is incomplete, and that key is already active. Repeat that command first, then this one");
        }
        return elsewhere.isPresent() ? Optional.empty() : next;
    }

    private static Set<Signing.Algorithm> inFiles(Set<Signing.Algorithm> further) {
        Set<Signing.Algorithm> all = EnumSet.of(Signing.Algorithm.P256);
        all.addAll(further);
        return all;
    }

    private static LedgerException.Unavailable refused(String why) {
        return new LedgerException.Unavailable("The key was not changed: " + why + ".", null);
    }
}

package org.chancery.ledger.raft.keyadmin;

import java.time.Clock;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.NoteSigner;
import org.chancery.ledger.log.Pkcs11SigningKey;
import org.chancery.ledger.raft.group.SigningKeyPreconditions;
import org.chancery.ledger.raft.keys.GroupKeyManager;
import org.chancery.ledger.raft.keys.LogKeyFiles;
import org.chancery.ledger.raft.membership.ClusterFile;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.VerifierKey;

/**
 * Adds or removes P-256 or SM2 checkpoint signatures on a non-empty log. The first start needs no authorisation, since
 * the log has no verifiers yet and {@code log.vkey} lists all its keys. Later changes must be announced in an entry,
 * for verifiers that require the algorithm.
 */
final class SigningAlgorithmChange {

    private final LedgerNodeConfig config;
    private final LogKeyRotation rotation;
    private final SigningConfig.Algorithm algorithm;
    private final LogKeyFiles files;

    /** @throws LedgerException.Unavailable on a cluster node, whose algorithms are fixed at bootstrap */
    SigningAlgorithmChange(LedgerNodeConfig config, SigningConfig.Algorithm algorithm, Clock clock) {
        ClusterFile.requireStandalone(
                config.data(),
                "A cluster's signature algorithms are fixed when it is created and cannot be changed yet");
        this.config = config;
        this.rotation = new LogKeyRotation(config, clock);
        this.algorithm = algorithm;
        this.files = new LogKeyFiles(config.data(), GroupKeyManager.toSignatureAlgorithm(algorithm));
    }

    /** See {@link LogKeyAdmin#addAlgorithm}. */
    LogKeyAdmin.ChangeResult add(List<LogKeyAdmin.Officer> officers) {
        KeyChangeAuthorization change = KeyChangeAuthorization.of(config.origin(), files.officersFile(), officers, 1);
        rotation.requireLog();
        if (!SigningKeyPreconditions.isConfigured(config.signing(), algorithm)) {
            throw rejection("the settings do not enable this algorithm (chancery.signatures.additional)");
        }
        if (files.pending().isEmpty()) {
            SigningKeyPreconditions.requireAnnounced(config.data());
            if (files.findCurrentKey().isPresent()) {
                throw rejection("the log signs with it already");
            }
        }
        VoterDirectory voter = rotation.directories().getFirst();
        LogKeyFiles.PendingKey next = files.pending()
                .orElseGet(() -> files.writePending(
                        voter, keyLocation(), LogKeyFiles.main(config.data()).currentKey()));
        VerifierKey key = openKey(voter, next).verifierKey();
        files.writeCurrent(next.file(), key);
        List<Long> entries =
                rotation.append(config, change, List.of(List.of(new KeyEvent.Added(key, next.previous()))), false);
        files.finish(next, rotation.directories());
        return new LogKeyAdmin.ChangeResult(key.text(), entries);
    }

    private Optional<SigningConfig.Token> token() {
        return config.signing().token().filter(token -> algorithm == SigningConfig.Algorithm.P256);
    }

    private String keyLocation() {
        return token().map(token -> LogKeyFiles.tokenLocation(token.key())).orElseGet(files::newFileName);
    }

    private NoteSigner openKey(VoterDirectory voter, LogKeyFiles.PendingKey next) {
        return token().isPresent()
                ? Pkcs11SigningKey.open(token().get(), config.origin())
                : LogSigningKeys.openAdditional(voter.logKey(next.file()), config.origin(), files.algorithm());
    }

    /** See {@link LogKeyAdmin#removeAlgorithm}. */
    LogKeyAdmin.ChangeResult remove(List<LogKeyAdmin.Officer> officers) {
        KeyChangeAuthorization change = KeyChangeAuthorization.of(config.origin(), files.officersFile(), officers, 1);
        rotation.requireLog();
        SigningKeyPreconditions.requireAnnounced(config.data());
        if (files.findCurrentKey().isEmpty()) {
            throw rejection("the log does not sign with it");
        }
        VerifierKey key = files.currentKey();
        // sign without this algorithm: a retirement is accepted under any other key
        Set<SigningConfig.Algorithm> others = EnumSet.noneOf(SigningConfig.Algorithm.class);
        others.addAll(config.signing().additional());
        others.remove(algorithm);
        SigningConfig remaining = new SigningConfig(
                others,
                algorithm == SigningConfig.Algorithm.P256
                        ? Optional.empty()
                        : config.signing().token());
        List<Long> entries = rotation.append(
                config.withSigning(remaining), change, List.of(List.of(new KeyEvent.Retired(key))), false);
        files.removeAlgorithm(rotation.directories());
        return new LogKeyAdmin.ChangeResult(
                LogKeyFiles.main(config.data()).currentKey().text(), entries);
    }

    private static LedgerException.Unavailable rejection(String reason) {
        return new LedgerException.Unavailable("Nothing was changed: " + reason + ".");
    }
}

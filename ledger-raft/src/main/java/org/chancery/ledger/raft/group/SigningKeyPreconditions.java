package org.chancery.ledger.raft.group;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.ledger.raft.keys.GroupKeyManager;
import org.chancery.ledger.raft.keys.LogKeyFiles;
import org.chancery.ledger.verify.SignatureAlgorithm;

/** Checks that the signing keys on disk match the log and the settings, before voters start or a key changes. */
public final class SigningKeyPreconditions {

    private SigningKeyPreconditions() {}

    /**
     * Checks that no rotation is half done, leaving an unannounced or compromised key active. Verifiers would treat its
     * signatures as forged.
     *
     * @throws LedgerException.Unavailable if one is
     */
    public static void requireAnnounced(Path data) {
        requireNone(LogKeyFiles.unannounced(data));
    }

    /** Like {@link #requireAnnounced}, given the algorithms whose rotation is half done. */
    public static void requireNone(Set<SignatureAlgorithm> unannounced) {
        if (!unannounced.isEmpty()) {
            throw new LedgerException.Unavailable(
                    "A log key change is incomplete, and new signatures would look forged. Nothing"
                            + " is lost: repeat the same ./chancery keys … command, then start again"
                            + " (docs/how-to/manage-keys.md).");
        }
    }

    /** @throws LedgerException.Unavailable if the configured algorithms differ from the recorded ones */
    static void requireSettingsMatchLog(LedgerNodeConfig config) {
        if (!LocalVoterGroup.isInitialized(config) && !ClusterSetup.isNode(config.data())) {
            return; // a new standalone log; a cluster's algorithms are already fixed at bootstrap
        }
        for (SigningConfig.Algorithm algorithm : SigningConfig.Algorithm.values()) {
            SignatureAlgorithm signatureAlgorithm = GroupKeyManager.toSignatureAlgorithm(algorithm);
            boolean signs = new LogKeyFiles(config.data(), signatureAlgorithm)
                    .findCurrentKey()
                    .isPresent();
            if (isConfigured(config.signing(), algorithm) && !signs) {
                throw settingsMismatch(
                        signatureAlgorithm,
                        "The settings enable %s signatures, which this log has not used so far",
                        "add-algorithm");
            }
            if (!isConfigured(config.signing(), algorithm) && signs) {
                throw settingsMismatch(
                        signatureAlgorithm,
                        "The log also signs with %s, but the settings no longer enable it",
                        "remove-algorithm");
            }
        }
    }

    private static LedgerException.Unavailable settingsMismatch(
            SignatureAlgorithm signatureAlgorithm, String problem, String change) {
        return new LedgerException.Unavailable(
                problem.formatted(signatureAlgorithm.label().toUpperCase(Locale.ROOT))
                        + " (chancery.signatures.…). Verifiers that require it must learn of the change from an entry. Nothing"
                        + " was changed: revert the setting, or have an officer authorise it: ./chancery keys " + change
                        + " --algorithm " + signatureAlgorithm.label()
                        + " --officer NAME=FILE (docs/how-to/manage-keys.md).");
    }

    /** Returns whether the settings enable an algorithm, with a key file or a token. */
    public static boolean isConfigured(SigningConfig signing, SigningConfig.Algorithm algorithm) {
        return signing.additional().contains(algorithm)
                || algorithm == SigningConfig.Algorithm.P256 && signing.token().isPresent();
    }
}

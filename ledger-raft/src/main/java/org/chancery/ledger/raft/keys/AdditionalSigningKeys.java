package org.chancery.ledger.raft.keys;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.NoteSigner;
import org.chancery.ledger.log.Pkcs11SigningKey;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.VerifierKey;

/**
 * Manages a log's additional P-256 and SM2 keys. A key is generated on the first start with its algorithm. After that
 * it is never regenerated or replaced unless a log entry records the change.
 */
public final class AdditionalSigningKeys {

    private final Path data;
    private final String origin;
    private final List<VoterDirectory> voters;

    public AdditionalSigningKeys(Path data, String origin, List<VoterDirectory> voters) {
        this.data = data;
        this.origin = origin;
        this.voters = List.copyOf(voters);
    }

    /**
     * Opens the algorithm's key and copies it to the voters that lack it.
     *
     * @param hasEntries whether the log has entries
     * @throws LedgerException.Unavailable if the log already uses the algorithm and its key is missing or different
     */
    public FileSigningKey openFileKey(SignatureAlgorithm algorithm, boolean hasEntries) {
        LogKeyFiles files = new LogKeyFiles(data, algorithm);
        boolean established = hasEntries && files.findCurrentKey().isPresent();
        if (established && files.isInToken()) {
            throw keyError(
                    algorithm,
                    "its key is in a token, and none is configured",
                    "Configure the token again (chancery.signatures.token.…)");
        }
        String file = files.current();
        List<Path> all = voters.stream().map(voter -> voter.logKey(file)).toList();
        Optional<Path> found = all.stream().filter(Files::exists).findFirst();
        if (established && found.isEmpty()) {
            throw keyError(
                    algorithm,
                    "its key is in no voter's directory (keys/" + file + " in " + data + "/voter-*)",
                    "Put keys/" + file + " and its password back from a backup of any voter");
        }
        FileSigningKey key = LogSigningKeys.openAdditional(found.orElse(all.getFirst()), origin, algorithm);
        pin(files, file, key, hasEntries, "Restore the previous key: keys/" + file + " and its password");
        all.stream().filter(Files::notExists).forEach(key::copyTo);
        return key;
    }

    /** @throws LedgerException.Unavailable if the log has signed with P-256 under another key */
    void registerTokenKey(Pkcs11SigningKey key, SigningConfig.Token location, boolean hasEntries) {
        LogKeyFiles files = new LogKeyFiles(data, SignatureAlgorithm.P256);
        pin(
                files,
                LogKeyFiles.tokenLocation(location.key()),
                key,
                hasEntries,
                "Configure the previous key again (chancery.signatures.token.key and related settings). To use a new key"
                        + " in the token, run ./chancery keys rotate --algorithm p-256 --label LABEL");
    }

    private void pin(LogKeyFiles files, String location, NoteSigner key, boolean hasEntries, String remedy) {
        VerifierKey opened = key.verifierKey();
        Optional<VerifierKey> known = files.findCurrentKey();
        if (hasEntries && known.filter(before -> !before.equals(opened)).isPresent()) {
            throw keyError(
                    key.algorithm(),
                    "the current key (" + opened.text() + ") differs from the previous one ("
                            + known.get().text() + ")",
                    remedy);
        }
        files.writeCurrent(location, opened);
    }

    private static LedgerException.Unavailable keyError(SignatureAlgorithm algorithm, String problem, String remedy) {
        return new LedgerException.Unavailable(
                "The log has signed with " + algorithm.label().toUpperCase(Locale.ROOT) + ", but " + problem
                        + ". A new key that no entry announces would look forged. Nothing was changed: "
                        + remedy + ", then start again. If no copy is left: ./chancery keys lost --algorithm "
                        + algorithm.label() + " (docs/how-to/manage-keys.md).");
    }
}

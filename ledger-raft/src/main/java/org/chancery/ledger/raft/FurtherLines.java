package org.chancery.ledger.raft;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Signing;
import org.chancery.ledger.log.LogKey;
import org.chancery.ledger.log.NoteSigner;
import org.chancery.ledger.log.SigningKey;
import org.chancery.ledger.log.TokenKey;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.VerifierKey;

/**
 * Manages a log's additional P-256 and SM2 keys. A key is generated on the first start with its algorithm. After that
 * it is never regenerated or replaced unless a log entry records the change.
 */
final class FurtherLines {

    private final Path data;
    private final String origin;
    private final List<VoterFolder> voters;

    FurtherLines(Path data, String origin, List<VoterFolder> voters) {
        this.data = data;
        this.origin = origin;
        this.voters = List.copyOf(voters);
    }

    /**
     * Opens the algorithm's key and copies it to the voters that lack it.
     *
     * @param begun whether the log has entries
     * @throws LedgerException.Unavailable if the log already uses the algorithm and its key is missing or different
     */
    SigningKey inFiles(SignatureAlgorithm line, boolean begun) {
        KeyFiles files = new KeyFiles(data, line);
        boolean had = begun && files.known().isPresent();
        if (had && files.isInToken()) {
            throw refused(
                    line,
                    "its key is in a token, and none is configured",
                    "Configure the token again (chancery.signatures.token.…)");
        }
        String file = files.current();
        List<Path> all = voters.stream().map(voter -> voter.logKey(file)).toList();
        Optional<Path> found = all.stream().filter(Files::exists).findFirst();
        if (had && found.isEmpty()) {
            throw refused(
                    line,
                    "its key is in no voter's directory (keys/" + file + " in " + data + "/voter-*)",
                    "Put keys/" + file + " and its password back from a backup of any voter");
        }
        SigningKey key = LogKey.further(found.orElse(all.getFirst()), origin, line);
        keep(files, file, key, begun, "Restore the previous key: keys/" + file + " and its password");
        all.stream().filter(Files::notExists).forEach(key::copyTo);
        return key;
    }

    /** @throws LedgerException.Unavailable if the log has signed with P-256 under another key */
    void inToken(TokenKey key, Signing.Token place, boolean begun) {
        KeyFiles files = new KeyFiles(data, SignatureAlgorithm.P256);
        keep(
                files,
                KeyFiles.inToken(place.key()),
                key,
                begun,
                "Configure the previous key again (chancery.signatures.token.key and related settings). To use a new key"
                        + " in the token, run ./chancery keys rotate --line p-256 --label LABEL");
    }

    private void keep(KeyFiles files, String place, NoteSigner key, boolean begun, String remedy) {
        VerifierKey opened = new VerifierKey(origin, key.algorithm(), key.publicKey());
        Optional<VerifierKey> known = files.known();
        if (begun && known.filter(before -> !before.equals(opened)).isPresent()) {
            throw refused(
                    key.algorithm(),
                    "the current key (" + opened.text() + ") differs from the previous one ("
                            + known.get().text() + ")",
                    remedy);
        }
        files.keep(place, opened);
    }

    private static LedgerException.Unavailable refused(SignatureAlgorithm line, String what, String remedy) {
        return new LedgerException.Unavailable(
                "The log has signed with " + line.label().toUpperCase(Locale.ROOT) + ", but " + what
                        + ". A new key that no entry announces would look forged. Nothing was changed: "
                        + remedy + ", then start again. If no copy is left: ./chancery keys lost --line "
                        + line.label() + " (OPERATING, keys).",
                null);
    }
}

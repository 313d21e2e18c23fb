package org.chancery.ledger.raft.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.KeystoreSecret;
import org.chancery.ledger.raft.keys.LogKeyFiles;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.VerifierKey;

/**
 * Installs the log keys that a joining node receives from an {@link JoinRequestHandler}: only those listed in the
 * {@code log.vkey} on which two members agree. Other key files differ even between honest nodes, so none is trusted.
 * {@code log.keys} is fetched later and verified against the local log ({@code LogKeyCoordinator}).
 *
 * @param id the node's name
 */
record JoinLogKeyInstaller(Path data, String id) {

    static final String PUBLIC_KEYS_FILE = "log.vkey";

    /** Returns whether the path holds a log key, the active key pointer or the key history. */
    boolean isLogKeyFile(String path) {
        String name = path.toLowerCase(Locale.ROOT); // some file systems are case-insensitive
        return name.startsWith(keysPrefix() + "log") || name.startsWith("log.") && !JoinRequestHandler.isCritical(path);
    }

    /**
     * Installs the keys after {@code log.vkey} is written. Missing keys are requested at runtime
     * ({@code ClusterLogKeyManager}).
     */
    void install(Collection<Map<String, byte[]>> responses) {
        if (responses.stream().allMatch(this::needsAnotherSecret)) {
            throw new LedgerException.Unavailable(
                    "The cluster's keys need another keystore secret. The node was not completed: remove it from the"
                            + " cluster, then join again with a new directory and the secret of the other nodes");
        }
        VoterDirectory directory = new VoterDirectory(data.resolve(id));
        for (SignatureAlgorithm algorithm : SignatureAlgorithm.values()) {
            LogKeyFiles keyFiles = new LogKeyFiles(data, algorithm);
            keyFiles.publishedKey().ifPresent(key -> {
                String file =
                        findInResponses(keyFiles, key, responses, directory).orElseGet(keyFiles::newFileName);
                keyFiles.switchTo(
                        new LogKeyFiles.PendingKey(file, key),
                        key,
                        directory); // deletes any other key files that were sent
            });
        }
    }

    private boolean needsAnotherSecret(Map<String, byte[]> files) {
        try {
            for (String path : files.keySet()) {
                if (path.startsWith(keysPrefix()) && path.endsWith(".password")) {
                    KeystoreSecret.unwrapPassword(data, files.get(path));
                }
            }
            return false;
        } catch (IOException locked) {
            return true;
        }
    }

    private Optional<String> findInResponses(
            LogKeyFiles keyFiles,
            VerifierKey key,
            Collection<Map<String, byte[]>> responses,
            VoterDirectory directory) {
        for (Map<String, byte[]> files : responses) {
            files.forEach((path, bytes) -> {
                if (path.startsWith(keysPrefix())
                        && keyFiles.isKeyFile(path.substring(keysPrefix().length()))) {
                    DataFiles.writeDurably(data.resolve(path), bytes);
                }
            });
            Optional<String> file = keyFiles.findFile(key, directory);
            if (file.isPresent()) {
                return file;
            }
        }
        return Optional.empty();
    }

    private String keysPrefix() {
        return id + "/keys/";
    }
}

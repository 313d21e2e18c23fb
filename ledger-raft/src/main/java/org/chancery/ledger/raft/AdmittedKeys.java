package org.chancery.ledger.raft;

import java.nio.file.Path;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.VerifierKey;

/**
 * Installs the log keys that a joining node receives from an {@link Admission}: only those listed in the
 * {@code log.vkey} on which two members agree. Other key files differ even between honest nodes, so none is trusted.
 * {@code log.keys} is fetched later and verified against the local log ({@link KeyDesk}).
 *
 * @param id the node's name
 */
record AdmittedKeys(Path data, String id) {

    static final String PUBLIC = "log.vkey";

    /** Returns whether the path holds a log key, the active key pointer or the key history. */
    boolean isAbout(String path) {
        String name = path.toLowerCase(Locale.ROOT); // some file systems are case-insensitive
        return name.startsWith(keys() + "log") || name.startsWith("log.") && !Admission.decides(path);
    }

    /**
     * Installs the keys after {@code log.vkey} is written. Missing keys are requested at runtime
     * ({@link KeySuccession}).
     */
    void take(Collection<Map<String, byte[]>> answers) {
        VoterFolder folder = new VoterFolder(data.resolve(id));
        for (SignatureAlgorithm algorithm : SignatureAlgorithm.values()) {
            KeyFiles line = new KeyFiles(data, algorithm);
            line.published().ifPresent(key -> {
                String file = given(line, key, answers, folder).orElseGet(line::fresh);
                line.succeed(new KeyFiles.Next(file, key), key, folder); // deletes any other key files that were sent
            });
        }
    }

    private Optional<String> given(
            KeyFiles line, VerifierKey key, Collection<Map<String, byte[]>> answers, VoterFolder folder) {
        for (Map<String, byte[]> files : answers) {
            files.forEach((path, bytes) -> {
                if (path.startsWith(keys()) && line.isOfLine(path.substring(keys().length()))) {
                    VoterFolder.writeDurably(data.resolve(path), bytes);
                }
            });
            Optional<String> file = line.fileOf(key, folder);
            if (file.isPresent()) {
                return file;
            }
        }
        return Optional.empty();
    }

    private String keys() {
        return id + "/keys/";
    }
}

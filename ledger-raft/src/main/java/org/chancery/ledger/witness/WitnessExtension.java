package org.chancery.ledger.witness;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import org.chancery.ledger.WitnessStatus;
import org.chancery.ledger.log.DiskIo;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.verify.VerifierKey;

/**
 * Adds to the witnesses what the application attests about the content of entries. The ledger itself only cosigns
 * checkpoints. Implementations are thread-safe.
 */
public interface WitnessExtension {

    /** The provider on the class path. It is required, so that a packaging error cannot turn checking off. */
    WitnessExtension INSTALLED = ServiceLoader.load(WitnessExtension.class, WitnessExtension.class.getClassLoader())
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("No WitnessExtension is on the class path"));

    /** Returns the role, file name and name suffix of each witness's attestation key. */
    String keyRole();

    /** Returns the name of the file in a node's data directory that lists the trusted attestation keys. */
    String policyFile();

    /** Returns that file's text for a new cluster. */
    String initialPolicy(String origin, List<VerifierKey> keys, int required);

    /** Creates a witness's attestor, as the last step of opening it. The attestor is never closed. */
    Attestor createAttestor(Witness witness, FileSigningKey key, DiskIo disk, Clock clock);

    /** Creates a node's collector for one log. The ledger starts and stops it. */
    CosignatureCollector createCollector(LogSetup log);

    /** The application's part of one witness. It keeps its files in {@link Witness#logDirectory}. */
    interface Attestor {

        /** Serves an untrusted path, requested over HTTP or by another node; empty if it is not found. */
        Optional<String> read(String path);

        /** Returns whether HTTP requests for this path are rate-limited. */
        boolean isRateLimited(String path);
    }

    /**
     * A node's witnesses for the main ledger or one shard.
     *
     * @param data the node's data directory
     * @param complete whether all local witnesses follow the log
     */
    record LogSetup(
            Path data,
            String mainOrigin,
            Optional<String> shard,
            List<WitnessClient> clients,
            List<WitnessStatus> unavailable,
            boolean complete,
            Duration interval) {}
}

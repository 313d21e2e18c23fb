package org.chancery.ledger.witness;

import java.nio.file.Path;
import java.time.Clock;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.WitnessKey;

/** Creates a witness's timestamped cosignatures. Its key signs nothing else. Thread-safe. */
final class WitnessSigner {

    private static final String ROLE = "witness";

    private final FileSigningKey key;
    private final WitnessKey publicKey;
    private final Clock clock;

    private WitnessSigner(FileSigningKey key, Clock clock) {
        this.key = key;
        this.publicKey = new WitnessKey(key.name(), key.publicKey());
        this.clock = clock;
    }

    /** Loads the key from the file, creating it if missing. */
    static WitnessSigner open(Path file, String name, Clock clock) {
        return new WitnessSigner(FileSigningKey.open(file, ROLE, name), clock);
    }

    WitnessKey publicKey() {
        return publicKey;
    }

    /** Cosigns a checkpoint with the current time in seconds. */
    SignedNote.Signature cosign(SignedNote checkpoint) {
        long seconds = clock.instant().getEpochSecond();
        if (seconds <= 0) {
            throw new IllegalStateException("the clock says " + clock.instant() + "; a cosignature needs a valid time");
        }
        return publicKey.signatureLine(seconds, key.sign(WitnessKey.message(checkpoint, seconds)));
    }
}

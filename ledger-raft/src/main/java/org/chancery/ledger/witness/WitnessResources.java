package org.chancery.ledger.witness;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.ledger.verify.SignedNote;

/** What a witness publishes: its latest checkpoint at {@code /<origin hash>/checkpoint}, and its attestor's paths. */
public record WitnessResources(Witness witness) {

    private static final Pattern CHECKPOINT = Pattern.compile("/([0-9a-f]{64})/checkpoint");

    /** Returns the path of a resource for a log. */
    public static String pathFor(String origin, String suffix) {
        return "/" + Witness.originHash(origin) + suffix;
    }

    Optional<String> read(String path) {
        Matcher checkpoint = CHECKPOINT.matcher(path);
        if (checkpoint.matches()) {
            return witness.latestCheckpointByHash(checkpoint.group(1)).map(SignedNote::render);
        }
        return witness.attestor().read(path);
    }
}

package org.chancery.audit.attestation;

import java.util.ArrayList;
import java.util.List;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.VerifierKey;

/**
 * Parses a file of keys trusted for conformance statements. Empty lines and lines starting with {@code #}, {@code log}
 * or {@code needed} are ignored.
 *
 * <pre>
 * judge court court.example/witness/lawfulness+1a2b3c4d+AZ…     a local name and the key, or the key alone
 * </pre>
 */
public final class ConformanceKeyParser {

    private ConformanceKeyParser() {}

    /** The keys, in the order of the file. */
    public static List<VerifierKey> parse(String file) throws MalformedTextException {
        List<VerifierKey> keys = new ArrayList<>();
        int number = 0;
        for (String line : file.split("\n", -1)) {
            String[] fields = line.strip().split("[ \t]+");
            try {
                switch (fields[0] + " " + fields.length) {
                    case "judge 3" -> keys.add(VerifierKey.parse(fields[2]));
                    case "log 2", "needed 2" -> {}
                    default -> {
                        if (!fields[0].isEmpty() && !fields[0].startsWith("#")) {
                            keys.add(VerifierKey.parse(line.strip()));
                        }
                    }
                }
                number++;
            } catch (MalformedTextException e) {
                throw e.withLineOffset(number);
            }
        }
        return keys;
    }
}

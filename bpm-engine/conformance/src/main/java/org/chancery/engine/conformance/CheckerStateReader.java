package org.chancery.engine.conformance;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.engine.spi.conformance.CheckerFinding;

/**
 * Reads the format written by {@link CheckerStateWriter}. The store guarantees the bytes' integrity, so malformed input
 * is a bug and causes a {@link RuntimeException}.
 */
final class CheckerStateReader {

    private static final int SEVEN_BITS = 7;

    private final ByteBuffer in;

    CheckerStateReader(byte[] bytes) {
        in = ByteBuffer.wrap(bytes);
    }

    long readLong() {
        long number = 0;
        for (int shift = 0; ; shift += SEVEN_BITS) {
            byte next = in.get();
            number |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return number;
            }
        }
    }

    int readInt() {
        return Math.toIntExact(readLong());
    }

    String readString() {
        char[] units = new char[requireRemaining(readInt())];
        for (int i = 0; i < units.length; i++) {
            units[i] = (char) readLong();
        }
        return new String(units);
    }

    List<String> readStrings() {
        List<String> texts = new ArrayList<>();
        for (int remaining = readInt(); remaining > 0; remaining--) {
            texts.add(readString());
        }
        return texts;
    }

    byte[] readBytes() {
        byte[] bytes = new byte[requireRemaining(readInt())];
        in.get(bytes);
        return bytes;
    }

    /** Validates a length; each item takes at least one byte. */
    private int requireRemaining(int count) {
        if (count < 0 || count > in.remaining()) {
            throw new IllegalStateException("the input does not contain " + count + " more items");
        }
        return count;
    }

    Instant readInstant() {
        return Instant.ofEpochSecond(readLong(), readLong());
    }

    ModelRef readModel() {
        return new ModelRef(readString(), readLong(), readString());
    }

    private CheckerFinding readFinding(String caseName) {
        CheckerFinding.Kind kind = CheckerFinding.Kind.valueOf(readString());
        long leaf = readLong();
        int step = (int) readLong();
        String element = readString();
        String code = readString();
        Map<String, String> details = new HashMap<>();
        for (int remaining = readInt(); remaining > 0; remaining--) {
            String name = readString();
            details.put(name, readString());
        }
        return new CheckerFinding(kind, caseName, leaf, step, element, code, details);
    }

    List<CheckerFinding> readFindings(String caseName) {
        List<CheckerFinding> findings = new ArrayList<>();
        for (int remaining = readInt(); remaining > 0; remaining--) {
            findings.add(readFinding(caseName));
        }
        return findings;
    }
}

package org.chancery.ledger.log;

import java.nio.file.Path;

/**
 * Tile paths in a store, per C2SP tlog-tiles: indices in groups of three digits, all but the last prefixed with 'x'.
 */
public final class TilePath {

    private TilePath() {}

    /** {@code tile/<level>/<index>}. */
    static Path hashes(Path directory, int level, long index) {
        return directory.resolve("tile").resolve(Integer.toString(level)).resolve(formatIndex(index));
    }

    /** {@code tile/entries/<index>}. */
    static Path entries(Path directory, long index) {
        return directory.resolve("tile").resolve("entries").resolve(formatIndex(index));
    }

    /** {@code private/<index>}, a Chancery extension numbered like the entry bundles. */
    static Path privateParts(Path directory, long index) {
        return directory.resolve("private").resolve(formatIndex(index));
    }

    /** {@code private/ids/<group>}, a Chancery extension. */
    static Path ids(Path directory, long group) {
        return directory.resolve("private").resolve("ids").resolve(formatIndex(group));
    }

    /** 1234067 is {@code x001/x234/067}. */
    public static String formatIndex(long index) {
        String path = String.format("%03d", index % 1000);
        for (long rest = index / 1000; rest > 0; rest /= 1000) {
            path = String.format("x%03d/", rest % 1000) + path;
        }
        return path;
    }
}

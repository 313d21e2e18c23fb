package org.chancery.ledger;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Serves the C2SP tlog-tiles resources by path: {@code /checkpoint}, {@code /tile/<L>/<N>[.p/<W>]} and
 * {@code /tile/entries/<N>[.p/<W>]}. Partial tiles are generated on demand and never expire. Non-canonical paths are
 * not found. Thread-safe.
 */
public final class TiledLogResources {

    private static final String IMMUTABLE = "public, max-age=31536000, immutable";
    private static final Pattern TILE = Pattern.compile("/tile/(?<level>entries|0|[1-9]\\d?)/"
            + "(?<index>(?!x000/)(?:x\\d{3}/){0,5}\\d{3})(?:\\.p/(?<width>[1-9]\\d{0,2}))?");
    private static final int MAX_LEVEL = 63;

    private final TileReader tiles;
    private final Supplier<Checkpoint> latestCheckpoint;

    /** @param latestCheckpoint supplies the checkpoint to serve */
    public TiledLogResources(TileReader tiles, Supplier<Checkpoint> latestCheckpoint) {
        this.tiles = tiles;
        this.latestCheckpoint = latestCheckpoint;
    }

    /**
     * An HTTP resource.
     *
     * @param cacheControl value of the Cache-Control header
     * @param compressible true for entry bundles, which are text; hashes do not compress
     */
    public record Resource(byte[] body, String contentType, String cacheControl, boolean compressible) {}

    /** Returns the resource at this path, which starts with a slash; empty if there is none. */
    public Optional<Resource> get(String path) {
        if (path.equals("/checkpoint")) {
            byte[] note = latestCheckpoint.get().note().getBytes(StandardCharsets.UTF_8);
            return Optional.of(new Resource(note, "text/plain; charset=utf-8", "no-cache", false));
        }
        Matcher tile = TILE.matcher(path);
        return tile.matches() ? tile(tile) : Optional.empty();
    }

    private Optional<Resource> tile(Matcher path) {
        int width =
                Optional.ofNullable(path.group("width")).map(Integer::parseInt).orElse(TileReader.WIDTH);
        if (path.group("width") != null && width >= TileReader.WIDTH) {
            return Optional.empty();
        }
        long index = Long.parseLong(path.group("index").replaceAll("[x/]", ""));
        try {
            return path.group("level").equals("entries")
                    ? Optional.of(immutable(tiles.entries(index, width), true))
                    : hashTile(Integer.parseInt(path.group("level")), index, width);
        } catch (IllegalArgumentException outOfRange) {
            return Optional.empty();
        }
    }

    private Optional<Resource> hashTile(int level, long index, int width) {
        return level > MAX_LEVEL ? Optional.empty() : Optional.of(immutable(tiles.tile(level, index, width), false));
    }

    private static Resource immutable(byte[] body, boolean compressible) {
        return new Resource(body, "application/octet-stream", IMMUTABLE, compressible);
    }
}

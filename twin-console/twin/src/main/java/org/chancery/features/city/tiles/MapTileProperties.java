package org.chancery.features.city.tiles;

import java.net.URI;
import java.util.Locale;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Base map settings, under {@code chancery.city.tiles.*}. Keep them equal on all nodes.
 *
 * @param url the office's tile service with {z}, {x} and {y}, or its WMS request with {bbox}; both in EPSG:3857
 * @param credit the text that the map shows for this service
 * @param maxZoom the service's highest zoom level, up to 22; closer views enlarge its images
 */
@ConfigurationProperties("chancery.city.tiles")
public record MapTileProperties(
        @DefaultValue("") String url,
        @DefaultValue("") String credit,
        @DefaultValue("18") int maxZoom) {

    private static final int HIGHEST_ZOOM = 22;

    /** The length of the equator in EPSG:3857, in metres. */
    private static final double WORLD_SIZE = 2 * Math.PI * 6_378_137;

    public MapTileProperties {
        if (!url.isEmpty() && !isUsable(url)) { // the message leaves out the address, which may contain a key
            throw new IllegalArgumentException(
                    "chancery.city.tiles.url must be an HTTP or HTTPS address with {z}, {x} and {y}, or with {bbox}");
        }
        if (maxZoom < 0 || maxZoom > HIGHEST_ZOOM) {
            throw new IllegalArgumentException("chancery.city.tiles.max-zoom must be between 0 and " + HIGHEST_ZOOM);
        }
    }

    public boolean isEnabled() {
        return !url.isEmpty();
    }

    /** Returns whether the service has this tile. Columns count from the west, and rows from the north. */
    boolean hasTile(int zoom, int x, int y) {
        return isEnabled() && zoom >= 0 && zoom <= maxZoom && Math.min(x, y) >= 0 && Math.max(x, y) < 1 << zoom;
    }

    URI address(int zoom, int x, int y) {
        return expand(url, zoom, x, y);
    }

    private static boolean isUsable(String url) {
        try {
            return url.matches("https?://[^/?{]+[/?].*")
                    && expand(url, 0, 0, 0).getHost() != null
                    && (url.contains("{bbox}") || url.contains("{z}") && url.contains("{x}") && url.contains("{y}"));
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    private static URI expand(String url, int zoom, int x, int y) {
        double size = WORLD_SIZE / (1 << zoom);
        double west = x * size - WORLD_SIZE / 2;
        double north = WORLD_SIZE / 2 - y * size;
        return URI.create(url.replace("{z}", String.valueOf(zoom))
                .replace("{x}", String.valueOf(x))
                .replace("{y}", String.valueOf(y))
                .replace(
                        "{bbox}",
                        String.format(Locale.ROOT, "%.3f,%.3f,%.3f,%.3f", west, north - size, west + size, north)));
    }
}

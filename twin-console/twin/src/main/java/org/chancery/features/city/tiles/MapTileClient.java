package org.chancery.features.city.tiles;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.chancery.ledger.witness.BoundedHttpClient;

/** Fetches tiles from the configured service. It follows no redirects, and passes on nothing about the user. Thread-safe. */
public final class MapTileClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_REQUESTS = 48;
    private static final int SIGNATURE_BYTES = 12;

    /** @param mediaType of a PNG, JPEG or WebP image */
    public record Tile(String mediaType, byte[] content) {}

    private final MapTileProperties settings;
    private final BoundedHttpClient http = new BoundedHttpClient(TIMEOUT);

    /** A slow service must not occupy all of the node's request threads. */
    private final Semaphore requests = new Semaphore(MAX_REQUESTS);

    public MapTileClient(MapTileProperties settings) {
        this.settings = settings;
    }

    /**
     * @return empty if no service is configured, or it has no such tile
     * @throws IOException if the service fails; the message never contains its address, which may have a key
     */
    public Optional<Tile> find(int zoom, int x, int y) throws IOException {
        if (!settings.hasTile(zoom, x, y)) {
            return Optional.empty();
        }
        BoundedHttpClient.Response response =
                send(HttpRequest.newBuilder(settings.address(zoom, x, y)).header("User-Agent", "Chancery"));
        return switch (response.status()) {
            case 200 -> Optional.of(new Tile(mediaType(response.body()), response.body()));
            case 204, 404 -> Optional.empty();
            default -> throw new IOException("it answered " + response.status());
        };
    }

    private BoundedHttpClient.Response send(HttpRequest.Builder request) throws IOException {
        if (!requests.tryAcquire()) {
            throw new IOException(MAX_REQUESTS + " requests are already waiting for it");
        }
        try {
            return http.send(request, MAX_BYTES);
        } catch (IOException e) {
            throw new IOException("it is unreachable, or its answer is too slow or too large ("
                    + e.getClass().getSimpleName() + ")");
        } finally {
            requests.release();
        }
    }

    /** A WMS reports its errors as XML with the status 200, and an SVG image could contain scripts. */
    private static String mediaType(byte[] image) throws IOException {
        String start = new String(image, 0, Math.min(image.length, SIGNATURE_BYTES), ISO_8859_1);
        if (start.startsWith("\u0089PNG")) {
            return "image/png";
        }
        if (start.startsWith("\u00ff\u00d8")) {
            return "image/jpeg";
        }
        if (start.startsWith("RIFF") && start.endsWith("WEBP")) {
            return "image/webp";
        }
        throw new IOException("its answer is not a PNG, JPEG or WebP image");
    }
}

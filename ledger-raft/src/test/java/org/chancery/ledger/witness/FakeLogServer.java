package org.chancery.ledger.witness;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.TiledLogResources;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.LogStore;

/** Serves a log store over HTTP, with a checkpoint that the test chooses. */
public final class FakeLogServer implements AutoCloseable {

    /** Pseudo status: closes the connection without a response. */
    public static final int DISCONNECT = 0;

    public final LogSigningKeys key;
    private final LogStore store;
    private final String name;
    private final HttpServer server;
    private volatile Checkpoint published;

    /** Response bodies by path, which override the log's own resources. */
    public final Map<String, byte[]> overrides = new ConcurrentHashMap<>();

    /** Response status overrides by path. */
    public final Map<String, Integer> statuses = new ConcurrentHashMap<>();

    /** All requested paths, in order. */
    public final List<String> requestedPaths = new CopyOnWriteArrayList<>();

    private FakeLogServer(LogSigningKeys key, LogStore store, String name, HttpServer server) {
        this.key = key;
        this.name = name;
        this.store = store;
        this.server = server;
        this.published = sign(store.head());
    }

    public static FakeLogServer start(Path directory, String origin) throws IOException {
        return start(LogSigningKeys.open(directory.resolve("log.p12"), origin), directory.resolve("store"), "n");
    }

    /** Starts a second server with the same key. Its history matches this one only if {@code name} is equal. */
    FakeLogServer startSecondView(Path directory, String name) throws IOException {
        return start(key, directory, name);
    }

    private static FakeLogServer start(LogSigningKeys key, Path directory, String name) throws IOException {
        LogStore store = LogStore.open(directory);
        FakeLogServer log =
                new FakeLogServer(key, store, name, HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0));
        TiledLogResources files = new TiledLogResources(store, () -> log.published);
        log.server.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            Optional<byte[]> found = Optional.ofNullable(log.overrides.get(path))
                    .or(() -> files.get(path).map(TiledLogResources.Resource::body));
            byte[] body = found.orElse(new byte[0]);
            log.requestedPaths.add(path);
            int status = log.statuses.getOrDefault(path, found.isPresent() ? 200 : 404);
            if (status == DISCONNECT) {
                exchange.close();
                return;
            }
            exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        log.server.start();
        return log;
    }

    public URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** Appends entries up to this size and publishes the checkpoint. */
    public void growTo(int size) {
        for (long i = store.head().size(); i < size; i++) {
            append(i, "{\"" + name + "\":" + i + "}");
        }
        publish(sign(store.head()));
    }

    /** Appends one entry and publishes the checkpoint. */
    public void appendAndPublish(String record) {
        append(store.head().size(), record);
        publish(sign(store.head()));
    }

    private void append(long index, String record) {
        store.append(new UUID(index, index), 1, index, record.getBytes(StandardCharsets.UTF_8), new byte[0]);
    }

    public void publish(Checkpoint checkpoint) {
        published = checkpoint;
    }

    public Checkpoint published() {
        return published;
    }

    public Checkpoint sign(TreeHead head) {
        return key.sign(head, Instant.parse("2026-11-24T01:02:03Z"));
    }

    public LogStore store() {
        return store;
    }

    @Override
    public void close() {
        server.stop(0);
        store.close();
    }
}

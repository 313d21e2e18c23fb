package org.chancery.ledger.witness;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.verify.SignedNote;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves a witness over HTTP (C2SP tlog-witness): {@code POST /add-checkpoint}, and {@code GET} for
 * {@link WitnessResources}, {@code /witness.vkey}, the attestation key and {@code /status}. It has no TLS; use a
 * reverse proxy.
 */
public final class WitnessServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(WitnessServer.class);

    private static final int TOO_MANY_REQUESTS = 429;
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String SIZE = "text/x.tlog.size";

    static {
        // The JDK's server has only these process-wide settings, and by default waits forever for any number of
        // clients.
        Map.of(
                        "jdk.httpserver.maxConnections",
                        "512",
                        "sun.net.httpserver.maxReqHeaderSize",
                        "16384",
                        "sun.net.httpserver.maxReqTime",
                        "20",
                        "sun.net.httpserver.maxRspTime",
                        "120")
                .forEach(System.getProperties()::putIfAbsent);
    }

    private final Witness witness;
    private final HttpServer server;

    /** Limits requests for the attestor's expensive paths. A node makes up to 200 in 15 s. */
    private final WitnessRateLimiter perNetworkLimiter = new WitnessRateLimiter(400, 50, System::nanoTime);

    /** Limits clients that use many addresses. */
    private final WitnessRateLimiter globalLimiter = new WitnessRateLimiter(2_000, 400, System::nanoTime);

    /** Limits other requests. Reads and writes are counted separately, so that readers cannot delay cosigning. */
    private final WitnessRateLimiter requestLimiter = new WitnessRateLimiter(1_000, 100, System::nanoTime);

    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();

    private WitnessServer(Witness witness, HttpServer server) {
        this.witness = witness;
        this.server = server;
    }

    private record Reply(int status, String contentType, String body) {}

    /** @param address port 0 lets the system choose one */
    public static WitnessServer start(Witness witness, InetSocketAddress address) throws IOException {
        WitnessServer instance = new WitnessServer(witness, HttpServer.create(address, 0));
        instance.server.setExecutor(instance.executor);
        instance.server.createContext("/", instance::handle);
        instance.server.start();
        return instance;
    }

    public int port() {
        return server.getAddress().getPort();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Reply reply = reply(exchange);
            byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", reply.contentType());
            exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
            exchange.getResponseHeaders().set("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");
            exchange.sendResponseHeaders(reply.status(), body.length);
            exchange.getResponseBody().write(body);
            exchange.getResponseBody()
                    .flush(); // flush first: closing waits for the rest of a possibly oversized request
        }
    }

    private Reply reply(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        boolean post = exchange.getRequestMethod().equals("POST");
        try {
            InetAddress caller = exchange.getRemoteAddress().getAddress();
            boolean allowed = witness.attestor().isRateLimited(path)
                    ? tryAcquire(caller)
                    : requestLimiter.tryAcquire(WitnessRateLimiter.network(caller) + (post ? " write" : " read"));
            if (!allowed) {
                exchange.getResponseHeaders().set("Retry-After", "1");
                return text(TOO_MANY_REQUESTS, "too many requests; retry in a second\n");
            }
            if (path.equals("/add-checkpoint")) {
                return post ? addCheckpoint(exchange) : text(405, "POST a request of C2SP tlog-witness here\n");
            }
            return exchange.getRequestMethod().equals("GET")
                    ? read(path).map(body -> text(200, body)).orElseGet(() -> text(404, "nothing here\n"))
                    : text(405, "only GET\n");
        } catch (LedgerException e) {
            LOG.error("{} {}: {}", exchange.getRequestMethod(), path, e.getMessage());
            return text(500, "the witness cannot write to its directory, so it did not sign; try again later\n");
        }
    }

    private boolean tryAcquire(InetAddress caller) {
        return perNetworkLimiter.tryAcquire(WitnessRateLimiter.network(caller)) && globalLimiter.tryAcquire("all");
    }

    private Reply addCheckpoint(HttpExchange exchange) throws IOException {
        byte[] request = exchange.getRequestBody().readNBytes(AddCheckpointRequest.MAX_BYTES + 1);
        return switch (witness.addCheckpoint(request)) {
            case AddCheckpointResponse.Cosigned(SignedNote.Signature line) -> text(200, line.line());
            case AddCheckpointResponse.Conflict(long size) -> new Reply(409, SIZE, size + "\n");
            case AddCheckpointResponse.Rejected(AddCheckpointResponse.Reason reason)
            when reason == AddCheckpointResponse.Reason.SPLIT_VIEW ->
                new Reply(reason.status(), SIZE, oldSize(request) + "\n"); // this size was cosigned with another root
            case AddCheckpointResponse.Rejected(AddCheckpointResponse.Reason reason) ->
                text(reason.status(), reason.text() + "\n");
        };
    }

    /** Extracts the old size from a well-formed request. */
    private static String oldSize(byte[] request) {
        String text = new String(request, StandardCharsets.UTF_8);
        return text.substring(text.indexOf(' ') + 1, text.indexOf('\n'));
    }

    private Optional<String> read(String path) {
        if (path.equals("/" + WitnessExtension.INSTALLED.keyRole() + ".vkey")) {
            return Optional.of(witness.attestationKey().text() + "\n");
        }
        return switch (path) {
            case "/witness.vkey" -> Optional.of(witness.key().text() + "\n");
            case "/status" -> Optional.of(status());
            default -> new WitnessResources(witness).read(path);
        };
    }

    /**
     * Renders the status, which scripts search for {@code split-view}, {@code contradicted} and {@code not-compared}.
     */
    private String status() {
        StringBuilder text = new StringBuilder("witness " + witness.key().text() + "\n");
        for (WitnessedLog log : witness.logs()) {
            text.append("log ")
                    .append(log.origin())
                    .append(" size ")
                    .append(log.head().size());
            text.append(" root ").append(log.head().root().base64()).append('\n');
            String origin = log.origin() + " ";
            log.inconsistencies().forEach(pair -> text.append("inconsistent " + origin + pair.getFileName() + "\n"));
            log.splitViews().forEach(pair -> text.append("split-view " + origin + pair.getFileName() + "\n"));
        }
        witness.comparisons()
                .all()
                .forEach(peer -> text.append(comparison(peer)).append('\n'));
        for (String shard : witness.comparedShards()) {
            witness.comparisons(shard).all().forEach(peer -> text.append(comparison(peer) + " shard " + shard + "\n"));
        }
        return text.toString();
    }

    private static String comparison(WitnessComparisonTracker.Status peer) {
        String last = peer.lastCompared().map(at -> " last-compared " + at).orElse("");
        return peer.failingSince()
                .map(since -> "not-compared " + peer.peer() + " since " + since + last)
                .orElseGet(() -> agreement(peer) + last);
    }

    /** Reports agreement only up to the smaller of the two sizes. */
    private static String agreement(WitnessComparisonTracker.Status peer) {
        return peer.result() instanceof SplitViewDetector.Result.Consistent(URI address, long size)
                ? "compared " + address + " entries " + size
                : "contradicted " + peer.peer();
    }

    private static Reply text(int status, String body) {
        return new Reply(status, TEXT, body);
    }

    @Override
    public void close() {
        server.stop(0);
        executor.shutdownNow();
    }
}

package org.chancery.features.exchange;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.chancery.features.exchange.HttpTransport.Reply;

/** An HTTP server on this machine that remembers its requests. */
final class FakeSystem implements AutoCloseable {

    record Received(String method, String uri, Headers headers, String body) {

        String key() {
            return headers.getFirst("Idempotency-Key");
        }
    }

    final List<Received> received = new CopyOnWriteArrayList<>();
    volatile Function<Received, Reply> responder = request -> new Reply(200, "{}");

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    FakeSystem() {
        this(create());
    }

    FakeSystem(HttpServer unstarted) {
        server = unstarted;
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    private static HttpServer create() {
        try {
            return HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 100);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    Endpoint endpoint(String name) {
        return Endpoint.named(name).calledAt(List.of(url()), Endpoint.Authentication.NONE, "");
    }

    /** The body of a redirect is its location. */
    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Received request = new Received(
                    exchange.getRequestMethod(),
                    exchange.getRequestURI().toString(),
                    exchange.getRequestHeaders(),
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            received.add(request);
            Reply reply = responder.apply(request);
            if (reply.status() == 307) {
                exchange.getResponseHeaders().add("Location", reply.body());
            }
            exchange.sendResponseHeaders(reply.status(), 0);
            exchange.getResponseBody().write(reply.body().getBytes(StandardCharsets.UTF_8));
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
    }
}

package org.chancery.ledger.witness;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** An HTTP client for untrusted servers, with a time and size limit on every response. */
public final class BoundedHttpClient {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(20);

    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int TOO_MANY_REQUESTS = 429;

    private final HttpClient client = HttpClient.newBuilder()
            .connectTimeout(CONNECT_TIMEOUT)
            .followRedirects(HttpClient.Redirect.NEVER)
            .build();

    private final Duration timeout;

    public BoundedHttpClient() {
        this(DEFAULT_TIMEOUT);
    }

    /** @param timeout whole seconds, for a response's headers and again for its body */
    public BoundedHttpClient(Duration timeout) {
        this.timeout = timeout;
    }

    /** @param body the complete body; an oversized response is an error */
    public record Response(int status, byte[] body) {}

    /** The server sent an unusable response; other requests to it may still succeed. */
    public static final class BadResponseException extends IOException {

        BadResponseException(String message) {
            super(message);
        }
    }

    public Response get(URI url, int maxBytes) throws IOException {
        return send(HttpRequest.newBuilder(url).GET(), maxBytes);
    }

    /**
     * Fetches a resource; empty if it is not found.
     *
     * @throws BadResponseException for another status, or an oversized or slow response
     * @throws IOException also if rate-limited
     */
    public Optional<byte[]> find(String url, int maxBytes) throws IOException {
        Response reply = get(URI.create(url), maxBytes);
        if (reply.status() == NOT_FOUND) {
            return Optional.empty();
        }
        if (reply.status() == TOO_MANY_REQUESTS) {
            throw new IOException(url + " returned " + TOO_MANY_REQUESTS);
        }
        if (reply.status() != OK) {
            throw new BadResponseException(url + " returned " + reply.status());
        }
        return Optional.of(reply.body());
    }

    Response post(URI url, byte[] body, int maxBytes) throws IOException {
        return send(HttpRequest.newBuilder(url).POST(HttpRequest.BodyPublishers.ofByteArray(body)), maxBytes);
    }

    /** @throws BadResponseException for an oversized or slow response */
    public Response send(HttpRequest.Builder request, int maxBytes) throws IOException {
        try {
            HttpResponse<InputStream> response =
                    client.send(request.timeout(timeout).build(), HttpResponse.BodyHandlers.ofInputStream());
            return new Response(response.statusCode(), readBody(response, maxBytes));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Reads the body with its own deadline, since the JDK client's timeout covers only the headers. */
    private byte[] readBody(HttpResponse<InputStream> response, int maxBytes) throws IOException {
        long startedAt = System.nanoTime();
        try (InputStream in = response.body()) {
            CompletableFuture<Void> guard = CompletableFuture.runAsync(
                    () -> close(in), CompletableFuture.delayedExecutor(timeout.toSeconds(), TimeUnit.SECONDS));
            byte[] body = in.readNBytes(maxBytes + 1);
            guard.cancel(false);
            if (isTimedOut(startedAt)) {
                throw timeoutError(response);
            }
            if (body.length > maxBytes) {
                throw new BadResponseException(response.uri() + " returned more than " + maxBytes + " bytes");
            }
            return body;
        } catch (BadResponseException e) {
            throw e;
        } catch (IOException e) {
            throw isTimedOut(startedAt) ? timeoutError(response) : e; // closed by the guard
        }
    }

    private boolean isTimedOut(long startedAt) {
        return System.nanoTime() - startedAt >= timeout.toNanos();
    }

    private BadResponseException timeoutError(HttpResponse<InputStream> response) {
        return new BadResponseException(response.uri() + " takes longer than " + timeout.toSeconds() + " s");
    }

    private static void close(InputStream in) {
        try {
            in.close();
        } catch (IOException e) {
            // the response is being abandoned anyway
        }
    }
}

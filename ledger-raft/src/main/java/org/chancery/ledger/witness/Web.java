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
final class Web {

    private static final Duration CONNECT = Duration.ofSeconds(5);
    private static final Duration WHOLE = Duration.ofSeconds(20);

    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int TOO_MANY = 429;

    private final HttpClient client = HttpClient.newBuilder()
            .connectTimeout(CONNECT)
            .followRedirects(HttpClient.Redirect.NEVER)
            .build();

    /** @param body the complete body; an oversized response is an error */
    record Reply(int status, byte[] body) {}

    /** The server sent an unusable response; other requests to it may still succeed. */
    static final class BadAnswer extends IOException {
        private static final long serialVersionUID = 1;

        BadAnswer(String why) {
            super(why);
        }
    }

    Reply get(URI address, int maxBytes) throws IOException {
        return send(HttpRequest.newBuilder(address).GET(), maxBytes);
    }

    /**
     * Fetches a resource; empty if it is not found.
     *
     * @throws BadAnswer for another status, or an oversized or slow response
     * @throws IOException also if rate-limited
     */
    Optional<byte[]> find(String address, int maxBytes) throws IOException {
        Reply reply = get(URI.create(address), maxBytes);
        if (reply.status() == NOT_FOUND) {
            return Optional.empty();
        }
        if (reply.status() == TOO_MANY) {
            throw new IOException(address + " returned " + TOO_MANY);
        }
        if (reply.status() != OK) {
            throw new BadAnswer(address + " returned " + reply.status());
        }
        return Optional.of(reply.body());
    }

    Reply post(URI address, byte[] body, int maxBytes) throws IOException {
        return send(HttpRequest.newBuilder(address).POST(HttpRequest.BodyPublishers.ofByteArray(body)), maxBytes);
    }

    private Reply send(HttpRequest.Builder request, int maxBytes) throws IOException {
        try {
            HttpResponse<InputStream> response =
                    client.send(request.timeout(WHOLE).build(), HttpResponse.BodyHandlers.ofInputStream());
            return new Reply(response.statusCode(), body(response, maxBytes));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Reads the body with its own deadline, since the JDK client's timeout covers only the headers. */
    private static byte[] body(HttpResponse<InputStream> response, int maxBytes) throws IOException {
        long begun = System.nanoTime();
        try (InputStream in = response.body()) {
            CompletableFuture<Void> guard = CompletableFuture.runAsync(
                    () -> close(in), CompletableFuture.delayedExecutor(WHOLE.toSeconds(), TimeUnit.SECONDS));
            byte[] body = in.readNBytes(maxBytes + 1);
            guard.cancel(false);
            if (isLate(begun)) {
                throw late(response);
            }
            if (body.length > maxBytes) {
                throw new BadAnswer(response.uri() + " returned more than " + maxBytes + " bytes");
            }
            return body;
        } catch (BadAnswer e) {
            throw e;
        } catch (IOException e) {
            throw isLate(begun) ? late(response) : e; // closed by the guard
        }
    }

    private static boolean isLate(long begun) {
        return System.nanoTime() - begun >= WHOLE.toNanos();
    }

    private static BadAnswer late(HttpResponse<InputStream> response) {
        return new BadAnswer(response.uri() + " takes longer than " + WHOLE.toSeconds() + " s");
    }

    private static void close(InputStream in) {
        try {
            in.close();
        } catch (IOException e) {
            // the response is being abandoned anyway
        }
    }
}

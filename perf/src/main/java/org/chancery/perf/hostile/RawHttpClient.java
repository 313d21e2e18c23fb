package org.chancery.perf.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.json.JsonCodec;
import tools.jackson.databind.JsonNode;

/** An HTTP client with its own source address and cookies, which also sends invalid requests. Not thread-safe. */
final class RawHttpClient {

    static final String JSON = "application/json";
    static final String FORM = "application/x-www-form-urlencoded";
    static final String PASSWORD = "chancery-demo";

    private static final int TIMEOUT_MILLIS = 60_000;
    private static final Pattern COOKIE = Pattern.compile("(?im)^Set-Cookie: ([^=]+)=([^;]*)");

    private final int port;
    private final String source;
    private final BiConsumer<String, Response> observer;
    private final Map<String, String> cookies = new HashMap<>();
    private String authorization = "";

    /** @param status 0 if the connection ended without a response */
    record Response(int status, String head, String body) {

        JsonNode json() throws IOException {
            return JsonCodec.JSON.readTree(body);
        }
    }

    /** @param observer receives a description of each request, and its response */
    RawHttpClient(int port, String source, BiConsumer<String, Response> observer) {
        this.port = port;
        this.source = source;
        this.observer = observer;
    }

    /** Sends a demo user's Basic credentials from now on. */
    RawHttpClient as(String user) {
        authorization = "Authorization: Basic "
                + Base64.getEncoder().encodeToString((user + ":" + PASSWORD).getBytes(UTF_8)) + "\r\n";
        return this;
    }

    /** Forgets the session, but not the login ticket. */
    void dropSession() {
        cookies.remove("JSESSIONID");
    }

    Response get(String target) {
        return send("GET", target, JSON, "");
    }

    /** Uses HTTP/1.0, so that the response is not chunked. */
    Response send(String method, String target, String type, String body, String... headers) {
        byte[] bytes = body.getBytes(UTF_8);
        String lines = "Content-Type: " + type + "\r\nContent-Length: " + bytes.length + "\r\n"
                + Stream.of(headers).map(header -> header + "\r\n").collect(Collectors.joining());
        return exchange(method + " " + target + " HTTP/1.0", lines, bytes, 1);
    }

    /** Posts 50 MB. */
    void flood(String target, String type, boolean chunked) {
        String block = "[],".repeat(21_845) + " ";
        String length = chunked ? "Transfer-Encoding: chunked" : "Content-Length: " + 800 * block.length();
        exchange(
                "POST " + target + " HTTP/1.1",
                "Content-Type: " + type + "\r\n" + length + "\r\n",
                (chunked ? "10000\r\n" + block + "\r\n" : block).getBytes(UTF_8),
                800);
    }

    /** Connects and sends the start of a request. */
    Socket open(String start) throws IOException {
        Socket socket = new Socket();
        try {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.bind(new InetSocketAddress(source, 0));
            socket.connect(new InetSocketAddress("127.0.0.1", port), TIMEOUT_MILLIS);
            socket.getOutputStream().write(start.getBytes(UTF_8));
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private Response exchange(String line, String headers, byte[] block, int times) {
        String cookie = cookies.entrySet().stream().map(Object::toString).collect(Collectors.joining("; "));
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        try (Socket socket = open(line + "\r\nHost: 127.0.0.1:" + port + "\r\nConnection: close\r\nCookie: " + cookie
                + "\r\n" + authorization + headers + "\r\n")) {
            try {
                for (int i = 0; i < times; i++) {
                    socket.getOutputStream().write(block);
                }
            } finally {
                socket.getInputStream().transferTo(received);
            }
        } catch (IOException disconnected) {
            // what arrived before the disconnection is still evaluated
        }
        String[] parts = received.toString(UTF_8).split("\r\n\r\n", 2);
        Response response = parts.length < 2
                ? new Response(0, "", "")
                : new Response(Integer.parseInt(parts[0].substring(9, 12)), parts[0], parts[1]);
        COOKIE.matcher(response.head).results().forEach(set -> cookies.put(set.group(1), set.group(2)));
        observer.accept(
                "%.200s %.150s %s"
                        .formatted(
                                line,
                                headers.replace("\r\n", " | "),
                                new String(block, 0, Math.min(block.length, 100), UTF_8)),
                response);
        return response;
    }
}

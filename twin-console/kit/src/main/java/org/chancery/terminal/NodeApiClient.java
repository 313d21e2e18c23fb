package org.chancery.terminal;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An HTTP client with which commands call a running node's API as one user, and its options. A request that fails or is
 * rejected throws {@link CommandFailedException}.
 */
public final class NodeApiClient {

    /** The request header in which API clients send the node's operator token. */
    public static final String NODE_TOKEN_HEADER = "Chancery-Node-Token";

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Option(
            names = "--url",
            paramLabel = "URL",
            scope = ScopeType.INHERIT,
            description = "The node's URL; HTTPS unless it is on this machine. Default: `http://127.0.0.1:8080`.")
    private String baseUrl = "http://127.0.0.1:8080";

    @Option(
            names = "--user",
            paramLabel = "NAME",
            required = true,
            scope = ScopeType.INHERIT,
            description =
                    "The account to act as. Its API token or password is read from `CHANCERY_PASSWORD` or prompted for.")
    private String user;

    private String credentials;
    private final CliTerminal terminal;

    private final Duration timeout;

    public NodeApiClient(CliTerminal terminal) {
        this(terminal, TIMEOUT);
    }

    public NodeApiClient(CliTerminal terminal, Duration timeout) {
        this.terminal = terminal;
        this.timeout = timeout;
    }

    public static String encode(String segment) {
        return URLEncoder.encode(segment, StandardCharsets.UTF_8);
    }

    public String url(String path) {
        return baseUrl.replaceAll("/+$", "") + path;
    }

    /** Asks for the password on first use. */
    private String credentials() {
        if (credentials == null) {
            if (isInsecure(baseUrl)) {
                throw terminal.failure("client.insecure", baseUrl);
            }
            String password = Optional.ofNullable(terminal.environment().get("CHANCERY_PASSWORD"))
                    .orElseGet(this::promptForPassword);
            credentials = Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
        }
        return credentials;
    }

    private String promptForPassword() {
        terminal.err().print(terminal.message("client.password", user) + " ");
        return terminal.password().get().orElseThrow(() -> terminal.failure("client.no-password"));
    }

    /**
     * Returns whether the password would cross the network unencrypted. An attacker with two administrators' passwords
     * could approve changes alone.
     */
    private static boolean isInsecure(String baseUrl) {
        try {
            URI node = URI.create(baseUrl);
            return "http".equalsIgnoreCase(node.getScheme())
                    && !InetAddress.getByName(node.getHost()).isLoopbackAddress();
        } catch (IllegalArgumentException | UnknownHostException unknown) {
            return false; // the request will report the error
        }
    }

    public JsonNode get(String path) throws InterruptedException {
        return send(path, HttpRequest.newBuilder().GET());
    }

    public JsonNode post(String path, Map<String, Object> body) throws InterruptedException {
        return post(path, JsonMapper.shared().writeValueAsBytes(body));
    }

    /** Sends JSON, and returns the body of a response with status 200. */
    public JsonNode post(String path, byte[] body) throws InterruptedException {
        HttpRequest.BodyPublisher json = HttpRequest.BodyPublishers.ofByteArray(body);
        return send(path, HttpRequest.newBuilder().POST(json).header("Content-Type", "application/json"));
    }

    private JsonNode send(String path, HttpRequest.Builder request) throws InterruptedException {
        request.header("Authorization", "Basic " + credentials())
                .header("Accept-Language", terminal.locale().toLanguageTag())
                .timeout(timeout);
        Optional.ofNullable(terminal.environment().get("CHANCERY_NODE_TOKEN"))
                .ifPresent(token -> request.header(NODE_TOKEN_HEADER, token.strip()));
        try (HttpClient client = HttpClient.newHttpClient()) {
            request.uri(URI.create(url(path)));
            return parse(client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray()));
        } catch (IOException | IllegalArgumentException e) {
            throw terminal.failure("client.unreachable", baseUrl, Objects.toString(e.getMessage(), e.toString()));
        }
    }

    private static JsonNode parse(HttpResponse<byte[]> response) {
        JsonNode json = JsonMapper.shared().readTree(response.body());
        if (response.statusCode() != 200) {
            StringJoiner message = new StringJoiner("\n  ");
            message.add(json.path("detail").asString(json.path("message").asString("HTTP " + response.statusCode())));
            json.path("problems").forEach(problem -> message.add(problem.asString()));
            throw new CommandFailedException(message.toString());
        }
        return json;
    }
}

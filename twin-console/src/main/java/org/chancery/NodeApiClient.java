package org.chancery;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.chancery.console.shell.MessageBundles;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An HTTP client with which CLI commands call a running node's API as one user. */
final class NodeApiClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final JsonMapper JSON = new JsonMapper();

    private final MessageBundles texts = new MessageBundles(List.of("org.chancery.nodes"));
    private final HttpClient client = HttpClient.newHttpClient();
    private final String baseUrl;
    private final CliTerminal terminal;
    private String credentials = "";

    NodeApiClient(String baseUrl, CliTerminal terminal) {
        this.baseUrl = baseUrl.replaceAll("/+$", "");
        this.terminal = terminal;
    }

    /** The API calls that a command makes. */
    @FunctionalInterface
    interface Action {
        /** @return the command's exit code */
        int run() throws IOException, InterruptedException, RejectedException;
    }

    /** Thrown if the node rejects a request; carries the node's error message. */
    static final class RejectedException extends Exception {

        RejectedException(String message) {
            super(message);
        }
    }

    /** Runs the action as this user. On failure, prints the reason and returns 1. */
    int runAs(String user, Action action) {
        if (isInsecure(baseUrl)) {
            terminal.err().println("chancery: " + message("overheard", baseUrl));
            return 1;
        }
        terminal.err().print(message("password", user) + " ");
        Optional<String> secret = terminal.password().get();
        if (secret.isEmpty()) {
            terminal.err().println(message("no-password"));
            return 1;
        }
        credentials = Base64.getEncoder().encodeToString((user + ":" + secret.get()).getBytes(StandardCharsets.UTF_8));
        try {
            return action.run();
        } catch (RejectedException rejection) {
            terminal.err().println("chancery: " + rejection.getMessage());
        } catch (IOException | IllegalArgumentException unreachable) {
            terminal.err().println("chancery: " + message("away", baseUrl, String.valueOf(unreachable.getMessage())));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return 1;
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

    JsonNode get(String path) throws IOException, InterruptedException, RejectedException {
        return send(HttpRequest.newBuilder(URI.create(baseUrl + path)).GET());
    }

    JsonNode post(String path, Map<String, Object> body) throws IOException, InterruptedException, RejectedException {
        return send(HttpRequest.newBuilder(URI.create(baseUrl + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body))));
    }

    private JsonNode send(HttpRequest.Builder request) throws IOException, InterruptedException, RejectedException {
        HttpResponse<byte[]> response = client.send(
                request.header("Authorization", "Basic " + credentials)
                        .header(
                                "Accept-Language",
                                terminal.locale().getLanguage().equals("en") ? "en" : "zh-CN")
                        .timeout(TIMEOUT)
                        .build(),
                HttpResponse.BodyHandlers.ofByteArray());
        JsonNode json = response.body().length == 0 ? JSON.createObjectNode() : JSON.readTree(response.body());
        if (response.statusCode() != 200) {
            StringJoiner message = new StringJoiner("\n  ");
            message.add(json.path("detail").asString(json.path("message").asString("HTTP " + response.statusCode())));
            json.path("problems").forEach(problem -> message.add(problem.asString()));
            throw new RejectedException(message.toString());
        }
        return json;
    }

    private String message(String key, Object... values) {
        return texts.getTranslation(key, terminal.locale(), values);
    }
}

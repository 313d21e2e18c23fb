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
import org.chancery.console.shell.Texts;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An HTTP client with which CLI commands call a running node's API as one user. */
final class RunningNode {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final JsonMapper JSON = new JsonMapper();

    private final Texts texts = new Texts(List.of("org.chancery.nodes"));
    private final HttpClient client = HttpClient.newHttpClient();
    private final String address;
    private final Terminal terminal;
    private String login = "";

    RunningNode(String address, Terminal terminal) {
        this.address = address.replaceAll("/+$", "");
        this.terminal = terminal;
    }

    /** The API calls that a command makes. */
    @FunctionalInterface
    interface Calls {
        /** @return the command's exit code */
        int make() throws IOException, InterruptedException, Refused;
    }

    /** Thrown if the node rejects a request; carries the node's error message. */
    static final class Refused extends Exception {
        private static final long serialVersionUID = 1;

        Refused(String words) {
            super(words);
        }
    }

    /** Runs the action as this user. On failure, prints the reason and returns 1. */
    int as(String user, Calls calls) {
        if (isOverheard(address)) {
            terminal.err().println("chancery: " + say("overheard", address));
            return 1;
        }
        terminal.err().print(say("password", user) + " ");
        Optional<String> secret = terminal.password().get();
        if (secret.isEmpty()) {
            terminal.err().println(say("no-password"));
            return 1;
        }
        login = Base64.getEncoder().encodeToString((user + ":" + secret.get()).getBytes(StandardCharsets.UTF_8));
        try {
            return calls.make();
        } catch (Refused refusal) {
            terminal.err().println("chancery: " + refusal.getMessage());
        } catch (IOException | IllegalArgumentException away) {
            terminal.err().println("chancery: " + say("away", address, String.valueOf(away.getMessage())));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return 1;
    }

    /**
     * Returns whether the password would cross the network unencrypted. An attacker with two administrators' passwords
     * could approve changes alone.
     */
    private static boolean isOverheard(String address) {
        try {
            URI node = URI.create(address);
            return "http".equalsIgnoreCase(node.getScheme())
                    && !InetAddress.getByName(node.getHost()).isLoopbackAddress();
        } catch (IllegalArgumentException | UnknownHostException unknown) {
            return false; // the request will report the error
        }
    }

    JsonNode get(String path) throws IOException, InterruptedException, Refused {
        return send(HttpRequest.newBuilder(URI.create(address + path)).GET());
    }

    JsonNode post(String path, Map<String, Object> body) throws IOException, InterruptedException, Refused {
        return send(HttpRequest.newBuilder(URI.create(address + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body))));
    }

    private JsonNode send(HttpRequest.Builder request) throws IOException, InterruptedException, Refused {
        HttpResponse<byte[]> answer = client.send(
                request.header("Authorization", "Basic " + login)
                        .header(
                                "Accept-Language",
                                terminal.locale().getLanguage().equals("en") ? "en" : "zh-CN")
                        .timeout(PATIENCE)
                        .build(),
                HttpResponse.BodyHandlers.ofByteArray());
        JsonNode told = answer.body().length == 0 ? JSON.createObjectNode() : JSON.readTree(answer.body());
        if (answer.statusCode() != 200) {
            StringJoiner words = new StringJoiner("\n  ");
            words.add(told.path("detail").asString(told.path("message").asString("HTTP " + answer.statusCode())));
            told.path("problems").forEach(problem -> words.add(problem.asString()));
            throw new Refused(words.toString());
        }
        return told;
    }

    private String say(String key, Object... values) {
        return texts.getTranslation(key, terminal.locale(), values);
    }
}

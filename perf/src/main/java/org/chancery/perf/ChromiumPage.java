package org.chancery.perf;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.chancery.engine.api.json.JsonCodec;
import tools.jackson.databind.JsonNode;

/**
 * A page in headless Chromium, which accepts any certificate. Uses the DevTools protocol directly, because Playwright would add
 * 200 MB to the downloads of {@code chancery run}. Not thread-safe.
 */
public final class ChromiumPage implements WebSocket.Listener, AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final BlockingQueue<String> responses = new LinkedBlockingQueue<>();
    private final StringBuilder buffer = new StringBuilder();
    private final Process chromium;
    private WebSocket page;

    /** Starts a browser with a new profile directory, and opens the URL. */
    public ChromiumPage(String url, Path profile) throws IOException, InterruptedException {
        chromium = new ProcessBuilder(
                        "chromium-headless-shell",
                        "--ignore-certificate-errors",
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--enable-unsafe-swiftshader",
                        "--disable-background-networking",
                        "--window-size=1280,800",
                        "--remote-debugging-port=0",
                        "--user-data-dir=" + profile,
                        url)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            Timing.await("a page in Chromium", TIMEOUT, 500, () -> tryConnect(profile.resolve("DevToolsActivePort")));
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private boolean tryConnect(Path portFile) throws IOException {
        if (!Files.exists(portFile) || Files.size(portFile) == 0) {
            return false;
        }
        URI list = URI.create("http://127.0.0.1:" + Files.readAllLines(portFile).getFirst() + "/json");
        for (JsonNode target : JsonCodec.JSON.readTree(list.toURL().openStream())) {
            if (target.path("type").asString("").equals("page")) {
                URI url = URI.create(target.path("webSocketDebuggerUrl").asString(""));
                WebSocket.Builder socket = HttpClient.newHttpClient().newWebSocketBuilder();
                page = socket.buildAsync(url, this).join();
                return true;
            }
        }
        return false;
    }

    /** Evaluates a script until it returns true, for at most two minutes. */
    public void await(String condition) throws IOException, InterruptedException {
        if (!Timing.poll(TIMEOUT, 500, () -> evaluate(condition).asBoolean(false))) {
            throw new IOException(
                    "The page shows: " + evaluate("document.body.innerText").asString(""));
        }
    }

    /** Returns the value of a script. */
    public JsonNode evaluate(String script) throws IOException, InterruptedException {
        Map<String, Object> params = Map.of("expression", script, "returnByValue", true);
        page.sendText(JsonCodec.write(Map.of("id", 1, "method", "Runtime.evaluate", "params", params)), true)
                .join();
        return JsonCodec.parse(Objects.requireNonNullElse(responses.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS), "{}"))
                .at("/result/result/value");
    }

    @Override
    public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
        buffer.append(text);
        if (last) {
            responses.add(buffer.toString());
            buffer.setLength(0);
        }
        socket.request(1);
        return null;
    }

    /** Returns the CPU time of all browser processes. */
    public Duration cpuTime() {
        return Stream.concat(Stream.of(chromium.toHandle()), chromium.descendants())
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    @Override
    public void close() {
        chromium.descendants().forEach(ProcessHandle::destroyForcibly);
        chromium.destroyForcibly().onExit().join();
    }
}

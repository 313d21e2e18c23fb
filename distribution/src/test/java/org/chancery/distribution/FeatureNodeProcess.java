package org.chancery.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.chancery.cli.ChanceryCommand;
import org.chancery.demo.office.DemoAccounts;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.ledger.PortAllocator;
import org.chancery.terminal.NodeApiClient;
import org.chancery.testkit.TestJvm;
import tools.jackson.databind.JsonNode;

/** A demo node in a process of its own, because a process has only one list of features. */
public final class FeatureNodeProcess implements AutoCloseable {

    private static final String APPLICATION = """
            {"companyName": "乌鲁木齐云杉软件有限公司", "companyType": "limited", "registeredCapital": "1000000.00",
             "capitalCurrency": "CNY", "scope": ["software"], "division": "650102", "address": "示范路88号",
             "staffExpected": 8, "taxpayerClass": "small", "bankChoice": "icbc", "legalRepName": "陈思远",
             "legalRepId": "650102199003074516", "agentName": "陈思远", "agentId": "650102199003074516",
             "agentPhone": "13800000000", "naturalShareholders": [{"shareholderName": "陈思远",
             "shareholderId": "650102199003074516", "shareholderShare": "100"}]}""";

    private final Path data;
    private final List<String> settings;
    private final int port = PortAllocator.next();
    private final HttpClient client = HttpClient.newHttpClient();
    private Process process;

    /** @param settings each as {@code NAME=VALUE} */
    public FeatureNodeProcess(Path data, String... settings) {
        this.data = data;
        this.settings = List.of(settings);
    }

    static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofMinutes(4)).pollInterval(Duration.ofMillis(500));
    }

    /** Stops the node if it runs, and begins to start it with these features. */
    public FeatureNodeProcess launch(String features) throws IOException, InterruptedException {
        stop();
        process = command(features, "run", "--empty", "--profile=demo", "--port=" + port);
        return this;
    }

    private Process command(String features, String... arguments) throws IOException {
        List<String> command =
                TestJvm.command(ChanceryCommand.class, "-Xlog:class+load:file=" + file(".classes") + "::filecount=0");
        command.addAll(List.of(arguments));
        command.addAll(List.of("--data=" + data, "--set=chancery.features=" + features));
        settings.forEach(setting -> command.add("--set=" + setting));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(file(".output").toFile())
                .start();
    }

    void awaitReady() throws IOException {
        await().until(() -> !process.isAlive() || output().contains("Chancery is ready"));
        assertThat(output()).contains("Chancery is ready");
    }

    /** Waits until the start has failed, and returns the last line of the output. */
    public String awaitRefusal() throws IOException {
        await().until(() -> !process.isAlive() || output().contains("Chancery is ready"));
        assertThat(output()).doesNotContain("Chancery is ready");
        assertThat(process.exitValue()).isEqualTo(2);
        return output().strip().lines().toList().getLast();
    }

    /** Stops the node, and returns the exit code of its offline audit. */
    int audit(String features) throws IOException, InterruptedException {
        stop();
        return command(features, "audit", "--conformance").waitFor();
    }

    String output() throws IOException {
        return Files.readString(file(".output"));
    }

    List<String> loadedClasses() throws IOException {
        return Files.readAllLines(file(".classes")).stream()
                .map(line -> line.replaceFirst(".*?] (\\S+) source.*", "$1"))
                .toList();
    }

    private Path file(String suffix) {
        return data.resolveSibling(data.getFileName() + suffix);
    }

    /** Applies for a company, has the registrar grant it, and waits for its entry in the register. */
    void registerCompany() {
        Map<String, Object> form = new TreeMap<>();
        JsonCodec.parse(APPLICATION)
                .properties()
                .forEach(field -> form.put(field.getKey(), Map.of("value", field.getValue())));
        String number = succeed(
                        post("founder", "/engine-rest/process-definition/key/est/start", Map.of("variables", form)))
                .path("businessKey")
                .asString();
        JsonNode task = await().until(
                        () -> succeed(get("auditor", "/engine-rest/task?taskDefinitionKey=register")),
                        tasks -> !tasks.isEmpty())
                .get(0);
        succeed(post(
                "registrar",
                "/engine-rest/task/" + task.path("id").asString() + "/complete",
                Map.of("variables", Map.of("registrarDecision", Map.of("value", "grant")))));
        assertThat(succeed(get("auditor", "/api/cases/" + number)).toString()).contains("云杉");
        await().until(this::hasCompany);
    }

    /** Without that page, Vaadin answers with its start page. */
    boolean showsElections() {
        HttpResponse<String> page = get("auditor", "/transparency/elections");
        return page.statusCode() == 200 && page.body().contains("<h1");
    }

    boolean hasCompany() {
        return get("registrar", "/api/registers/companies/entries").body().contains("云杉");
    }

    HttpResponse<String> get(String user, String path) {
        return send(user, path, HttpRequest.newBuilder());
    }

    HttpResponse<String> post(String user, String path, Object body) {
        try {
            return send(
                    user,
                    path,
                    HttpRequest.newBuilder()
                            .header("Content-Type", "application/json")
                            .header("Idempotency-Key", UUID.randomUUID().toString())
                            .header(
                                    NodeApiClient.NODE_TOKEN_HEADER,
                                    Files.readString(data.resolve("node.token")).strip())
                            .POST(HttpRequest.BodyPublishers.ofString(JsonCodec.write(body))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private HttpResponse<String> send(String user, String path, HttpRequest.Builder request) {
        byte[] credentials = (user + ":" + DemoAccounts.PASSWORD).getBytes(StandardCharsets.UTF_8);
        request.uri(URI.create("http://127.0.0.1:" + port + path))
                .header("Accept-Language", "en")
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    static JsonNode succeed(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isIn(200, 204);
        return JsonCodec.parse(response.body().isEmpty() ? "{}" : response.body());
    }

    void stop() throws InterruptedException {
        if (process != null) {
            process.destroy();
            if (!process.waitFor(1, TimeUnit.MINUTES)) {
                process.destroyForcibly().waitFor();
            }
        }
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
        client.close();
    }
}

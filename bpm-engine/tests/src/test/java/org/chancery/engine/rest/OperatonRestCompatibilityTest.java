package org.chancery.engine.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.chancery.engine.ErrandServiceFixture;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.node.EngineRestEndpoint;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Sends {@code calls.txt} to a gated node and to plain Operaton. Responses may differ only where listed. */
@Tag(Suite.INTEROP)
class OperatonRestCompatibilityTest {

    private static final ObjectMapper JSON =
            JsonMapper.builderWithJackson2Defaults().build();
    private static final String ID = "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";
    private static final String TIME = "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}[+-]\\d{4}";

    @TempDir
    private Path directory;

    @Test
    void responsesMatchOperatonExceptAsListed() throws Exception {
        Path plain = directory.resolve("plain");
        Path models = Files.createDirectories(plain.resolve("models"));
        for (Map.Entry<String, byte[]> file :
                ErrandServiceFixture.bundle().resources().entrySet()) {
            Files.write(models.resolve(file.getKey()), file.getValue());
        }
        Path own = Path.of(EngineNode.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Process operaton = PlainOperatonServer.start(plain, own);
        try (Engine engine = ErrandServiceFixture.start(directory.resolve("engine"), new InMemoryLedger())) {
            EngineRestEndpoint rest = EngineRestEndpoint.of(engine);
            try (RestServerFixture server = new RestServerFixture(
                    rest.servlet(), rest.filter(), rest.listener(), directory.resolve("tomcat"))) {
                String base = "http://localhost:" + awaitPort(operaton, plain) + "/engine-rest";
                Side theirs = new Side(server);
                Side ours = new Side(server);
                List<String> findings = new ArrayList<>();
                List<RecordedCall> calls = loadCalls();
                for (RecordedCall call : calls) {
                    findings.addAll(compare(
                            call,
                            theirs.send(call, path -> HttpRequest.newBuilder(URI.create(base + path))),
                            ours.send(call, path -> server.request(call.user(), path))));
                }
                assertThat(calls).hasSizeGreaterThan(40);
                assertThat(String.join("\n", findings)).isEmpty();
            }
        } finally {
            operaton.destroyForcibly().waitFor();
        }
    }

    private static String awaitPort(Process operaton, Path directory) throws Exception {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(3);
        while (!Files.exists(directory.resolve(PlainOperatonServer.PORT))) {
            if (operaton.waitFor(50, TimeUnit.MILLISECONDS) || System.nanoTime() > end) {
                throw new AssertionError("Operaton does not serve: " + Files.readString(directory.resolve("log")));
            }
        }
        return Files.readString(directory.resolve(PlainOperatonServer.PORT));
    }

    private static List<RecordedCall> loadCalls() throws Exception {
        try (InputStream text = OperatonRestCompatibilityTest.class.getResourceAsStream("calls.txt")) {
            return RecordedCall.parseAll(new String(text.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private static List<String> compare(RecordedCall call, Map<String, String> theirs, Map<String, String> ours) {
        List<String> findings = new ArrayList<>();
        if (!theirs.get("status").equals(String.valueOf(call.status()))) {
            findings.add(call + ": Operaton answers " + theirs);
        }
        if (call.differences().contains("refused")) {
            if (!ours.get("status").equals("403") || !ours.containsKey("/reason")) {
                findings.add(call + ": not refused but " + ours);
            }
            return findings;
        }
        Set<String> pointers = new TreeSet<>(theirs.keySet());
        pointers.addAll(ours.keySet());
        pointers.removeIf(pointer -> Objects.equals(theirs.get(pointer), ours.get(pointer)));
        call.differences().stream()
                .filter(expected -> pointers.stream().noneMatch(pointer -> isWithin(pointer, expected)))
                .forEach(expected -> findings.add(call + ": " + expected + " does not differ"));
        pointers.stream()
                .filter(pointer -> call.differences().stream().noneMatch(expected -> isWithin(pointer, expected)))
                .forEach(pointer -> findings.add(
                        call + ": " + pointer + " is " + ours.get(pointer) + ", Operaton's " + theirs.get(pointer)));
        return findings;
    }

    private static boolean isWithin(String pointer, String expected) {
        return (pointer + "/").startsWith(expected + "/");
    }

    /** One of the two servers, with the ids it has generated. */
    private record Side(RestServerFixture client, Map<String, String> captures) {

        Side(RestServerFixture client) {
            this(client, new HashMap<>());
        }

        /** Returns the response's values by JSON pointer, plus its {@code status} and {@code type}. */
        Map<String, String> send(RecordedCall call, Function<String, HttpRequest.Builder> to) throws Exception {
            HttpResponse<String> response = client.send(to.apply(substitute(call.path()))
                    .header("Content-Type", "application/json")
                    .method(
                            call.method(),
                            HttpRequest.BodyPublishers.ofString(
                                    substitute(call.body().toString()))));
            JsonNode body = JSON.readTree(response.body());
            call.captures()
                    .forEach((name, pointer) ->
                            captures.put(name, body.at(pointer).asString("missing")));
            Map<String, String> values = new TreeMap<>();
            values.put("status", String.valueOf(response.statusCode()));
            response.headers().firstValue("Content-Type").ifPresent(type -> values.put("type", type.split(";")[0]));
            flatten("", body, values);
            return values;
        }

        private String substitute(String text) {
            String filled = text;
            for (Map.Entry<String, String> one : captures.entrySet()) {
                filled = filled.replace("<" + one.getKey() + ">", one.getValue());
            }
            return filled;
        }

        private void flatten(String pointer, JsonNode node, Map<String, String> values) {
            if (node.isEmpty()) {
                boolean measured = pointer.endsWith("InMillis") && node.isNumber();
                values.put(pointer, measured ? "<time>" : normalize(node.toString()));
            }
            node.properties().forEach(member -> flatten(pointer + "/" + member.getKey(), member.getValue(), values));
            for (int i = 0; node.isArray() && i < node.size(); i++) {
                flatten(pointer + "/" + i, node.get(i), values);
            }
        }

        /** Captured ids must appear in the same positions; other ids and timestamps are compared by format only. */
        private String normalize(String value) {
            String named = value;
            for (Map.Entry<String, String> one : captures.entrySet()) {
                named = named.replace(one.getValue(), "<" + one.getKey() + ">");
            }
            return named.replaceAll(ID, "<id>").replaceAll(TIME, "<time>").replaceAll("localhost:\\d+", "<host>");
        }
    }
}

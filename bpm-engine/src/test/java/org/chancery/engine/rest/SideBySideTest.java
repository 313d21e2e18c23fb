package org.chancery.engine.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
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
import org.chancery.engine.Engine;
import org.chancery.engine.EngineRest;
import org.chancery.engine.Errand;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends {@code calls.txt} to a gated node and to plain Operaton. Responses may differ only where listed. */
@Tag(Suite.INTEROP)
class SideBySideTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String ID = "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";
    private static final String TIME = "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}[+-]\\d{4}";

    @TempDir
    private Path folder;

    @Test
    void theAnswersAreOperatonsButForWhatIsListed() throws Exception {
        Path plain = folder.resolve("plain");
        Path models = Files.createDirectories(plain.resolve("models"));
        for (Map.Entry<String, byte[]> file : Errand.bundle().resources().entrySet()) {
            Files.write(models.resolve(file.getKey()), file.getValue());
        }
        Path own = Path.of(
                Engine.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        Process operaton = PlainOperaton.start(plain, own);
        try (Engine engine = Errand.start(folder.resolve("engine"), new InMemoryLedger())) {
            EngineRest rest = EngineRest.of(engine);
            try (RestServer server =
                    new RestServer(rest.servlet(), rest.filter(), rest.listener(), folder.resolve("tomcat"))) {
                String base = "http://localhost:" + port(operaton, plain) + "/engine-rest";
                Side theirs = new Side(server);
                Side ours = new Side(server);
                List<String> findings = new ArrayList<>();
                List<RecordedCall> calls = recorded();
                for (RecordedCall call : calls) {
                    findings.addAll(compared(
                            call,
                            theirs.answer(call, path -> HttpRequest.newBuilder(URI.create(base + path))),
                            ours.answer(call, path -> server.request(call.user(), path))));
                }
                assertThat(calls).hasSizeGreaterThan(40);
                assertThat(String.join("\n", findings)).isEmpty();
            }
        } finally {
            operaton.destroyForcibly().waitFor();
        }
    }

    private static String port(Process operaton, Path folder) throws Exception {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(3);
        while (!Files.exists(folder.resolve(PlainOperaton.PORT))) {
            if (operaton.waitFor(50, TimeUnit.MILLISECONDS) || System.nanoTime() > end) {
                throw new AssertionError("Operaton does not serve: " + Files.readString(folder.resolve("log")));
            }
        }
        return Files.readString(folder.resolve(PlainOperaton.PORT));
    }

    private static List<RecordedCall> recorded() throws Exception {
        try (InputStream text = SideBySideTest.class.getResourceAsStream("calls.txt")) {
            return RecordedCall.in(new String(text.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private static List<String> compared(RecordedCall call, Map<String, String> theirs, Map<String, String> ours) {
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
        Set<String> places = new TreeSet<>(theirs.keySet());
        places.addAll(ours.keySet());
        places.removeIf(place -> Objects.equals(theirs.get(place), ours.get(place)));
        call.differences().stream()
                .filter(meant -> places.stream().noneMatch(place -> isWithin(place, meant)))
                .forEach(meant -> findings.add(call + ": " + meant + " does not differ"));
        places.stream()
                .filter(place -> call.differences().stream().noneMatch(meant -> isWithin(place, meant)))
                .forEach(place -> findings.add(
                        call + ": " + place + " is " + ours.get(place) + ", Operaton's " + theirs.get(place)));
        return findings;
    }

    private static boolean isWithin(String place, String meant) {
        return (place + "/").startsWith(meant + "/");
    }

    /** One of the two servers, with the ids it has generated. */
    private record Side(RestServer client, Map<String, String> kept) {

        Side(RestServer client) {
            this(client, new HashMap<>());
        }

        /** Returns the response's values by JSON pointer, plus its {@code status} and {@code type}. */
        Map<String, String> answer(RecordedCall call, Function<String, HttpRequest.Builder> to) throws Exception {
            HttpResponse<String> answer = client.send(to.apply(filled(call.path()))
                    .header("Content-Type", "application/json")
                    .method(
                            call.method(),
                            HttpRequest.BodyPublishers.ofString(
                                    filled(call.body().toString()))));
            JsonNode body = JSON.readTree(answer.body());
            call.kept().forEach((name, place) -> kept.put(name, body.at(place).asText("missing")));
            Map<String, String> values = new TreeMap<>();
            values.put("status", String.valueOf(answer.statusCode()));
            answer.headers().firstValue("Content-Type").ifPresent(type -> values.put("type", type.split(";")[0]));
            gather("", body, values);
            return values;
        }

        private String filled(String text) {
            String filled = text;
            for (Map.Entry<String, String> one : kept.entrySet()) {
                filled = filled.replace("<" + one.getKey() + ">", one.getValue());
            }
            return filled;
        }

        private void gather(String place, JsonNode node, Map<String, String> values) {
            if (node.isEmpty()) {
                boolean measured = place.endsWith("InMillis") && node.isNumber();
                values.put(place, measured ? "<time>" : comparable(node.toString()));
            }
            node.properties().forEach(member -> gather(place + "/" + member.getKey(), member.getValue(), values));
            for (int i = 0; node.isArray() && i < node.size(); i++) {
                gather(place + "/" + i, node.get(i), values);
            }
        }

        /** Captured ids must appear in the same positions; other ids and timestamps are compared by format only. */
        private String comparable(String value) {
            String named = value;
            for (Map.Entry<String, String> one : kept.entrySet()) {
                named = named.replace(one.getValue(), "<" + one.getKey() + ">");
            }
            return named.replaceAll(ID, "<id>").replaceAll(TIME, "<time>").replaceAll("localhost:\\d+", "<host>");
        }
    }
}

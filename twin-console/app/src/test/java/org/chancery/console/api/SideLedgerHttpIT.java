package org.chancery.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.catalina.Context;
import org.apache.catalina.startup.Tomcat;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.node.Engine;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.SideLedgerAnchor;
import org.chancery.ledger.SideLedgerService;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.web.context.support.GenericWebApplicationContext;
import org.springframework.web.servlet.DispatcherServlet;

/** Tests a side ledger over HTTP: a third-party tool mirrors it like any other log, and every record has a proof. */
@Tag(Suite.CLUSTER)
class SideLedgerHttpIT {

    private static final int RECORDS = 1_000;
    private static final long TIMEOUT_NANOS = 60_000_000_000L;

    @TempDir
    private Path temp;

    private final HttpClient client = HttpClient.newHttpClient();
    private LedgerNode quorum;
    private Tomcat tomcat;
    private String address;

    @BeforeEach
    void serve() throws Exception {
        quorum = LedgerNode.start(LedgerNodeConfig.singleMachine("chancery.test/main", temp.resolve("data")));
        Ledger ledger = quorum.ledger();
        Engine engine = (Engine) Proxy.newProxyInstance(
                Engine.class.getClassLoader(), new Class<?>[] {Engine.class}, (proxy, method, arguments) -> {
                    assertThat(method.getName()).isEqualTo("ledger");
                    return ledger;
                });
        GenericWebApplicationContext web = new GenericWebApplicationContext();
        web.registerBean(
                SideLedgerController.class,
                () -> new SideLedgerController(engine, new MessageBundles(List.of("org.chancery.console.messages"))));
        tomcat = new Tomcat();
        tomcat.setBaseDir(temp.resolve("tomcat").toString());
        tomcat.setPort(0);
        Context context = tomcat.addContext("", temp.toString());
        Tomcat.addServlet(context, "web", new DispatcherServlet(web));
        context.addServletMappingDecoded("/", "web");
        tomcat.start();
        address = "http://127.0.0.1:" + tomcat.getConnector().getLocalPort() + "/ledgers/readings";
    }

    @AfterEach
    void stop() throws Exception {
        tomcat.stop();
        tomcat.destroy();
        quorum.close();
    }

    private static void await(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + TIMEOUT_NANOS;
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as(what).isLessThan(end);
            LockSupport.parkNanos(10_000_000);
        }
    }

    /** Retries, since leadership may move, especially in a new group. Committed entries are deduplicated. */
    private void append(Ledger ledger, LedgerEntry... entries) {
        await("a leader to take them", () -> {
            try {
                return ledger.writableTerm()
                        .map(term -> ledger.append(List.of(entries), term))
                        .isPresent();
            } catch (LedgerException.NoQuorum | LedgerException.StaleTerm | LedgerException.UnknownOutcome moved) {
                return false;
            }
        });
    }

    /** Waits until a majority of voters report that they can start a side ledger. */
    private static Map<String, Object> awaitRegistrationFields(Ledger ledger) {
        AtomicReference<Map<String, Object>> fields = new AtomicReference<>();
        await("most voters to be ready for it", () -> {
            try {
                fields.set(ledger.sideLedgers().addLedgerFields("readings"));
                return true;
            } catch (LedgerException.NoQuorum notYet) {
                return false;
            }
        });
        return fields.get();
    }

    private static LedgerEntry record(String json) {
        return new LedgerEntry(UUID.randomUUID(), json.getBytes(StandardCharsets.UTF_8), new byte[0]);
    }

    private static LedgerEntry transition(String type, Map<String, Object> fields) {
        String members = fields.entrySet().stream()
                .map(member -> '"' + member.getKey() + "\":" + json(member.getValue()))
                .collect(Collectors.joining(","));
        return record("{\"transitions\":[{" + members + ",\"type\":\"" + type + "\"}],\"v\":3}");
    }

    private static String json(Object value) {
        return value instanceof List<?> list
                ? list.stream().map(SideLedgerHttpIT::json).collect(Collectors.joining(",", "[", "]"))
                : '"' + value.toString().replace("\n", "\\n") + '"';
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return client.send(HttpRequest.newBuilder(URI.create(address + path)).build(), BodyHandlers.ofString());
    }

    @Test
    @Requires(Tool.GO)
    void thirdPartyMirrorsTheLogAndProvesAnyRecord() throws Exception {
        Ledger main = quorum.ledger();
        assertThat(get("/checkpoint").statusCode()).isNotEqualTo(200);
        append(main, transition(SideLedgerService.ADDED, awaitRegistrationFields(main)));
        await("the side ledger", () -> main.sideLedgers().ledger("readings").isPresent());
        Ledger readings = main.sideLedgers().ledger("readings").orElseThrow();
        append(
                readings,
                IntStream.range(0, RECORDS)
                        .mapToObj(i -> record("{\"meter\":" + i + "}"))
                        .toArray(LedgerEntry[]::new));
        await("its checkpoint", () -> readings.publishedCheckpoint().head().size() == RECORDS);

        GoMirrorClient go = GoMirrorClient.build(temp);
        String key = get("/log.vkey").body().strip();
        AtomicBoolean mirroring = new AtomicBoolean(true);
        Thread growth = Thread.startVirtualThread(
                () -> { // the mirror expects the log to grow
                    while (mirroring.get()) {
                        append(readings, record("{\"meter\":0}"));
                        LockSupport.parkNanos(50_000_000);
                    }
                });
        GoMirrorClient.Outcome mirrored = go.mirror(address, key, temp.resolve("mirror"), 7, 100, 20, List.of());
        mirroring.set(false);
        growth.join();
        assertThat(mirrored.output()).startsWith("chancery.test/readings: 1 signatures, ");
        assertThat(mirrored.status()).isZero();

        assertThat(get("/receipts/17").statusCode())
                .as("before the main ledger tells of it")
                .isNotEqualTo(200);
        for (SideLedgerAnchor anchor : main.sideLedgers().pendingAnchors()) {
            append(main, transition(SideLedgerAnchor.TYPE, anchor.toFields()));
        }
        await(
                "the anchor to be read",
                () -> main.sideLedgers().receipt("readings", 17).isPresent());
        assertThat(get("/receipts/17").body())
                .startsWith("chancery side receipt v1\n{\"meter\":17}\nlog chancery.test/readings\nindex 17\n")
                .contains("chancery receipt v2\n");
    }
}

package org.chancery.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.Application;
import org.chancery.console.access.Accounts;
import org.chancery.console.access.DemoAccounts;
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.trial.Insistence;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.Quorum;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests what monitoring tools see of a running node: health, metrics, logs and a full disk. */
@Tag(Suite.FAULTS)
class OperationsIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final long FLOOR = 1_000;
    private static final AtomicLong FREE = new AtomicLong(2 * FLOOR);
    private static final JsonMapper JSON = new JsonMapper();
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    @TempDir
    static Path data;

    /** Spring Boot's default logging setup, which another module's test configuration would otherwise replace. */
    private static final String LOGGING = """
            <configuration>
              <include resource="org/springframework/boot/logging/logback/defaults.xml"/>
              <include resource="org/springframework/boot/logging/logback/structured-file-appender.xml"/>
              <root><appender-ref ref="FILE"/></root>
            </configuration>
            """;

    @TempDir
    static Path logs;

    private static ConfigurableApplicationContext application;
    private static String address;

    @Configuration(proxyBeanMethods = false)
    static class Disk {
        @Bean
        DiskSpace diskSpace() {
            return DiskSpace.measured(FREE::get, FLOOR);
        }
    }

    @BeforeAll
    static void open() throws IOException {
        Path logging = Files.writeString(logs.resolve("logback.xml"), LOGGING);
        SpringApplication parts = new SpringApplication(Application.class, Disk.class);
        parts.setAllowBeanDefinitionOverriding(true);
        application = parts.run(
                "--server.port=0",
                "--spring.profiles.active=demo",
                "--chancery.data=" + data,
                "--" + StillLedger.LOGINS_WAIT,
                "--logging.config=" + logging,
                "--logging.file.name=" + logs.resolve("node.log"),
                "--logging.structured.format.console=ecs",
                "--logging.structured.format.file=ecs",
                "--logging.level.org.chancery.trace=info");
        address = "http://127.0.0.1:"
                + ((WebServerApplicationContext) application).getWebServer().getPort();
        StillLedger.awaitStaff(application.getBean(Engine.class), application.getBean(Accounts.class));
    }

    /** The previous test may have broken the quorum. */
    @BeforeEach
    void recording() {
        Office.awaitRecording(application.getBean(Engine.class));
    }

    @AfterAll
    static void close() {
        application.close();
    }

    private static HttpResponse<String> ask(String method, String path, String body, String... headers)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + path))
                .method(method, BodyPublishers.ofString(body))
                .header("Content-Type", "application/json")
                .header("Accept-Language", "en");
        if (headers.length > 0) {
            request.headers(headers);
        }
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static HttpResponse<String> get(String path, String... headers) throws IOException, InterruptedException {
        return ask("GET", path, "", headers);
    }

    private static String token() throws IOException {
        return "Bearer " + Files.readString(data.resolve("node.token")).strip();
    }

    private static String basic(String name) {
        return "Basic "
                + Base64.getEncoder()
                        .encodeToString((name + ":" + DemoAccounts.PASSWORD).getBytes(StandardCharsets.UTF_8));
    }

    private static void await(String what, Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.call()) {
            assertThat(System.nanoTime()).as(what).isLessThan(end);
            Thread.sleep(50);
        }
    }

    @Test
    void strangersHearWhetherTheNodeIsWellAndOperatorsWhy() throws Exception {
        for (String probe : List.of("/actuator/health", "/actuator/health/liveness", "/actuator/health/readiness")) {
            HttpResponse<String> told = get(probe);
            assertThat(told.statusCode()).as(probe).isEqualTo(200);
            assertThat(told.body()).contains("\"status\":\"UP\"").doesNotContain("components", "details", "OPEN");
        }
        JsonNode why =
                JSON.readTree(get("/actuator/health", "Authorization", token()).body());
        assertThat(why.at("/components/node/details/state").asString()).isEqualTo("OPEN");
        assertThat(why.at("/components/node/details/meaning").asString()).contains("every step is recorded");
        assertThat(why.at("/components/room/details/freeBytes").asLong()).isEqualTo(2 * FLOOR);
    }

    @Test
    void figuresAreForWhoeverShowsTheTokenAlone() throws Exception {
        for (String path : List.of("/actuator/prometheus", "/actuator/env", "/actuator")) {
            assertThat(get(path).statusCode()).as(path).isEqualTo(401);
            assertThat(get(path, "Authorization", token() + "x").statusCode()).isEqualTo(401);
            assertThat(get(path, "Authorization", basic("admin")).statusCode()).isEqualTo(401);
        }
        assertThat(get("/actuator/prometheus", "Authorization", token()).statusCode())
                .isEqualTo(200);
        assertThat(get("/actuator/env", "Authorization", token()).statusCode()).isEqualTo(404);
        assertThat(Files.getPosixFilePermissions(data.resolve("node.token"))).hasSize(2);
    }

    @Test
    void theFiguresAreThoseThatOperatingNames() throws Exception {
        file("乌鲁木齐白杨软件有限公司");
        await("a request is counted, which it is after its answer", () -> {
            String sofar = get("/actuator/prometheus", "Authorization", token()).body();
            return sofar.contains("http_server_requests_seconds");
        });
        String figures = get("/actuator/prometheus", "Authorization", token()).body();
        Set<String> exported = found("(?m)^# TYPE (chancery_\\w+) ", figures);
        exported.removeIf(name -> name.endsWith("_max") && exported.contains(name.replaceAll("_max$", "")));
        assertThat(exported)
                .isEqualTo(found("(?m)^\\| `(chancery_\\w+)", Files.readString(Path.of("../docs/OPERATING.md"))));
        assertThat(figures).contains("jvm_memory_used_bytes", "process_cpu_usage", "http_server_requests_seconds");
        assertThat(value("chancery_leader")).isEqualTo(1);
        assertThat(value("chancery_commit_seconds_count")).isPositive();
        assertThat(value("chancery_disk_floor_bytes")).isEqualTo(FLOOR);
    }

    @Test
    void figuresMoveWithTheWorkAndWitnessesCatchUp() throws Exception {
        double commits = value("chancery_commit_seconds_count");
        double leaves = value("chancery_ledger_size_leaves");
        double cases = value("chancery_cases_open");
        file("乌鲁木齐胡杨软件有限公司");
        assertThat(value("chancery_commit_seconds_count")).isGreaterThan(commits);
        assertThat(value("chancery_ledger_size_leaves")).isGreaterThan(leaves);
        await("the case is counted", () -> value("chancery_cases_open") > cases);
        for (String lag : List.of("chancery_cosign_lag_entries", "chancery_conformance_lag_entries")) {
            await(lag, () -> {
                Set<String> values = found(
                        "(?m)^" + lag + "\\{.*witness=.*} (\\S+)",
                        get("/actuator/prometheus", "Authorization", token()).body());
                return values.equals(Set.of("0.0"));
            });
        }
    }

    @Test
    void withoutAQuorumPeopleAreSentElsewhereAndTheProcessIsLeftAlone() throws Exception {
        String task = file("乌鲁木齐沙枣软件有限公司");
        String refusals = "chancery_commits_refused_total\\{reason=\"no-quorum\"}";
        double refused = value(refusals);
        awaitQuorum();
        Quorum quorum = application.getBean(Quorum.class);
        quorum.stop("voter-2");
        quorum.stop("voter-3");
        try {
            await("it is not ready", () -> get("/actuator/health/readiness").statusCode() == 503);
            assertThat(get("/actuator/health/liveness").statusCode())
                    .as("a restart would not help")
                    .isEqualTo(200);
            await(
                    "it says why",
                    () -> get("/actuator/health", "Authorization", token())
                            .body()
                            .contains("NO_QUORUM"));
            assertThat(value("chancery_quorum")).isZero();
            assertThat(value("chancery_leader")).isZero();
            assertThat(claim(task).statusCode()).isEqualTo(503);
            assertThat(value(refusals)).isGreaterThan(refused);
        } finally {
            quorum.start("voter-2");
            quorum.start("voter-3");
        }
        await("it is ready again", () -> get("/actuator/health/readiness").statusCode() == 200);
        awaitQuorum();
        await("it records again", () -> claim(task).statusCode() == 204);
    }

    /**
     * The metric drops to 0 when heartbeat responses are late, even by less than half a second; the gate stays open
     * longer.
     */
    private static void awaitQuorum() throws Exception {
        await("a majority answers", () -> value("chancery_quorum") == 1);
    }

    /** @param name a regular expression for the metric, including any labels */
    private static double value(String name) throws Exception {
        String figures = get("/actuator/prometheus", "Authorization", token()).body();
        return Double.parseDouble(
                found("(?m)^" + name + " (\\S+)", figures).iterator().next());
    }

    private static Set<String> found(String pattern, String text) {
        Set<String> found = new TreeSet<>();
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        while (matcher.find()) {
            found.add(matcher.group(1));
        }
        return found;
    }

    /** @return the id of the registrar's task in a new case */
    private static String file(String company) {
        Engine engine = application.getBean(Engine.class);
        Accounts accounts = application.getBean(Accounts.class);
        Actor founder = accounts.byName("founder").orElseThrow().actor();
        String number = new Insistence(PATIENCE)
                .on(() -> engine.cases().start(founder, "est", FiledCase.application(company), company));
        return engine.tasks().inbox(accounts.byName("registrar").orElseThrow().actor()).stream()
                .filter(task -> task.caseNumber().equals(number))
                .findFirst()
                .orElseThrow()
                .id();
    }

    private static HttpResponse<String> claim(String task) throws Exception {
        return claim(task, "4".repeat(32));
    }

    private static HttpResponse<String> claim(String task, String trace) throws Exception {
        return ask(
                "POST",
                "/engine-rest/task/" + task + "/claim",
                "{}",
                "Authorization",
                basic("registrar"),
                "traceparent",
                "00-" + trace + "-00f067aa0ba902b7-01");
    }

    @Test
    void aRequestIsFollowedToItsRecordAndNobodyIsNamedOnTheWay() throws Exception {
        String task = file("乌鲁木齐红柳软件有限公司");
        HttpResponse<String> claimed = claim(task, TRACE);
        assertThat(claimed.statusCode()).as(claimed.body()).isEqualTo(204);
        assertThat(claimed.headers().firstValue("traceresponse"))
                .hasValueSatisfying(told -> assertThat(told).startsWith("00-" + TRACE));
        long leaf = claimed.headers().firstValueAsLong("Chancery-Leaf").orElseThrow();
        HttpResponse<String> read =
                get("/engine-rest/task/" + task, "Authorization", basic("admin"), "Chancery-After", "main=" + leaf);
        assertThat(read.statusCode()).as(read.body()).isEqualTo(200);
        String shown = read.headers().firstValue("Chancery-Shows").orElseThrow();
        assertThat(Long.parseLong(shown.split("[=,]")[1])).isGreaterThanOrEqualTo(leaf);
        String record =
                new String(application.getBean(Engine.class).ledger().leaf(leaf).publicPart(), StandardCharsets.UTF_8);
        String id = JSON.readTree(record).path("id").asString();
        assertThat(record).contains("claimed").doesNotContain(TRACE);

        String log = Files.readString(logs.resolve("node.log"));
        List<String> lines = log.substring(0, log.lastIndexOf('\n')).lines().toList();
        assertThat(log).contains("Chancery is ready");
        Actor registrar = application
                .getBean(Accounts.class)
                .byName("registrar")
                .orElseThrow()
                .actor();
        assertThat(lines)
                .as("each line is for programs")
                .isNotEmpty()
                .allSatisfy(
                        line -> assertThat(JSON.readTree(line).has("message")).isTrue());
        String figures = get("/actuator/prometheus", "Authorization", token()).body();
        assertThat(List.of(log, figures))
                .allSatisfy(told -> assertThat(told)
                        .doesNotContain(registrar.personId(), "王敏", "李云杉", "430102198809120125", "13800000000"));
        assertThat(figures).as("no address of a single task or case").doesNotContain(task, "EST-");
        assertThat(lines)
                .filteredOn(line -> line.contains(TRACE))
                .singleElement()
                .satisfies(line -> assertThat(line)
                        .contains("\"traceId\":\"" + TRACE + "\"", "Leaf " + leaf + " is record " + id));
    }

    @Test
    void withoutACityItsAddressesSaySo() throws Exception {
        for (String path : List.of("/sparql?query=ASK%7B%7D", "/ngsi-ld/v1/types", "/ngsi-ld/v1/jsonldContexts/city")) {
            HttpResponse<String> answer = get(path, "Authorization", basic("admin"), "Accept", "text/csv");
            assertThat(answer.statusCode()).as(path).isEqualTo(404);
            assertThat(answer.body()).contains("no-city", "chancery.city.enabled");
        }
        assertThat(get("/api/openapi.json").statusCode()).isEqualTo(200);
    }

    @Test
    void aDiskThatRunsFullIsSaidEverywhereAndReadingGoesOn() throws Exception {
        String task = file("乌鲁木齐雪莲软件有限公司");
        FREE.set(FLOOR - 1);
        try {
            await("the node says so", () -> get("/actuator/health").statusCode() == 503);
            await("the gate is closed", () -> get("/api/ledger/status").body().contains("DISK_FULL"));
            await(
                    "people may still read",
                    () -> get("/actuator/health/readiness").statusCode() == 200);
            HttpResponse<String> refused = claim(task);
            assertThat(refused.body()).contains("\"reason\":\"disk-full\"", "nearly full", "Nothing was changed");
            assertThat(refused.headers().firstValue("Retry-After")).isPresent();
            assertThat(get("/engine-rest/task/" + task, "Authorization", basic("admin"))
                            .statusCode())
                    .isEqualTo(200);
        } finally {
            FREE.set(2 * FLOOR);
        }
        await("it goes on by itself", () -> claim(task).statusCode() == 204);
    }
}

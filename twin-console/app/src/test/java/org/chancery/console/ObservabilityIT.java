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
import org.chancery.console.account.AccountStore;
import org.chancery.demo.office.DemoAccounts;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.node.LedgerNode;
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
class ObservabilityIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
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
    static class DiskConfiguration {
        @Bean
        DiskSpace diskSpace() {
            return DiskSpace.measuredBy(FREE::get, FLOOR);
        }
    }

    @BeforeAll
    static void open() throws IOException {
        Path logging = Files.writeString(logs.resolve("logback.xml"), LOGGING);
        SpringApplication springApplication = new SpringApplication(Application.class, DiskConfiguration.class);
        springApplication.setAllowBeanDefinitionOverriding(true);
        application = springApplication.run(
                "--server.port=0",
                "--spring.profiles.active=demo",
                "--chancery.data=" + data,
                "--" + QuietLedgerFixture.DEFER_LOGIN_RECORDS,
                "--logging.config=" + logging,
                "--logging.file.name=" + logs.resolve("node.log"),
                "--logging.structured.format.console=ecs",
                "--logging.structured.format.file=ecs",
                "--logging.level.org.chancery.trace=info");
        address = "http://127.0.0.1:"
                + ((WebServerApplicationContext) application).getWebServer().getPort();
    }

    /** The previous test may have broken the quorum. */
    @BeforeEach
    void awaitWritable() {
        ConsoleFixture.awaitWritable(application.getBean(Engine.class));
    }

    @AfterAll
    static void close() {
        application.close();
    }

    private static HttpResponse<String> send(String method, String path, String body, String... headers)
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
        return send("GET", path, "", headers);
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
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.call()) {
            assertThat(System.nanoTime()).as(what).isLessThan(end);
            Thread.sleep(50);
        }
    }

    @Test
    void healthStatusIsPublicAndDetailsAreForOperators() throws Exception {
        for (String probe : List.of("/actuator/health", "/actuator/health/liveness", "/actuator/health/readiness")) {
            HttpResponse<String> actual = get(probe);
            assertThat(actual.statusCode()).as(probe).isEqualTo(200);
            assertThat(actual.body()).contains("\"status\":\"UP\"").doesNotContain("components", "details", "OPEN");
        }
        JsonNode why =
                JSON.readTree(get("/actuator/health", "Authorization", token()).body());
        assertThat(why.at("/components/node/details/state").asString()).isEqualTo("OPEN");
        assertThat(why.at("/components/node/details/meaning").asString()).contains("every step is recorded");
        assertThat(why.at("/components/room/details/freeBytes").asLong()).isEqualTo(2 * FLOOR);
    }

    @Test
    void metricsRequireTheToken() throws Exception {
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
    void metricsMatchTheDocumentation() throws Exception {
        submit("乌鲁木齐白杨软件有限公司");
        await("a request is counted, which it is after its answer", () -> {
            String scraped =
                    get("/actuator/prometheus", "Authorization", token()).body();
            return scraped.contains("http_server_requests_seconds");
        });
        String metrics = get("/actuator/prometheus", "Authorization", token()).body();
        Set<String> exported = findAll("(?m)^# TYPE (chancery_\\w+) ", metrics);
        exported.removeIf(name -> name.endsWith("_max") && exported.contains(name.replaceAll("_max$", "")));
        assertThat(exported)
                .isEqualTo(findAll(
                        "(?m)^\\| `(chancery_\\w+)",
                        Files.readString(Path.of("../../docs/reference/metrics.md"))
                                .split("## Features")[0]));
        assertThat(metrics).contains("jvm_memory_used_bytes", "process_cpu_usage", "http_server_requests_seconds");
        assertThat(metrics).doesNotContain("spring_security_");
        assertThat(metricValue("chancery_leader")).isEqualTo(1);
        assertThat(metricValue("chancery_commit_seconds_count")).isPositive();
        assertThat(metricValue("chancery_disk_min_free_bytes")).isEqualTo(FLOOR);
    }

    @Test
    void metricsFollowTheWorkAndWitnessesCatchUp() throws Exception {
        double commits = metricValue("chancery_commit_seconds_count");
        double leaves = metricValue("chancery_ledger_size_leaves");
        double cases = metricValue("chancery_cases_open");
        submit("乌鲁木齐胡杨软件有限公司");
        assertThat(metricValue("chancery_commit_seconds_count")).isGreaterThan(commits);
        assertThat(metricValue("chancery_ledger_size_leaves")).isGreaterThan(leaves);
        await("the case is counted", () -> metricValue("chancery_cases_open") > cases);
        for (String lag : List.of("chancery_cosign_lag_entries", "chancery_conformance_lag_entries")) {
            await(lag, () -> {
                Set<String> values = findAll(
                        "(?m)^" + lag + "\\{.*witness=.*} (\\S+)",
                        get("/actuator/prometheus", "Authorization", token()).body());
                return values.equals(Set.of("0.0"));
            });
        }
    }

    @Test
    void nodeWithoutAQuorumIsLiveButNotReady() throws Exception {
        String task = submit("乌鲁木齐沙枣软件有限公司");
        String rejectionMetric = "chancery_commits_rejected_total\\{reason=\"no-quorum\"}";
        double rejected = metricValue(rejectionMetric);
        awaitQuorum();
        LedgerNode quorum = application.getBean(LedgerNode.class);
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
            assertThat(metricValue("chancery_quorum")).isZero();
            assertThat(metricValue("chancery_leader")).isZero();
            assertThat(claim(task).statusCode()).isEqualTo(503);
            assertThat(metricValue(rejectionMetric)).isGreaterThan(rejected);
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
        await("a majority answers", () -> metricValue("chancery_quorum") == 1);
    }

    /** @param name a regular expression for the metric, including any labels */
    private static double metricValue(String name) throws Exception {
        String metrics = get("/actuator/prometheus", "Authorization", token()).body();
        return Double.parseDouble(
                findAll("(?m)^" + name + " (\\S+)", metrics).iterator().next());
    }

    private static Set<String> findAll(String pattern, String text) {
        Set<String> found = new TreeSet<>();
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        while (matcher.find()) {
            found.add(matcher.group(1));
        }
        return found;
    }

    /** @return the id of the registrar's task in a new case */
    private static String submit(String company) {
        Engine engine = application.getBean(Engine.class);
        AccountStore accounts = application.getBean(AccountStore.class);
        Actor founder = accounts.findByUsername("founder").orElseThrow().actor();
        String number = new RetryingClient(TIMEOUT)
                .call(() ->
                        engine.cases().start(founder, "est", RegistrationCaseFixture.application(company), company));
        return engine
                .tasks()
                .inbox(accounts.findByUsername("registrar").orElseThrow().actor())
                .stream()
                .filter(task -> task.caseNumber().equals(number))
                .findFirst()
                .orElseThrow()
                .id();
    }

    private static HttpResponse<String> claim(String task) throws Exception {
        return claim(task, "4".repeat(32));
    }

    private static HttpResponse<String> claim(String task, String trace) throws Exception {
        return send(
                "POST",
                "/engine-rest/task/" + task + "/claim",
                "{}",
                "Authorization",
                basic("registrar"),
                "traceparent",
                "00-" + trace + "-00f067aa0ba902b7-01");
    }

    @Test
    void requestIsTracedToItsRecordWithoutPersonalData() throws Exception {
        String task = submit("乌鲁木齐红柳软件有限公司");
        HttpResponse<String> claimed = claim(task, TRACE);
        assertThat(claimed.statusCode()).as(claimed.body()).isEqualTo(204);
        assertThat(claimed.headers().firstValue("traceresponse"))
                .hasValueSatisfying(actual -> assertThat(actual).startsWith("00-" + TRACE));
        long leaf = claimed.headers().firstValueAsLong("Chancery-Leaf").orElseThrow();
        HttpResponse<String> read =
                get("/engine-rest/task/" + task, "Authorization", basic("admin"), "Chancery-After", "main=" + leaf);
        assertThat(read.statusCode()).as(read.body()).isEqualTo(200);
        String shown = read.headers().firstValue("Chancery-Shows").orElseThrow();
        assertThat(Long.parseLong(shown.split("[=,]")[1])).isGreaterThanOrEqualTo(leaf);
        String record = new String(application.getBean(Engine.class).ledger().record(leaf), StandardCharsets.UTF_8);
        String id = JSON.readTree(record).path("id").asString();
        assertThat(record).contains("claimed").doesNotContain(TRACE);

        String log = Files.readString(logs.resolve("node.log"));
        List<String> lines = log.substring(0, log.lastIndexOf('\n')).lines().toList();
        assertThat(log).contains("Chancery is ready");
        Actor registrar = application
                .getBean(AccountStore.class)
                .findByUsername("registrar")
                .orElseThrow()
                .actor();
        assertThat(lines)
                .as("each line is for programs")
                .isNotEmpty()
                .allSatisfy(
                        line -> assertThat(JSON.readTree(line).has("message")).isTrue());
        String metrics = get("/actuator/prometheus", "Authorization", token()).body();
        assertThat(List.of(log, metrics))
                .allSatisfy(actual -> assertThat(actual)
                        .doesNotContain(
                                registrar.personId(),
                                "王敏",
                                RegistrationCaseFixture.FOUNDER_NAME,
                                RegistrationCaseFixture.FOUNDER_NUMBER,
                                "13800000000"));
        assertThat(metrics).as("no address of a single task or case").doesNotContain(task, "EST-");
        assertThat(lines)
                .filteredOn(line -> line.contains(TRACE))
                .singleElement()
                .satisfies(line -> assertThat(line)
                        .contains("\"traceId\":\"" + TRACE + "\"", "Leaf " + leaf + " is record " + id));
    }

    @Test
    void diskThatRunsFullIsSaidEverywhereAndReadingContinues() throws Exception {
        String task = submit("乌鲁木齐雪莲软件有限公司");
        FREE.set(FLOOR - 1);
        try {
            await("the node says so", () -> get("/actuator/health").statusCode() == 503);
            await("the gate is closed", () -> get("/api/ledger/status").body().contains("DISK_FULL"));
            await(
                    "people may still read",
                    () -> get("/actuator/health/readiness").statusCode() == 200);
            HttpResponse<String> rejected = claim(task);
            assertThat(rejected.body()).contains("\"reason\":\"disk-full\"", "nearly full", "Nothing was changed");
            assertThat(rejected.headers().firstValue("Retry-After")).isPresent();
            assertThat(get("/engine-rest/task/" + task, "Authorization", basic("admin"))
                            .statusCode())
                    .isEqualTo(200);
        } finally {
            FREE.set(2 * FLOOR);
        }
        await("it goes on by itself", () -> claim(task).statusCode() == 204);
    }
}

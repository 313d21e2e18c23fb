package org.chancery.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.ws.rs.HttpMethod;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.Application;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.console.account.AccountStore;
import org.chancery.demo.office.DemoAccounts;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.rules.HolidayCalendar;
import org.chancery.rules.TestCalendar;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.operaton.bpm.engine.rest.impl.DefaultProcessEngineRestServiceImpl;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.web.servlet.mvc.method.RequestMappingInfoHandlerMapping;

/**
 * Calls every HTTP endpoint anonymously and in every role, and compares the responses with {@code endpoints.txt}. The
 * endpoints are read from Spring's handler mappings and from Operaton's JAX-RS resources.
 */
@Tag(Suite.INTEROP)
class EndpointAuthorizationIT {

    private static final String ANONYMOUS = "anonymous";
    private static final String ENGINE_REST = "/engine-rest";
    private static final String ELIGIBLE_CITIZEN = "430102198809120125";
    private static final String BARRED_CITIZEN = "650103197805120016";
    private static final Pattern CSRF_TOKEN = Pattern.compile("name=\"_csrf\" content=\"([^\"]+)\"");
    private static final Actor STRANGER = applicant("p-stranger");
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** The first demo user in each role, and a clerk whose department has no task in the cases. */
    private static final List<String> USERS = Stream.concat(
                    Stream.of(Actor.Role.values())
                            .map(role -> DemoAccounts.ALL.stream()
                                    .filter(user -> user.role() == role)
                                    .findFirst()
                                    .orElseThrow()
                                    .username()),
                    Stream.of("tax"))
            .toList();

    private static final Map<String, Map<String, String>> COOKIES = new HashMap<>();
    /** Called only by an administrator and a worker, since one of them is in every audience of the REST API. */
    private static final Expectation UNLISTED = Expectation.parse("; nobody ; admitted");

    private static final Map<String, String> OBJECTS = new HashMap<>();

    private static ConfigurableApplicationContext application;
    private static Engine engine;
    private static List<Expectation> expectations;

    static class CalendarConfiguration {
        @Bean
        HolidayCalendar calendar() {
            return TestCalendar.coveringToday();
        }
    }

    /** A line of {@code endpoints.txt}, which explains the columns. */
    private record Expectation(String endpoint, String callers, String response, String path, String body) {

        static Expectation parse(String line) {
            String[] columns = (line + " ; ;").split("\\s*;\\s*", -1);
            return new Expectation(columns[0], columns[1], columns[2], columns[3], columns[4]);
        }

        boolean covers(String candidate) {
            return endpoint.contains(ENGINE_REST) ? candidate.matches(endpoint) : candidate.equals(endpoint);
        }

        boolean serves(String caller) {
            List<String> names = List.of(callers.split(" "));
            return names.contains("anyone")
                    || names.contains(caller)
                    || names.contains("users") && !caller.equals(ANONYMOUS) && !names.contains("-" + caller);
        }

        boolean isServed(HttpResponse<String> actual) {
            String[] expected = (response + " ").split(" ", 2);
            return response.equals("admitted")
                    ? actual.statusCode() != 401 && actual.statusCode() != 403 && actual.statusCode() < 500
                    : String.valueOf(actual.statusCode()).matches(expected[0])
                            && actual.body().contains(expected[1].strip());
        }
    }

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        SpringApplication node = new SpringApplication(Application.class, CalendarConfiguration.class);
        node.setAllowBeanDefinitionOverriding(true);
        application = node.run(
                "--server.port=0",
                "--spring.profiles.active=demo",
                "--chancery.data=" + data,
                "--chancery.direct-deployment=true",
                "--chancery.filings-per-hour=10",
                "--logging.level.org.operaton=off", // it logs a stack trace for each unknown id
                "--chancery.city.enabled=true",
                "--chancery.city.broker.port=0");
        engine = application.getBean(Engine.class);
        await().atMost(Duration.ofMinutes(2))
                .until(() -> send("city", "GET", "/ngsi-ld/v1/types", "").statusCode() == 200);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> engine.ledger().status().subjectKeyQuorum());
        createCase("own", actor("founder"));
        createCase("foreign", STRANGER);

        createEndedCase();
        OBJECTS.put(
                "model",
                engine.models().versions().stream()
                        .filter(version -> version.key().equals("est"))
                        .findFirst()
                        .orElseThrow()
                        .sha256());
        OBJECTS.put(
                "draft",
                engine.service(DraftService.class)
                        .createFromVersion(actor("analyst"), new ModelRevisionRef.DeployedVersion("est", 1), "Reform"));
        for (String user : USERS) {
            signIn(user);
        }
        await().atMost(Duration.ofMinutes(2))
                .until(() -> engine.certifications()
                        .certificates(actor("auditor"), OBJECTS.get("ended"))
                        .isPresent());
        try (InputStream table = EndpointAuthorizationIT.class.getResourceAsStream("endpoints.txt")) {
            expectations = new String(table.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(Expectation::parse)
                    .toList();
        }
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    @Test
    void everyControllerMethodHasAnExpectationAndEveryExpectationAnEndpoint() {
        assertThat(springEndpoints().filter(endpoint -> expectations.stream().noneMatch(row -> row.covers(endpoint))))
                .as("endpoints that endpoints.txt lacks")
                .isEmpty();
        List<String> all = endpoints();
        assertThat(all).hasSizeGreaterThan(300);
        assertThat(expectations)
                .filteredOn(row -> all.stream().noneMatch(row::covers))
                .isEmpty();
    }

    /** An endpoint without an expectation must refuse everyone. */
    @TestFactory
    Stream<DynamicTest> endpointServesOnlyTheExpectedCallers() {
        return endpoints().stream()
                .map(endpoint -> DynamicTest.dynamicTest(endpoint, () -> {
                    List<Expectation> rows = expectations.stream()
                            .filter(row -> row.covers(endpoint))
                            .toList();
                    for (Expectation row : rows.isEmpty() ? List.of(UNLISTED) : rows) {
                        check(endpoint, row);
                    }
                }));
    }

    private static void check(String endpoint, Expectation row) throws Exception {
        String[] request = (row.path().contains(" ") ? row.path() : endpoint).split(" ");
        String path = Pattern.compile("\\$(\\w+)")
                .matcher(row.path().startsWith("/") ? row.path() : request[1])
                .replaceAll(name -> OBJECTS.get(name.group(1)));
        String body = row.body().isEmpty() && request[0].startsWith("P") ? "{}" : row.body();
        List<String> unexpected = new ArrayList<>();
        List<String> callers = new ArrayList<>(row == UNLISTED ? List.of("admin") : USERS);
        callers.addFirst(ANONYMOUS);
        if (path.startsWith(ENGINE_REST) || path.startsWith("/api")) {
            callers.add(DemoAccounts.WORKER);
        }
        for (String caller : callers) {
            HttpResponse<String> response = send(caller, request[0], path, body);
            Set<Integer> refusals = caller.equals(ANONYMOUS) ? Set.of(302, 401, 403) : Set.of(403, 404);
            boolean refused = !row.isServed(response) && refusals.contains(response.statusCode());
            if (row.serves(caller) ? !row.isServed(response) : !refused) {
                unexpected.add(caller + " " + response.statusCode());
            }
        }
        assertThat(unexpected)
                .as("unexpected responses to %s %s", request[0], path)
                .isEmpty();
    }

    @Test
    void applicantCannotTellWhetherAStrangerIsBarred() throws Exception {
        Actor founder = actor("founder");
        String barred = submit(founder, BARRED_CITIZEN);
        String eligible = submit(founder, ELIGIBLE_CITIZEN);

        assertThat(send("founder", "GET", "/api/cases/" + barred, "").body())
                .contains(BARRED_CITIZEN)
                .doesNotContain("legalRepBarred");
        assertThat(observations(founder, barred)).isEqualTo(observations(founder, eligible));
        assertThat(engine.tasks().open(actor("registrar"), taskOf(barred)).values())
                .containsEntry("legalRepBarred", true);
    }

    /** Returns the case's path, facts, decisions and past fields, without the identity number that was entered. */
    private static List<String> observations(Actor applicant, String number) {
        return engine.cases().auditTrail(applicant, number).stream()
                .flatMap(step -> Stream.of(
                        step.element(),
                        step.details().get("facts"),
                        step.details().get("decision"),
                        engine.cases().view(applicant, number, step.leaf()).fields()))
                .map(seen -> String.valueOf(seen)
                        .replace(BARRED_CITIZEN, ELIGIBLE_CITIZEN)
                        .replace(number, "")
                        .replaceAll("\\d{4}-\\d\\d-\\d\\d", ""))
                .sorted()
                .toList();
    }

    @Test
    void filingsAreLimitedPerAccountAndARepeatedRequestIsFree() {
        Actor eager = applicant("p-eager");
        IntFunction<String> file = key -> engine.cases().start(eager, "est", form(ELIGIBLE_CITIZEN), "key-" + key);
        List<String> numbers = IntStream.range(0, 10).mapToObj(file).toList();

        assertThatThrownBy(() -> file.apply(10)).hasMessageContaining("case.rate-limited");
        assertThat(file.apply(0)).isEqualTo(numbers.getFirst());
        assertThat(submit(STRANGER, ELIGIBLE_CITIZEN)).isNotEmpty();
    }

    private static List<String> endpoints() {
        return Stream.concat(
                        springEndpoints(), operatonEndpoints(DefaultProcessEngineRestServiceImpl.class, ENGINE_REST))
                .distinct()
                .sorted()
                .toList();
    }

    private static Stream<String> springEndpoints() {
        return application.getBeansOfType(RequestMappingInfoHandlerMapping.class).values().stream()
                .flatMap(mapping -> mapping.getHandlerMethods().keySet().stream())
                .flatMap(info -> {
                    Set<?> methods = info.getMethodsCondition().isEmpty()
                            ? Set.of("ANY")
                            : info.getMethodsCondition().getMethods();
                    return methods.stream()
                            .flatMap(method -> info.getPatternValues().stream().map(path -> method + " " + path));
                });
    }

    /** Follows sub-resource locators. Each path parameter becomes {@code ID}. */
    private static Stream<String> operatonEndpoints(Class<?> resource, String prefix) {
        return Stream.of(resource.getMethods()).flatMap(method -> {
            var segment = method.getAnnotation(jakarta.ws.rs.Path.class);
            String path = (segment == null ? prefix : prefix + "/" + segment.value())
                    .replaceAll("\\{.*?}", "ID")
                    .replaceAll("/+", "/")
                    .replaceAll("/$", "");
            HttpMethod verb = AnnotationUtils.findAnnotation(method, HttpMethod.class);
            if (verb != null) {
                return Stream.of(verb.value() + " " + path);
            }
            return segment == null ? Stream.empty() : operatonEndpoints(method.getReturnType(), path);
        });
    }

    private static void createCase(String name, Actor applicant) {
        String number = submit(applicant, ELIGIBLE_CITIZEN);
        OBJECTS.put(name, number);
        OBJECTS.put(name + "Task", taskOf(number));
        OBJECTS.put(
                name + "Leaf",
                String.valueOf(
                        engine.cases().auditTrail(applicant, number).getFirst().leaf()));
        OBJECTS.put(
                name + "Document",
                engine.documents()
                        .attach(applicant, number, "lease.pdf", "%PDF-1.7 lease".getBytes(StandardCharsets.UTF_8)));
    }

    /** Creates another applicant's refused case, in which one person is erased. */
    private static void createEndedCase() {
        String number = submit(applicant("p-erased"), ELIGIBLE_CITIZEN);
        engine.tasks()
                .complete(
                        actor("registrar"),
                        taskOf(number),
                        Map.of("registrarDecision", "refuse", "refusalGround", "art-20", "registrarNote", "不符"));
        ErasureService erasures = engine.erasures();
        String person =
                erasures.dataSubjects(actor("officer"), number).getLast().id();
        String erasure =
                erasures.request(actor("officer"), number, person, ErasureService.LegalBasis.PERSON_REQUEST, true);
        erasures.confirm(actor("officer2"), erasure);
        OBJECTS.putAll(Map.of("ended", number, "erasure", erasure));
    }

    private static String taskOf(String number) {
        return engine.tasks().inbox(actor("registrar"), number).getFirst().id();
    }

    private static String submit(Actor applicant, String representative) {
        String number = engine.cases()
                .start(applicant, "est", form(representative), UUID.randomUUID().toString());
        engine.tasks().complete(actor("registrar2"), taskOf(number), RegistrationCaseFixture.CONFIRMATION);
        return number;
    }

    private static Map<String, Object> form(String representative) {
        return Map.ofEntries(
                Map.entry("companyName", "乌鲁木齐云杉软件有限公司"),
                Map.entry("companyType", "limited"),
                Map.entry("registeredCapital", "1000000.00"),
                Map.entry("capitalCurrency", "CNY"),
                Map.entry("scope", List.of("software")),
                Map.entry("division", "650102"),
                Map.entry("address", "示范路88号"),
                Map.entry("staffExpected", 8),
                Map.entry("taxpayerClass", "small"),
                Map.entry("bankChoice", "icbc"),
                Map.entry("legalRepName", "李云杉"),
                Map.entry("legalRepId", representative),
                Map.entry("agentName", "王经办"),
                Map.entry("agentId", "650102199003074516"),
                Map.entry("agentPhone", "13800000000"),
                Map.entry(
                        "corporateShareholders",
                        List.of(Map.of(
                                "corporateName",
                                "天山示范投资有限公司",
                                "corporateCode",
                                "91650100MA7WK3TX0N",
                                "corporateShare",
                                "100"))));
    }

    private static Actor actor(String user) {
        return application
                .getBean(AccountStore.class)
                .findByUsername(user)
                .orElseThrow()
                .actor();
    }

    private static Actor applicant(String personId) {
        return new Actor(personId, "public", Set.of(Actor.Role.APPLICANT), Set.of());
    }

    /** Downloads belong to the console, which needs a session instead of HTTP Basic. */
    private static void signIn(String user) throws Exception {
        Matcher token = CSRF_TOKEN.matcher(send(user, "GET", "/login", "").body());
        assertThat(token.find()).as("CSRF token on the sign-in page").isTrue();
        String form = "username=" + user + "&password=" + DemoAccounts.PASSWORD + "&_csrf=" + token.group(1);
        assertThat(send(user, "POST", "/login", form)
                        .headers()
                        .firstValue("Location")
                        .orElseThrow())
                .doesNotContain("login");
    }

    private static HttpResponse<String> send(String caller, String method, String path, String body) throws Exception {
        String site = "http://localhost:" + application.getEnvironment().getProperty("local.server.port");
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(site + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (!body.isEmpty()) {
            request.header(
                    "Content-Type", path.equals("/login") ? "application/x-www-form-urlencoded" : "application/json");
        }
        Map<String, String> cookies = COOKIES.computeIfAbsent(caller, name -> new HashMap<>());
        if (!cookies.isEmpty()) {
            request.header("Cookie", String.join("; ", cookies.values()));
        }
        if (!caller.equals(ANONYMOUS)) {
            byte[] login = (caller + ":" + DemoAccounts.PASSWORD).getBytes(StandardCharsets.UTF_8);
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
        }
        for (int attempt = 1; ; attempt++) {
            HttpResponse<String> response = CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
            response.headers()
                    .allValues("Set-Cookie")
                    .forEach(cookie -> cookies.put(cookie.split("=")[0], cookie.split(";")[0]));
            if (response.statusCode() != 429 || attempt == 100) {
                return response;
            }
            Thread.sleep(100);
        }
    }
}

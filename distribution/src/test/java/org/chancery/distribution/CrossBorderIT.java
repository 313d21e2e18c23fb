package org.chancery.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.fixtures.TestTimers;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.scenario.ScenarioPlayer;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.features.attestations.CredentialService;
import org.chancery.features.attestations.EndorsementService;
import org.chancery.features.attestations.OfficeService;
import org.chancery.features.attestations.PresentationService;
import org.chancery.features.attestations.SimulatedDevice;
import org.chancery.features.attestations.token.TrustedIssuer;
import org.chancery.features.exchange.CallScheduler;
import org.chancery.features.exchange.ConnectorService;
import org.chancery.features.exchange.Endpoint;
import org.chancery.features.exchange.EndpointService;
import org.chancery.features.exchange.HttpTransport;
import org.chancery.features.registers.IssuedDocumentService;
import org.chancery.features.registers.engine.RegisterSentences;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.rules.LegalClock;
import org.chancery.rules.TestCalendar;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs the shipped pack on three deployments, and records every byte that they send each other. */
@Tag(Suite.CLUSTER)
class CrossBorderIT {

    private static final String PACK = "cross-border-endorsement";
    private static final String LICENCE = "business-licence";
    private static final String HOME = "tax-bureau";
    private static final String DESTINATION = "city-hall";
    private static final Actor CITIZEN = ScenarioActors.APPLICANT;
    private static final Pattern TOKEN = Pattern.compile("eyJ[\\w-]+\\.([\\w-]+)\\.[\\w-]+");

    private final Map<String, Deployment> deployments = new LinkedHashMap<>();
    private final SimulatedDevice wallet = new SimulatedDevice("citizen");

    /** Each request's address and body with its response's body. */
    private final Queue<String> traffic = new ConcurrentLinkedQueue<>();

    /** An engine, with a small server in place of the two endpoints that peers call. */
    private final class Deployment implements AutoCloseable {

        private final InMemoryLedger ledger = new InMemoryLedger();
        private final HttpServer server = HttpServer.create(new InetSocketAddress("localhost", 0), 0);
        private final String address = "http://localhost:" + server.getAddress().getPort();

        /** The issuer's URL has a host name of its own, as in {@code demo federation}. */
        private final String url = address.replace("//", "//office.");

        private final EngineNode engine;
        private final CallScheduler calls;

        Deployment(Path directory) throws IOException {
            Clock clock = Clock.systemUTC();
            LegalClock legal =
                    new LegalClock(TestCalendar.coveringToday(), LegalClock.SHANGHAI, LegalClock.DEFAULT_CLOSING_TIME);
            List<ServiceBundle> packs = Stream.of(ShippedPacks.BUSINESS_REGISTRATION, "e-licence", PACK)
                    .map(name -> ShippedPacks.demoBundle(name, legal))
                    .toList();
            engine = (EngineNode) EngineNode.start(
                    new EngineConfig(
                                    "engine-1",
                                    new EngineConfig.Database.Memory(),
                                    clock,
                                    packs,
                                    StandardFieldChecks.all(clock, legal),
                                    false)
                            .withTimers(TestTimers.FAST),
                    ledger,
                    new InMemorySubjectKeyStore());
            engine.service(OfficeService.class).configure(OfficeService.Settings.builtIn(url));
            calls = new CallScheduler(
                    engine.service(ConnectorService.class), new HttpTransport(directory, false, Duration.ofMillis(50)));
            server.createContext("/", this::serve);
            server.start();
        }

        private void serve(HttpExchange exchange) throws IOException {
            try (exchange) {
                String request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
                String response = "{}";
                if (request.isEmpty()) {
                    response = engine.service(CredentialService.class).statusList(0);
                } else {
                    engine.service(EndorsementService.class)
                            .add(JsonCodec.parse(request).path("endorsement").asString());
                }
                traffic.add(exchange.getRequestURI() + " " + request + " " + response);
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(response.getBytes(UTF_8));
            }
        }

        void trust(String name, Deployment peer) {
            RegisterSentences.load(
                    engine,
                    TrustedIssuer.REGISTER,
                    Map.of(
                            "issuerName",
                            name,
                            "issuerUrl",
                            peer.url,
                            "mayIssue",
                            LICENCE,
                            "mayEndorse",
                            "company-address",
                            "trustedFrom",
                            "2020-01-01",
                            "keys",
                            JsonCodec.write(Map.of(
                                    "keys",
                                    peer.engine
                                            .service(OfficeService.class)
                                            .office()
                                            .publicKeys()))));
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> engine.service(PresentationService.class).listIssuers().stream()
                            .anyMatch(issuer -> issuer.name().equals(name)));
        }

        void connect(Deployment destination) {
            Endpoint endpoint = Endpoint.named(DESTINATION)
                    .calledAt(List.of(destination.address), Endpoint.Authentication.NONE, "");
            engine.service(EndpointService.class).propose(administrator("p-first"), endpoint);
            engine.service(EndpointService.class)
                    .approve(administrator("p-second"), DESTINATION, endpoint.fingerprint());
        }

        String apply(String credential, String service, Map<String, Object> form) {
            PresentationService presentations = engine.service(PresentationService.class);
            PresentationService.Request request =
                    presentations.request(CITIZEN, LICENCE, List.of("companyName", "address"));
            presentations.accept(
                    request.state(), wallet.present(credential, request.clientId(), request.nonce(), Instant.now()));
            return engine.cases()
                    .start(CITIZEN, service, form, UUID.randomUUID().toString());
        }

        void awaitGranted(String number) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> engine.cases().summary(CITIZEN, number).status() == CaseService.Status.GRANTED);
        }

        @Override
        public void close() {
            server.stop(0);
            calls.close();
            engine.close();
        }
    }

    private static Actor administrator(String id) {
        return new Actor(id, "office", Set.of(Actor.Role.ADMINISTRATOR), Set.of());
    }

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        for (String name : List.of(DESTINATION, "civil-affairs", HOME)) {
            deployments.put(name, new Deployment(directory));
        }
        for (Deployment deployment : deployments.values()) {
            deployments.forEach(deployment::trust);
            deployment.connect(deployments.get(DESTINATION));
        }
    }

    @AfterEach
    void stop() {
        deployments.values().forEach(Deployment::close);
    }

    /** The scenario's first two actions register a company. */
    private String collectLicence(EngineNode home) {
        Map<String, String> scenarios = new HashMap<>(ShippedPacks.files(PACK).filterBySuffix(ModelFiles.SCENARIO));
        scenarios.compute(
                "own-licence.scenario", (name, text) -> text.substring(0, text.indexOf("the applicant presents")));
        new ScenarioPlayer(home, home.processEngine(), home.ledger(), Clock.systemUTC())
                .play(PACK, scenarios, "own-licence.scenario", 1, ScenarioActors::named);
        String code = home.service(IssuedDocumentService.class)
                .listOwn(CITIZEN, 0, 1)
                .getFirst()
                .document()
                .code();
        CredentialService credentials = home.service(CredentialService.class);
        return wallet.collect(credentials, credentials.offer(CITIZEN, code), Instant.now());
    }

    @Test
    void threeRegulatorsEndorseAnAddressAndExchangeOnlyCommitmentsAndSignatures() {
        String licence = collectLicence(deployments.get(HOME).engine);
        Deployment destination = deployments.get(DESTINATION);
        String number = destination.apply(
                licence,
                PACK,
                Map.of(
                        "applicantName",
                        "何示例",
                        "applicantId",
                        "820000199202291015",
                        "purpose",
                        "company-address",
                        "dataClass",
                        "personal",
                        "route",
                        "contract",
                        "separateConsent",
                        true));

        for (Deployment regulator : deployments.values()) {
            assertThat(destination.engine.cases().summary(CITIZEN, number).status())
                    .isEqualTo(CaseService.Status.OPEN);
            String own = regulator.apply(
                    licence, "regulator-endorsement", Map.of("applicantName", "何示例", "sendConsent", true));
            Actor clerk = ScenarioActors.named("amr");
            regulator
                    .engine
                    .tasks()
                    .complete(
                            clerk,
                            regulator
                                    .engine
                                    .tasks()
                                    .inbox(clerk, own)
                                    .getFirst()
                                    .id(),
                            Map.of("decision", "endorse"));
            regulator.awaitGranted(own);
        }

        destination.awaitGranted(number);
        assertThat(traffic.stream()
                        .map(message -> TOKEN.matcher(message).replaceAll("TOKEN"))
                        .distinct())
                .containsExactlyInAnyOrder(
                        "/credentials/status/0  TOKEN", "/credentials/endorsements {\"endorsement\":\"TOKEN\"} {}");
        List<JsonNode> tokens = traffic.stream()
                .flatMap(message -> TOKEN.matcher(message).results())
                .map(token -> JsonCodec.parse(Base64.getUrlDecoder().decode(token.group(1))))
                .toList();
        assertThat(tokens.stream()
                        .map(claims -> claims.propertyStream()
                                .map(Map.Entry::getKey)
                                .sorted()
                                .collect(Collectors.joining(" ")))
                        .distinct())
                .containsExactlyInAnyOrder(
                        "commitment exp iat iss purpose", "checkpoint exp iat iss status_list sub ttl");
        assertThat(tokens.toString()).doesNotContain("濠江", "示范路", "何示例", "820000199202291015");
        assertThat(EngineNode.checkConformance(destination.ledger, Locale.ENGLISH, Clock.systemUTC())
                        .findings())
                .isEmpty();
    }
}

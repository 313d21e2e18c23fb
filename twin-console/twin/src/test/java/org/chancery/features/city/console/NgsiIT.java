package org.chancery.features.city.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.chancery.Application;
import org.chancery.console.ConsoleFixture;
import org.chancery.features.city.twin.node.TwinNode;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the open APIs through the real application: authentication, the servlet's handling of media types and URLs, and
 * settings.
 */
@Tag(Suite.INTEROP)
class NgsiIT {

    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static final String[] JSON = {"Content-Type", "application/json"};
    private static final String KIOSK = "{\"id\":\"urn:x:k\",\"type\":\"Kiosk\"}";

    private static ConfigurableApplicationContext application;
    private static String site;
    private static String root;

    @BeforeAll
    static void open(@TempDir Path data) {
        application = SpringApplication.run(
                Application.class,
                "--server.port=0",
                "--spring.profiles.active=demo",
                "--chancery.data=" + data,
                "--chancery.city.enabled=true",
                "--chancery.city.broker.port=0",
                "--chancery.city.notify-hosts=a.test,b.test:8443");
        site = "http://localhost:" + application.getEnvironment().getProperty("local.server.port");
        root = site + "/ngsi-ld/v1";
        await(application.getBean(TwinNode.class).journal()::isWritable);
        await(() -> send("city", "GET", "/types", "").statusCode() == 200);
    }

    @AfterAll
    static void close() {
        application.close();
    }

    private static void await(BooleanSupplier condition) {
        long end = System.nanoTime() + Duration.ofMinutes(2).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - end).as("in time").isNegative();
            LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
        }
    }

    /** @param user empty for an anonymous client */
    private static HttpResponse<String> send(
            String user, String method, String target, String body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create(target.startsWith("http") ? target : root + target))
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (!user.isEmpty()) {
            byte[] login = (user + ":" + ConsoleFixture.PASSWORD).getBytes(StandardCharsets.UTF_8);
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
        }
        if (headers.length > 0) {
            request.headers(headers);
        }
        return CLIENT.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    private static void assertStatus(HttpResponse<String> response, int status) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    }

    @Test
    void anonymousClientsReadOnlyContextsAndRolesAreEnforced() {
        assertThat(send("", "GET", "/jsonldContexts/city", "").body()).contains("https://chancery.org/city/aqi");
        assertStatus(send("", "GET", "/jsonldContexts", ""), 401);
        assertStatus(send("", "DELETE", "/jsonldContexts/city", ""), 401);
        assertStatus(send("", "GET", "/entities?type=Hall", ""), 401);
        assertStatus(send("founder", "GET", "/entities?type=Hall", ""), 403);
        assertStatus(send("auditor", "GET", "/entities?type=Hall", ""), 200);
        assertStatus(send("auditor", "POST", "/entities", KIOSK, JSON), 403);
    }

    @Test
    void anotherSiteCannotMakeABrowserWrite() {
        assertStatus(send("city", "POST", "/entities", KIOSK, "Content-Type", "text/plain"), 415);
        assertStatus(send("city", "POST", "/entities", KIOSK, JSON[0], JSON[1], "Origin", "https://evil.test"), 403);
    }

    @Test
    void writeWithoutAnIdIsRejectedAndNotSentToTheLogIn() {
        HttpResponse<String> response = send("city", "POST", "/entities//attrs", "{\"seats\":3}", JSON);

        assertStatus(response, 400);
        assertThat(response.body()).contains("errors/BadRequestData");
    }

    @Test
    void operatorDescribesChangesFindsAndDeletes() {
        String hall = """
                {"@context":"%s/jsonldContexts/city","id":"urn:x:hall.json","type":"Hall","name":"市政厅"}""".formatted(root);
        HttpResponse<String> created = send("city", "POST", "/entities/", hall, "Content-Type", "application/ld+json");
        assertStatus(created, 201);
        String at = created.headers().firstValue("Location").orElseThrow().replace("/ngsi-ld/v1", "");
        assertStatus(send("city", "PATCH", at, "{\"seats\":3}", "Content-Type", "application/merge-patch+json"), 204);

        HttpResponse<String> found = send("city", "GET", "/entities?q=seats%3E2;name&options=keyValues&count=true", "");
        assertThat(found.body())
                .isEqualTo("[{\"id\":\"urn:x:hall.json\",\"type\":\"Hall\",\"name\":\"市政厅\",\"seats\":3}]");
        assertThat(found.headers().firstValue("NGSILD-Results-Count")).contains("1");
        assertThat(found.headers().firstValue("Link").orElseThrow()).startsWith("<" + root + "/jsonldContexts/city>");
        assertThat(send("city", "GET", at, "", "Accept", "application/geo+json").body())
                .contains("Feature");
        assertStatus(send("city", "GET", at, "", "Accept", "application/xml"), 406);

        assertStatus(send("city", "DELETE", at, ""), 204);
        assertThat(send("city", "GET", at, "").body()).contains("errors/ResourceNotFound");
    }

    @Test
    void entityIsFoundWithEachSparqlRequestForm() {
        assertStatus(
                send("city", "POST", "/entities", "{\"id\":\"urn:x:q\",\"type\":\"Quay\",\"name\":\"码头\"}", JSON), 201);
        String query = "SELECT ?quay { ?quay a ngsi:Quay ; city:name '码头' }";
        String form = "query=" + URLEncoder.encode(query, StandardCharsets.UTF_8);
        String sparql = site + "/sparql";

        for (HttpResponse<String> response : List.of(
                send("auditor", "GET", sparql + "?" + form, ""),
                send("auditor", "POST", sparql, form, JSON[0], "application/x-www-form-urlencoded"),
                send("auditor", "POST", sparql, query, JSON[0], "application/sparql-query"))) {
            assertStatus(response, 200);
            assertThat(response.body()).contains("urn:x:q");
            assertThat(response.headers().firstValue(JSON[0]).orElseThrow())
                    .startsWith("application/sparql-results+json");
        }
        assertStatus(send("", "GET", sparql + "?" + form, ""), 401);
        assertStatus(send("founder", "GET", sparql + "?" + form, "", "Accept", "text/csv"), 403);
        assertStatus(send("auditor", "GET", sparql + "?" + form, "", "Origin", "https://evil.test"), 403);
    }

    @Test
    void descriptionNeedsNoAccount() {
        HttpResponse<String> response = send("", "GET", site + "/api/openapi.json", "");

        assertStatus(response, 200);
        assertThat(new JsonMapper().readTree(response.body()).path("paths").propertyNames())
                .contains("/sparql", "/ngsi-ld/v1/entities", "/api/cases/{number}");
    }

    @Test
    void settingSaysWhereNotificationsMayGo() {
        String subscription = """
                {"type":"Subscription","entities":[{"type":"None"}],"notification":{"endpoint":{"uri":"%s"}}}""";

        assertStatus(send("city", "POST", "/subscriptions", subscription.formatted("https://b.test:8443/"), JSON), 201);
        assertStatus(send("city", "POST", "/subscriptions", subscription.formatted("https://b.test/"), JSON), 403);
    }
}

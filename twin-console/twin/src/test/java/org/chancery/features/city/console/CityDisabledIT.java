package org.chancery.features.city.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.console.RouteCheck.ANONYMOUS;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.RouteCheck;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a node that has the module but runs no twin. {@link CityDashboardIT} covers the screens with data. */
@Requires({Tool.CHROMIUM, Tool.NODE})
@Tag(Suite.ACCESSIBILITY)
class CityDisabledIT {

    @TempDir
    static Path data;

    private static ConsoleFixture console;

    @BeforeAll
    static void open() {
        console = new ConsoleFixture(data);
    }

    @AfterAll
    static void close() {
        console.close();
    }

    @Test
    void noRouteHasViolations() throws Exception {
        List<RouteCheck> checks = List.of(
                new RouteCheck(ANONYMOUS, "transparency/city", "", ".effects .empty"),
                new RouteCheck("admin", "city", "", ".screen .empty"),
                new RouteCheck("admin", "city-import", "", ".devices .notice"),
                new RouteCheck("admin", "on-call", "", ".devices .empty"),
                new RouteCheck("admin", "devices", "", ".devices .notice"));

        RouteCheck.assertCoverPackage("org.chancery.features.city", checks.subList(1, checks.size()));
        RouteCheck.assertNoViolations(console, checks);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sparql?query=ASK%7B%7D", "ngsi-ld/v1/types", "ngsi-ld/v1/jsonldContexts/city"})
    void endpointsSayHowToEnableTheTwin(String path) throws Exception {
        byte[] login = ("admin:" + ConsoleFixture.PASSWORD).getBytes(StandardCharsets.UTF_8);

        HttpResponse<String> response =
                get(path, "Authorization", "Basic " + Base64.getEncoder().encodeToString(login), "Accept", "text/csv");

        assertThat(response.statusCode()).isEqualTo(404);
        assertThat(response.body()).contains("no-city", "chancery.city.enabled");
    }

    @Test
    void endpointsAreDescribedAndMetricsExported() throws Exception {
        String token = "Bearer " + Files.readString(data.resolve("node.token")).strip();

        assertThat(get("api/openapi.json", "Accept", "application/json").body())
                .contains("\"/sparql\"", "/ngsi-ld/v1/entities");
        assertThat(get("actuator/prometheus", "Authorization", token).body())
                .contains("chancery_ingest_accepting 0", "chancery_ingest_readings_total 0");
    }

    private static HttpResponse<String> get(String path, String... headers) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(console.address() + path))
                    .headers(headers)
                    .build();
            return client.send(request, HttpResponse.BodyHandlers.ofString());
        }
    }
}

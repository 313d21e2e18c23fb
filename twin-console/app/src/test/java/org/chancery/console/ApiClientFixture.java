package org.chancery.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An authenticated HTTP client for the application under test. */
record ApiClientFixture(URI baseUri, String authorization) {

    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    static ApiClientFixture of(ConsoleFixture office, String user) {
        byte[] login = (user + ":" + ConsoleFixture.PASSWORD).getBytes(StandardCharsets.UTF_8);
        return new ApiClientFixture(
                URI.create(office.address()), "Basic " + Base64.getEncoder().encodeToString(login));
    }

    static ApiClientFixture withToken(ConsoleFixture office, String token) {
        return new ApiClientFixture(URI.create(office.address()), "Bearer " + token);
    }

    HttpResponse<String> getOnce(String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(baseUri.resolve(path))
                .header("Authorization", authorization)
                .build();
        return CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
    }

    /** Retries for a minute on status 503. */
    HttpResponse<String> get(String path) throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        HttpResponse<String> response = getOnce(path);
        while (response.statusCode() == 503 && System.nanoTime() < end) {
            Thread.sleep(100);
            response = getOnce(path);
        }
        return response;
    }

    JsonNode json(String path) throws IOException, InterruptedException {
        HttpResponse<String> response = get(path);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new JsonMapper().readTree(response.body());
    }
}

package org.chancery.features.city.twin.ngsi;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.chancery.features.city.twin.NgsiService;

/** Sends one notification, without retries (6.3.8, 7.2). Contacts only allowed hosts and never follows redirects. */
final class NgsiNotificationSender implements AutoCloseable {

    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final NgsiService.NotificationPolicy policy;

    /** Created lazily, because it loads the trust store and most installations have no subscribers. */
    private HttpClient http;

    NgsiNotificationSender(NgsiService.NotificationPolicy policy) {
        this.policy = policy;
    }

    /** @return empty on success, otherwise a reason that reveals neither the endpoint nor its response body */
    Optional<String> send(NgsiSubscription subscription, List<Object> data, Instant now) {
        SubscriptionEndpoint endpoint = subscription.endpoint();
        if (!endpoint.isAllowedBy(policy.hosts())) {
            return Optional.of("The host is no longer listed in chancery.city.notify-hosts.");
        }
        if (policy.accounts()
                .apply(subscription.owner())
                .filter(EntityWriter::canWrite)
                .isEmpty()) {
            return Optional.of("The owner is no longer a city operator or administrator.");
        }
        JsonLdContext context = subscription.representation().context();
        Map<String, Object> notification = NgsiJson.of(
                "id",
                "urn:ngsi-ld:Notification:" + UUID.randomUUID(),
                "type",
                "Notification",
                "subscriptionId",
                subscription.id(),
                "notifiedAt",
                now.toString(),
                "data",
                endpoint.accept() == NgsiMediaType.GEO_JSON
                        ? NgsiJson.of("type", "FeatureCollection", "features", data)
                        : data);
        Map<String, String> headers = new LinkedHashMap<>(endpoint.headers());
        headers.put("Content-Type", endpoint.accept().type);
        if (endpoint.accept() == NgsiMediaType.JSON) {
            context.linkHeader().ifPresent(link -> headers.put("Link", link));
        } else {
            notification = context.embedIn(notification);
        }
        try {
            if (endpoint.isMqtt()) {
                MqttNotificationPublisher.publish(
                        endpoint, NgsiJson.write(NgsiJson.of("metadata", headers, "body", notification)));
                return Optional.empty();
            }
            int status = post(endpoint, headers, NgsiJson.write(notification));
            return status / 100 == 2
                    ? Optional.empty()
                    : Optional.of("The endpoint responded with status " + status + ".");
        } catch (ExecutionException e) {
            return describeFailure(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return describeFailure(e);
        } catch (IOException | TimeoutException | RuntimeException e) {
            return describeFailure(e);
        }
    }

    private static Optional<String> describeFailure(Throwable cause) {
        return Optional.of("Delivery failed (" + cause.getClass().getSimpleName() + ").");
    }

    /** Posts the body and returns the status, without reading the response body. */
    private int post(SubscriptionEndpoint endpoint, Map<String, String> headers, String body)
            throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(endpoint.uri()).timeout(TIMEOUT).POST(HttpRequest.BodyPublishers.ofString(body));
        headers.forEach(request::header);
        HttpResponse<InputStream> response = http().send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
        response.body().close();
        return response.statusCode();
    }

    private synchronized HttpClient http() {
        if (http == null) {
            http = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .followRedirects(HttpClient.Redirect.NEVER)
                    .connectTimeout(TIMEOUT)
                    .build();
        }
        return http;
    }

    @Override
    public synchronized void close() {
        if (http != null) {
            http.shutdownNow();
        }
    }
}

package org.chancery.features.city.console.oncall;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.chancery.engine.api.crypto.WebhookSigner;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.OnCallService;
import org.chancery.features.alerts.OnCallService.Notice;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/** Posts each notice as a Standard Webhook. A retry has the same {@code webhook-id}. Redirects are not followed. */
record AlertWebhookChannel(URI url, String secret, AlertNoticeFormatter formatter, Clock clock)
        implements AlertChannel {

    private static final Logger LOG = LoggerFactory.getLogger(AlertWebhookChannel.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Override
    public Set<String> recipients() {
        return Set.of(OnCallService.WEBHOOK);
    }

    @Override
    public List<Notice> send(String recipient, List<Notice> notices) {
        List<Notice> accepted = new ArrayList<>();
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            for (Notice notice : notices) {
                var response = client.send(toRequest(notice), HttpResponse.BodyHandlers.ofInputStream());
                response.body().close(); // unread, since the timeout does not cover it
                if (response.statusCode() / 100 == 2) {
                    accepted.add(notice);
                } else {
                    LOG.warn("The alert webhook answered {}", response.statusCode());
                }
            }
        } catch (IOException e) {
            LOG.warn("The alert webhook is unreachable: {}", e.getClass().getSimpleName()); // its URL may be a secret
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return accepted;
    }

    private HttpRequest toRequest(Notice notice) {
        AlertService.Alert alert = notice.alert();
        Map<String, Object> data = new TreeMap<>(
                Map.of("id", alert.id(), "rule", alert.rule(), "priority", alert.priority(), "state", alert.state()));
        formatter.twin().publicName(alert.subject(), "en").ifPresent(name -> data.put("subject", alert.subject()));
        formatter.link(notice).ifPresent(link -> data.put("url", link));
        String body = JsonMapper.shared()
                .writeValueAsString(Map.of(
                        "type",
                        notice.cause().transition().replace('-', '.'),
                        "timestamp",
                        notice.cause().at().toString(),
                        "text",
                        formatter.describe(notice),
                        "data",
                        data));
        HttpRequest.Builder request = HttpRequest.newBuilder(url)
                .timeout(TIMEOUT)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body));
        WebhookSigner.sign(secret, alert.id() + "-" + notice.key().step(), clock.instant(), body)
                .forEach(request::header);
        return request.build();
    }

    @Override
    public String toString() {
        return "AlertWebhookChannel";
    }
}

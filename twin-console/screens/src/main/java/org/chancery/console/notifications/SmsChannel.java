package org.chancery.console.notifications;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.net.ssl.SSLHandshakeException;
import org.chancery.console.delivery.MessageComposer;
import org.chancery.console.delivery.SmsSender;
import org.chancery.console.web.SlidingWindowCounter;
import org.chancery.engine.api.account.SecurityNotice;
import org.chancery.engine.api.notification.NotificationChannel;
import org.chancery.engine.api.notification.NotificationService.Contact;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/** Sends notifications by SMS through an HTTP gateway. It follows no redirect and reads no response body. Thread-safe. */
final class SmsChannel implements NotificationChannel, SmsSender, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SmsChannel.class);

    /** For each number. Bounds what users can make the office pay by changing their own accounts. */
    private static final int MAX_NOTICES_PER_HOUR = 6;

    private static final int MAX_NUMBERS = 100_000;
    private static final Duration HOUR = Duration.ofHours(1);

    private final SlidingWindowCounter noticesByNumber =
            new SlidingWindowCounter(MAX_NOTICES_PER_HOUR, HOUR, MAX_NUMBERS);
    private final SlidingWindowCounter allNotices;

    private final SmsProperties settings;
    private final SmsComposer composer;
    private final String console;
    private final HttpRequest.Builder template;
    private final HttpClient http;

    /**
     * Does not contact the gateway.
     *
     * @param console the console's public URL
     */
    SmsChannel(SmsProperties settings, SmsComposer composer, String console) {
        if (console.isEmpty()) {
            throw new IllegalArgumentException("chancery.sms.console must be the console's public URL, for links");
        }
        this.settings = settings;
        this.allNotices = new SlidingWindowCounter(settings.noticesPerHour(), HOUR, 1);
        this.composer = composer;
        this.console = console;
        this.template = HttpRequest.newBuilder(URI.create(settings.url())).timeout(settings.timeout());
        String secret = settings.readSecret();
        if (!secret.matches("[ -~]*")) { // the client's own error would quote the secret
            throw new IllegalArgumentException("the secret of chancery.sms must be printable ASCII");
        }
        if (!secret.isEmpty()) {
            template.header(settings.secretHeader(), secret);
        }
        this.http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(settings.timeout().dividedBy(2))
                .build();
    }

    @Override
    public String name() {
        return MessageComposer.SMS;
    }

    @Override
    public boolean accepts(String address) {
        return composer.accepts(address);
    }

    @Override
    public Outcome send(Envelope envelope) {
        return post(
                envelope.to().address(),
                composer.notification(envelope, console).text());
    }

    @Override
    public Outcome sendCode(Contact to, String code, Instant at) {
        return post(to.address(), composer.code(to, code).text());
    }

    @Override
    public Outcome sendText(String number, Locale locale, String text) {
        return post(number, composer.sign(text, locale));
    }

    /** Reports a message that may have gone out as sent, because each repetition would be charged. */
    @Override
    public Outcome sendSecurityNotice(String number, SecurityNotice notice) {
        Optional<Outcome> overLimit = countNotice(number);
        if (overLimit.isPresent()) {
            return overLimit.get();
        }
        Outcome outcome = post(
                number, composer.securityNotice(notice, console).orElseThrow().text());
        if (outcome == Outcome.RETRY_LATER) {
            refundNotice(number); // attempts during an outage must not use up the allowance
        }
        return outcome == Outcome.UNKNOWN ? Outcome.SENT : outcome;
    }

    /** Returns the outcome of a notice that exceeds a limit, or counts it. */
    private synchronized Optional<Outcome> countNotice(String number) {
        Instant now = Instant.now();
        if (noticesByNumber.retryAfter(number, now).isPresent()) {
            // The console still shows it, and the owner of the number has been warned several times within the hour.
            return Optional.of(Outcome.REFUSED);
        }
        if (allNotices.retryAfter("", now).isPresent()) {
            // It only waits, so that an attacker cannot silence the warning to a victim.
            return Optional.of(log(Outcome.RETRY_LATER, "chancery.sms.notices-per-hour is reached"));
        }
        noticesByNumber.increment(number, now);
        allNotices.increment("", now);
        return Optional.empty();
    }

    private synchronized void refundNotice(String number) {
        noticesByNumber.decrement(number);
        allNotices.decrement("");
    }

    private Outcome post(String address, String text) {
        Optional<String> number = composer.toInternational(address);
        if (number.isEmpty()) { // the country has changed since the number was confirmed
            return Outcome.REFUSED;
        }
        try {
            HttpResponse<InputStream> response =
                    http.send(request(number.get(), text), HttpResponse.BodyHandlers.ofInputStream());
            response.body().close();
            return log(classify(response.statusCode()), "status " + response.statusCode());
        } catch (ConnectException | HttpConnectTimeoutException | SSLHandshakeException e) {
            return log(Outcome.RETRY_LATER, e.getClass().getSimpleName());
        } catch (IOException e) {
            return log(Outcome.UNKNOWN, e.getClass().getSimpleName());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Outcome.UNKNOWN;
        }
    }

    private HttpRequest request(String number, String text) {
        Map<String, String> fields = new TreeMap<>(settings.fields());
        fields.put(settings.toField(), number);
        fields.put(settings.textField(), text);
        boolean json = settings.format() == SmsProperties.Format.JSON;
        return template.copy()
                .header("Content-Type", json ? "application/json" : "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(
                        json ? JsonMapper.shared().writeValueAsString(fields) : encodeForm(fields)))
                .build();
    }

    private static String encodeForm(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field ->
                        URLEncoder.encode(field.getKey(), UTF_8) + "=" + URLEncoder.encode(field.getValue(), UTF_8))
                .collect(Collectors.joining("&"));
    }

    /** Retries what the operator can fix, such as a wrong secret. After a server error, the SMS may have gone out. */
    private static Outcome classify(int status) {
        return switch (status / 100) {
            case 2 -> Outcome.SENT;
            case 3, 4 -> status == 400 || status == 422 ? Outcome.REFUSED : Outcome.RETRY_LATER;
            default -> status == 503 ? Outcome.RETRY_LATER : Outcome.UNKNOWN;
        };
    }

    private static Outcome log(Outcome outcome, String cause) {
        if (outcome != Outcome.SENT) {
            LOG.warn("Failed to deliver an SMS to the gateway: {}, {}", outcome, cause);
        }
        return outcome;
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}

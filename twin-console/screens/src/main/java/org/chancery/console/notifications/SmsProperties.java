package org.chancery.console.notifications;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * SMS gateway settings for notifications, under {@code chancery.sms.*}. Keep them equal on all
 * nodes. Each message is one POST request, and any 2xx status means that it was accepted.
 *
 * @param url the gateway's URL, which must use HTTPS unless it is on this machine; if empty, no SMS is sent
 * @param format how the request is encoded: {@code json} or {@code form}
 * @param toField the name of the request's field for the number, which has the form {@code +8613800138000}
 * @param textField the name of the request's field for the text
 * @param fields further fields of every request, such as the sender's name
 * @param secretHeader the request header that carries the secret
 * @param secretFile file whose first line is the whole value of that header, such as {@code Bearer abc}
 * @param secret the same value, from the environment variable {@code CHANCERY_SMS_SECRET} instead of a file
 * @param countryCode the calling code of the only country to which messages are sent
 * @param codesPerHour the most codes for registration, sign-in and recovery that the cluster sends in an hour
 * @param noticesPerHour the most security notices that the cluster sends by SMS in an hour; further ones wait
 * @param console the console's public URL, for links; if empty, {@code chancery.mail.console}
 * @param timeout time limit of a request, at most one minute
 */
@ConfigurationProperties("chancery.sms")
public record SmsProperties(
        @DefaultValue("") String url,
        @DefaultValue("json") Format format,
        @DefaultValue("to") String toField,
        @DefaultValue("text") String textField,
        @DefaultValue Map<String, String> fields,
        @DefaultValue("Authorization") String secretHeader,
        @DefaultValue("") String secretFile,
        @DefaultValue("") String secret,
        @DefaultValue("86") int countryCode,
        @DefaultValue("1000") int codesPerHour,
        @DefaultValue("2000") int noticesPerHour,
        @DefaultValue("") String console,
        @DefaultValue("10s") Duration timeout) {

    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

    public SmsProperties {
        fields = Map.copyOf(fields);
        require(url.isEmpty() || isProtected(URI.create(url)), "url must use HTTPS, unless it is on this machine");
        require(secret.isEmpty() || secretFile.isEmpty(), "secret and chancery.sms.secret-file exclude each other");
        require(codesPerHour > 0, "codes-per-hour must be positive");
        require(noticesPerHour > 0, "notices-per-hour must be positive");
        require(countryCode > 0 && countryCode < 1000, "country-code must have one to three digits");
        require(
                timeout.isPositive() && timeout.compareTo(Duration.ofMinutes(1)) <= 0,
                "timeout must be positive, and at most one minute");
    }

    /** The encoding of a request's body. */
    public enum Format {
        JSON,
        FORM
    }

    private static boolean isProtected(URI url) {
        return url.getHost() != null
                && ("https".equals(url.getScheme())
                        || "http".equals(url.getScheme()) && LOOPBACK.contains(url.getHost()));
    }

    private static void require(boolean condition, String rule) {
        if (!condition) {
            throw new IllegalArgumentException("chancery.sms." + rule);
        }
    }

    /**
     * @return empty if the gateway needs none
     * @throws UncheckedIOException if the file cannot be read
     */
    String readSecret() {
        if (secretFile.isEmpty()) {
            return secret.strip();
        }
        try (Stream<String> lines = Files.lines(Path.of(secretFile))) {
            return lines.findFirst().orElse("").strip();
        } catch (IOException e) {
            throw new UncheckedIOException("chancery.sms.secret-file cannot be read: " + secretFile, e);
        }
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "SmsProperties[hidden]";
    }
}

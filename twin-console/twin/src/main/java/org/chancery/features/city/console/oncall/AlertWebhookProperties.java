package org.chancery.features.city.console.oncall;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Alert webhook settings, under {@code chancery.city.webhook.*}. Keep them equal on all nodes.
 *
 * @param url receives each change of an alert's state; HTTPS unless it is on this machine
 * @param secretFile file with the signing secret: at least 24 bytes in base64, optionally after {@code whsec_}
 */
@ConfigurationProperties("chancery.city.webhook")
public record AlertWebhookProperties(
        @DefaultValue("") String url, @DefaultValue("") String secretFile) {

    public AlertWebhookProperties {
        if (url.isEmpty() != secretFile.isEmpty()) {
            throw new IllegalArgumentException(
                    "chancery.city.webhook.url and chancery.city.webhook.secret-file must be set together");
        }
        if (!url.matches("|https://\\S+|http://(localhost|127\\.0\\.0\\.1)(:\\d+)?(/\\S*)?")) {
            throw new IllegalArgumentException("chancery.city.webhook.url must be an HTTPS address");
        }
    }

    String readSecret() {
        try {
            String secret = Files.readString(Path.of(secretFile)).strip();
            if (!secret.matches("(whsec_)?([A-Za-z0-9+/]{4}){8,}([A-Za-z0-9+/]{2}(==|[A-Za-z0-9+/]=))?")) {
                throw new IllegalArgumentException(
                        "chancery.city.webhook.secret-file must hold at least 24 bytes in base64");
            }
            return secret;
        } catch (IOException e) {
            throw new UncheckedIOException("chancery.city.webhook.secret-file cannot be read: " + secretFile, e);
        }
    }
}

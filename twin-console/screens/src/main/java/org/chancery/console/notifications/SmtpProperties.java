package org.chancery.console.notifications;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Mail server settings for notifications, under {@code chancery.mail.*}. Keep them equal on all nodes. Undelivered mail
 * is retried for a day, unless the server may have accepted it. For another channel, provide a
 * {@code NotificationChannel} bean and the message {@code channel.NAME}.
 *
 * @param host the server's name, which must match its certificate; if empty, no mail is sent
 * @param port the SMTP port
 * @param security {@code starttls}, {@code tls}, or {@code none} for a local relay without a password
 * @param user the SMTP user name
 * @param passwordFile file whose first line is that user's password
 * @param from the sender's address, optionally with a name; its domain is used in each Message-ID
 * @param console the console's public URL, for links
 * @param timeout timeout for connecting and for each reply
 */
@ConfigurationProperties("chancery.mail")
public record SmtpProperties(
        @DefaultValue("") String host,
        @DefaultValue("587") int port,
        @DefaultValue("starttls") Security security,
        @DefaultValue("") String user,
        @DefaultValue("") String passwordFile,
        @DefaultValue("") String from,
        @DefaultValue("") String console,
        @DefaultValue("20s") Duration timeout) {

    public SmtpProperties {
        if (!host.isEmpty() && !from.contains("@")) {
            throw new IllegalArgumentException("chancery.mail.from must be the sender address for notifications");
        }
        if (user.isEmpty() != passwordFile.isEmpty()) {
            throw new IllegalArgumentException(
                    "chancery.mail.user and chancery.mail.password-file must be set together");
        }
        if (!user.isEmpty() && security == Security.NONE) {
            throw new IllegalArgumentException("chancery.mail.security is none: a password cannot be sent unencrypted");
        }
    }

    /** The encryption of the connection to the server. */
    public enum Security {
        /** RFC 3207; nothing is sent to a server that does not support it. */
        STARTTLS,
        /** Implicit TLS (RFC 8314). */
        TLS,
        /** For a relay on the same machine. */
        NONE
    }

    /** @throws UncheckedIOException if the password file cannot be read */
    Optional<String> readPassword() {
        if (passwordFile.isEmpty()) {
            return Optional.empty();
        }
        try (Stream<String> lines = Files.lines(Path.of(passwordFile))) {
            return Optional.of(lines.findFirst().orElse(""));
        } catch (IOException e) {
            throw new UncheckedIOException("chancery.mail.password-file cannot be read: " + passwordFile, e);
        }
    }
}

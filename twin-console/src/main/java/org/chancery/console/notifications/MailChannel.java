package org.chancery.console.notifications;

import java.io.IOException;
import java.io.Writer;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.apache.commons.io.IOUtils;
import org.apache.commons.net.smtp.AuthenticatingSMTPClient;
import org.apache.commons.net.smtp.SMTPReply;
import org.chancery.console.notifications.SmtpProperties.Security;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.NotificationChannel;
import org.chancery.engine.NotificationService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends notifications as plain-text e-mail over SMTP (RFC 5321), with one connection each. Thread-safe. */
public final class MailChannel implements NotificationChannel {

    public static final String NAME = "mail";

    private static final Logger LOG = LoggerFactory.getLogger(MailChannel.class);

    /** RFC 4954. Many servers send this only in reply to the recipient, although the recipient is not at fault. */
    private static final int AUTH_REQUIRED = 530;

    private final SmtpProperties settings;
    private final NotificationFormatter formatter;
    private final MailMessageWriter writer;
    private final Optional<String> password;

    /** Does not contact the server. */
    public MailChannel(SmtpProperties settings, NotificationFormatter formatter) {
        this.settings = settings;
        this.formatter = formatter;
        this.writer = new MailMessageWriter(settings.from());
        this.password = settings.readPassword();
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean accepts(String address) {
        return MailMessageWriter.isValidRecipient(address);
    }

    @Override
    public Outcome send(Envelope message) {
        return send(message.to(), () -> compose(message));
    }

    @Override
    public Outcome sendCode(NotificationService.Contact to, String code, Instant at) {
        Locale locale = Locale.forLanguageTag(to.language());
        MessageBundles texts = formatter.texts();
        String subject = texts.getTranslation("mail.code.subject", locale);
        String text = texts.getTranslation("mail.code", locale, code, NotificationService.CODE_VALIDITY.toMinutes())
                + "\r\n\r\n" + texts.getTranslation("mail.code.why", locale);
        return send(to, () -> writer.write(UUID.randomUUID().toString(), to.address(), at, locale, subject, text));
    }

    private Outcome send(NotificationService.Contact to, Supplier<String> mail) {
        try {
            return new SmtpSession().deliver(to.address(), mail.get());
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            LOG.warn("Failed to prepare a notification: {}", e.getClass().getSimpleName());
            return Outcome.NOT_NOW;
        }
    }

    private String compose(Envelope message) {
        NotificationService.CaseNotification notification = message.notification();
        Locale locale = Locale.forLanguageTag(message.to().language());
        MessageBundles texts = formatter.texts();
        String title = formatter.title(notification, locale);
        List<String> paragraphs = new ArrayList<>(List.of(
                texts.getTranslation(
                        "mail.about",
                        locale,
                        notification.caseNumber(),
                        formatter.time().dateTime(notification.at(), locale)),
                title));
        paragraphs.addAll(formatter.sentences(notification, message.texts(), locale));
        if (!settings.console().isEmpty()) {
            paragraphs.add(settings.console().replaceAll("/$", "") + "/case/" + notification.caseNumber());
        }
        paragraphs.add(texts.getTranslation("mail.why", locale));
        String subject = title + " · " + notification.caseNumber();
        String text = String.join("\r\n\r\n", paragraphs);
        return writer.write(notification.id(), message.to().address(), notification.at(), locale, subject, text);
    }

    /** One SMTP connection, which tracks how far the delivery got. */
    private final class SmtpSession extends AuthenticatingSMTPClient {

        private final int timeoutMillis = Math.toIntExact(settings.timeout().toMillis());

        /** The socket beneath TLS; closing it aborts a blocked write. */
        private Socket rawSocket;

        /** A rejected login or sender is a configuration error for the operator to fix, so delivery is retried. */
        private boolean senderAccepted;

        private boolean dataStarted;

        private SmtpSession() throws GeneralSecurityException {
            super(settings.security() == Security.TLS, SSLContext.getDefault());
            setEndpointCheckingEnabled(
                    true); // otherwise any trusted certificate would be accepted, regardless of its name
            setConnectTimeout(timeoutMillis);
            setDefaultTimeout(timeoutMillis);
        }

        @Override
        protected void _connectAction_() throws IOException {
            rawSocket = _socket_;
            rawSocket.setSoTimeout(timeoutMillis); // must be set before the handshake
            super._connectAction_();
        }

        private Outcome deliver(String to, String mail) {
            try {
                senderAccepted = open() && authenticate() && setSender(writer.sender());
                boolean accepted = senderAccepted && addRecipient(to) && transmit(mail);
                Outcome outcome = accepted ? Outcome.SENT : classifyFailure("declined");
                quitQuietly();
                return outcome;
            } catch (IOException | GeneralSecurityException | RuntimeException e) {
                return classifyFailure(e.getClass().getSimpleName());
            } finally {
                IOUtils.closeQuietly(rawSocket);
                IOUtils.closeQuietly(_socket_);
            }
        }

        private boolean open() throws IOException {
            connect(settings.host(), settings.port());
            if (getReplyCode() != SMTPReply.SERVICE_READY || !greet()) {
                return false;
            }
            return settings.security() != Security.STARTTLS || (execTLS() && greet());
        }

        private boolean greet() throws IOException {
            String name = localHostName();
            return elogin(name) || login(name);
        }

        /** Returns the local host name or, failing that, an address literal (RFC 5321, 4.1.3). */
        private String localHostName() {
            try {
                InetAddress host = InetAddress.getLocalHost();
                String name = host.getCanonicalHostName();
                return name.equals(host.getHostAddress()) ? addressLiteral(host) : name;
            } catch (UnknownHostException e) {
                return addressLiteral(getLocalAddress());
            }
        }

        private static String addressLiteral(InetAddress host) {
            String address = host.getHostAddress().replaceAll("%.*", "");
            return (host instanceof Inet6Address ? "[IPv6:" : "[") + address + "]";
        }

        /** Authenticates with a mechanism that the server advertises. If there is none, no password is sent. */
        private boolean authenticate() throws IOException, GeneralSecurityException {
            List<String> mechanisms = new ArrayList<>();
            for (String line : getReplyStrings()) {
                String offer = line.toUpperCase(Locale.ROOT);
                if (offer.matches("250[ -]AUTH[ =].*")) {
                    mechanisms.addAll(List.of(offer.split("[ =]")));
                }
            }
            if (password.isEmpty() || mechanisms.isEmpty()) {
                return true;
            }
            if (mechanisms.contains("LOGIN")) {
                return auth(AUTH_METHOD.LOGIN, settings.user(), password.get());
            }
            // Send the initial response of RFC 4954, which auth() omits.
            byte[] credentials = ("\0" + settings.user() + "\0" + password.get()).getBytes(StandardCharsets.UTF_8);
            String response = Base64.getEncoder().encodeToString(credentials);
            return mechanisms.contains("PLAIN") && SMTPReply.isPositiveCompletion(sendCommand("AUTH PLAIN", response));
        }

        private boolean transmit(String mail) throws IOException {
            Writer out = sendMessageData();
            if (out == null) {
                return false;
            }
            dataStarted = true;
            CompletableFuture<Void> written = new CompletableFuture<>();
            if (timeoutMillis > 0) { // the socket timeout applies only to reads
                written.orTimeout(timeoutMillis, TimeUnit.MILLISECONDS).exceptionally(timeout -> abort());
            }
            try {
                out.write(mail);
                out.close(); // sends the final dot, so it must not run after a partial write
            } finally {
                written.complete(null);
            }
            return completePendingCommand();
        }

        private Void abort() {
            IOUtils.closeQuietly(rawSocket);
            return null;
        }

        /** Sends QUIT without waiting for the reply. */
        private void quitQuietly() {
            try {
                setSoTimeout(1);
                quit();
                disconnect();
            } catch (IOException ignored) {
                // a failed QUIT does not undo the delivery
            }
        }

        /**
         * Once the data transfer has started, only an explicit rejection proves that it was not accepted (RFC 1047).
         */
        private Outcome classifyFailure(String cause) {
            int reply = getReplyCode(); // the last reply received
            Outcome outcome = switch (reply / 100) {
                case 5 -> senderAccepted && reply != AUTH_REQUIRED ? Outcome.REFUSED : Outcome.NOT_NOW;
                case 4 -> Outcome.NOT_NOW;
                default -> dataStarted ? Outcome.UNKNOWN : Outcome.NOT_NOW;
            };
            // Log only the code: the reply text may contain the address.
            LOG.warn(
                    "Failed to deliver a notification to {}: {}, {}, last reply {}",
                    settings.host(),
                    outcome,
                    cause,
                    reply);
            return outcome;
        }
    }
}

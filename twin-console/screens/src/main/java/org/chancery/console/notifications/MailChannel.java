package org.chancery.console.notifications;

import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.OutputStream;
import java.io.UnsupportedEncodingException;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import org.chancery.console.delivery.MailSender;
import org.chancery.console.delivery.MessageComposer;
import org.chancery.console.notifications.SmtpProperties.Security;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.account.SecurityNotice;
import org.chancery.engine.api.notification.NotificationChannel;
import org.chancery.engine.api.notification.NotificationService;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;

/** Sends notifications as plain-text e-mail over SMTP (RFC 5321), with one connection each. Thread-safe. */
public final class MailChannel implements NotificationChannel, MailSender {

    public static final String NAME = MessageComposer.MAIL;

    private static final Logger LOG = LoggerFactory.getLogger(MailChannel.class);

    /** RFC 4954. Many servers send this only in reply to the recipient, although the recipient is not at fault. */
    private static final int AUTH_REQUIRED = 530;

    private static final String CHARSET = "UTF-8";

    private final SmtpProperties settings;
    private final MailComposer composer;
    private final Session session;
    private final InternetAddress sender;
    private final Optional<String> password;

    /** Does not contact the server. */
    public MailChannel(SmtpProperties settings, NotificationFormatter formatter) {
        this.settings = settings;
        this.composer = new MailComposer(formatter);
        this.session = createSession(settings);
        this.sender = parseSender(settings.from());
        this.password = settings.readPassword();
    }

    private static Session createSession(SmtpProperties settings) {
        Properties smtp = new Properties();
        for (String timeout : List.of("connectiontimeout", "timeout", "writetimeout")) {
            smtp.put("mail.smtp." + timeout, Math.toIntExact(settings.timeout().toMillis()));
        }
        smtp.put("mail.smtp.ssl.enable", settings.security() == Security.TLS);
        smtp.put("mail.smtp.starttls.required", settings.security() == Security.STARTTLS);
        smtp.put("mail.smtp.ssl.checkserveridentity", true);
        smtp.put("mail.smtp.auth.mechanisms", "LOGIN PLAIN");
        smtp.put("mail.smtp.quitwait", false);
        return Session.getInstance(smtp);
    }

    /** @param from an address, or a name and an address in angle brackets */
    private static InternetAddress parseSender(String from) {
        try {
            InternetAddress parsed = new InternetAddress(from.strip());
            if (!MailComposer.isMailbox(parsed.getAddress())) {
                throw new AddressException("not a mailbox");
            }
            return new InternetAddress(parsed.getAddress(), parsed.getPersonal(), CHARSET); // encodes the name
        } catch (AddressException | UnsupportedEncodingException e) {
            throw new IllegalArgumentException("chancery.mail.from is not a valid address: " + from, e);
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean accepts(String address) {
        return composer.accepts(address);
    }

    @Override
    public Outcome send(Envelope envelope) {
        NotificationService.CaseNotification notification = envelope.notification();
        return send(() -> {
            MessageComposer.Message mail = composer.notification(envelope, settings.console());
            return message(notification.id(), envelope.to(), notification.at(), mail.subject(), mail.text());
        });
    }

    @Override
    public Outcome sendCode(NotificationService.Contact to, String code, Instant at) {
        MessageComposer.Message mail = composer.code(to, code);
        return sendText(to.address(), Locale.forLanguageTag(to.language()), mail.subject(), mail.text(), at);
    }

    @Override
    public Outcome sendSecurityNotice(String email, SecurityNotice notice) {
        return composer.securityNotice(notice, settings.console())
                .filter(mail -> accepts(email))
                .map(mail -> sendText(email, MessageBundles.CHINESE, mail.subject(), mail.text(), notice.at()))
                .orElse(Outcome.REFUSED);
    }

    @Override
    public Outcome sendText(String address, Locale locale, String subject, String text, Instant at) {
        NotificationService.Contact to = new NotificationService.Contact(NAME, address, locale.toLanguageTag());
        return send(() -> message(UUID.randomUUID().toString(), to, at, subject, text));
    }

    private interface MessageSupplier {
        MimeMessage get() throws MessagingException;
    }

    private Outcome send(MessageSupplier mail) {
        try {
            return new SmtpDelivery().deliver(mail.get());
        } catch (MessagingException | IllegalArgumentException e) {
            LOG.warn("Failed to prepare a notification: {}", e.getClass().getSimpleName());
            return Outcome.RETRY_LATER;
        }
    }

    /**
     * @param id forms the Message-ID together with the sender's domain
     * @throws AddressException if the id or recipient is not valid in a header
     */
    private MimeMessage message(String id, NotificationService.Contact to, Instant at, String subject, String text)
            throws MessagingException {
        if (!id.matches(MailComposer.DOT_ATOM) || !accepts(to.address())) {
            throw new AddressException("the id or recipient is not valid in a header");
        }
        MimeMessage mail = new MimeMessage(session) {
            @Override
            protected void updateMessageID() throws MessagingException {
                setHeader("Message-ID", "<" + id + "@" + sender.getAddress().split("@")[1] + ">");
            }
        };
        mail.setSentDate(Date.from(at));
        mail.setFrom(sender);
        mail.setRecipient(Message.RecipientType.TO, new InternetAddress(to.address()));
        mail.setSubject(subject.replaceAll("\\p{Cc}", " "), CHARSET);
        mail.setText(text.replaceAll("\\R", "\r\n"), CHARSET);
        mail.setHeader("Content-Transfer-Encoding", "base64");
        mail.setHeader("Content-Language", String.join(", ", to.languages()));
        mail.setHeader("Auto-Submitted", "auto-generated"); // RFC 3834: suppresses out-of-office replies
        mail.saveChanges();
        return mail;
    }

    /** One SMTP connection, which tracks how far the delivery got. */
    private final class SmtpDelivery extends SMTPTransport {

        /** A rejected login or sender is a configuration error for the operator to fix, so delivery is retried. */
        private boolean senderAccepted;

        private boolean dataStarted;

        private SmtpDelivery() {
            super(MailChannel.this.session, null);
        }

        private Outcome deliver(MimeMessage mail) {
            try {
                connect(settings.host(), settings.port(), settings.user(), password.orElse(null));
                sendMessage(mail, mail.getAllRecipients());
                return Outcome.SENT;
            } catch (MessagingException | RuntimeException e) {
                return classifyFailure(
                        NestedExceptionUtils.getMostSpecificCause(e).getClass().getSimpleName());
            } finally {
                try {
                    close();
                } catch (MessagingException ignored) {
                    // a failed QUIT does not undo the delivery
                }
            }
        }

        /** Writes the address of a host that has no name as an address literal (RFC 5321, 4.1.3). */
        @Override
        public synchronized String getLocalHost() {
            String host = super.getLocalHost().replaceAll("%.*", "");
            return host.contains(":") ? "[IPv6:" + host + "]" : host.replaceAll("^[\\d.]+$", "[$0]");
        }

        @Override
        protected void mailFrom() throws MessagingException {
            super.mailFrom();
            senderAccepted = true;
        }

        @Override
        protected OutputStream data() throws MessagingException {
            OutputStream out = super.data();
            dataStarted = true;
            return out;
        }

        /** Skips the RSET after a rejection. The connection is not reused, and a failed RSET would hide the reply. */
        @Override
        public synchronized void issueCommand(String command, int expected) throws MessagingException {
            if (!command.equals("RSET")) {
                super.issueCommand(command, expected);
            }
        }

        /**
         * Once the data transfer has started, only an explicit rejection proves that it was not accepted (RFC 1047).
         */
        private Outcome classifyFailure(String cause) {
            int reply = getLastReturnCode();
            Outcome outcome = switch (reply / 100) {
                case 5 -> senderAccepted && reply != AUTH_REQUIRED ? Outcome.REFUSED : Outcome.RETRY_LATER;
                case 4 -> Outcome.RETRY_LATER;
                default -> dataStarted ? Outcome.UNKNOWN : Outcome.RETRY_LATER;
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

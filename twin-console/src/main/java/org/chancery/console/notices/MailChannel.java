package org.chancery.console.notices;

import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UnsupportedEncodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import org.chancery.console.notices.MailSettings.Security;
import org.chancery.console.shell.Texts;
import org.chancery.engine.NoticeChannel;
import org.chancery.engine.Notices;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notices as plain-text e-mail over SMTP (RFC 5321), each on a connection of its own. Thread-safe. */
public final class MailChannel implements NoticeChannel {

    public static final String NAME = "mail";

    private static final Logger LOG = LoggerFactory.getLogger(MailChannel.class);

    /** One mailbox and nothing else: no name, no list, no line of another header. */
    private static final Pattern ADDRESS =
            Pattern.compile("[\\w!#$%&'*+/=?^`{|}~.-]+@[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)+");

    /** RFC 4954. Many servers say it only when they hear the recipient, whose fault it is not. */
    private static final int SIGN_IN_FIRST = 530;

    private static final String UTF_8 = StandardCharsets.UTF_8.name();

    private final MailSettings settings;
    private final NoticeWords words;
    private final InternetAddress from;
    private final Optional<String> password;
    private final Session session;

    /** Asks no server yet. */
    public MailChannel(MailSettings settings, NoticeWords words) {
        this.settings = settings;
        this.words = words;
        this.from = sender(settings.from());
        this.password = settings.password();
        this.session = Session.getInstance(properties(settings));
    }

    private static InternetAddress sender(String written) {
        try {
            InternetAddress parsed = new InternetAddress(written, true);
            return new InternetAddress(parsed.getAddress(), parsed.getPersonal(), UTF_8);
        } catch (AddressException | UnsupportedEncodingException e) {
            throw new IllegalArgumentException("chancery.mail.from is no address: " + written, e);
        }
    }

    private static Properties properties(MailSettings settings) {
        Properties properties = new Properties();
        Map.of(
                        "starttls.enable",
                        settings.security() == Security.STARTTLS,
                        "starttls.required",
                        settings.security() == Security.STARTTLS,
                        "ssl.enable",
                        settings.security() == Security.TLS,
                        "ssl.checkserveridentity",
                        true,
                        "connectiontimeout",
                        settings.timeout().toMillis(),
                        "timeout",
                        settings.timeout().toMillis(),
                        "writetimeout",
                        settings.timeout().toMillis(),
                        "quitwait",
                        false)
                .forEach((name, value) -> properties.setProperty("mail.smtp." + name, value.toString()));
        return properties;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean accepts(String address) {
        try {
            new InternetAddress(address, true).validate();
            return ADDRESS.matcher(address).matches();
        } catch (AddressException e) {
            return false;
        }
    }

    @Override
    public Outcome send(Letter letter) {
        Mail mail = new Mail(letter.notice().id());
        boolean taken = false;
        try (Transport server = session.getTransport("smtp")) {
            write(mail, letter);
            String user = settings.user().isEmpty() ? null : settings.user();
            server.connect(settings.host(), settings.port(), user, password.orElse(null));
            server.sendMessage(mail, mail.getAllRecipients());
            taken = true;
            return Outcome.SENT;
        } catch (MessagingException e) {
            return taken ? Outcome.SENT : outcome(e, mail.begun); // a failed goodbye takes nothing back
        }
    }

    /** Once the text is on its way, only the server's own no says that it was not taken (RFC 1047). */
    private Outcome outcome(MessagingException failure, boolean begun) {
        int reply = reply(failure);
        Outcome outcome = switch (reply / 100) {
            case 5 -> reply == SIGN_IN_FIRST ? Outcome.NOT_NOW : Outcome.REFUSED;
            case 4 -> Outcome.NOT_NOW;
            default -> begun ? Outcome.UNKNOWN : Outcome.NOT_NOW;
        };
        // What a server says quotes the address.
        LOG.warn(
                "A notice did not reach {}: {}, {} ({}), reply {}",
                settings.host(),
                outcome,
                failure.getClass().getSimpleName(),
                failure.getCause() == null ? "" : failure.getCause().getClass().getSimpleName(),
                reply);
        return outcome;
    }

    /** To recipient or text; 0 if there was none. A sender that is refused is the operator's to mend, and waited for. */
    private static int reply(MessagingException failure) {
        if (failure.getNextException() instanceof SMTPAddressFailedException recipient) {
            return recipient.getReturnCode();
        }
        return failure instanceof SMTPSendFailedException text
                        && !text.getCommand().startsWith("MAIL")
                ? text.getReturnCode()
                : 0;
    }

    private void write(Mail mail, Letter letter) throws MessagingException {
        Notices.Notice notice = letter.notice();
        Locale locale = Locale.forLanguageTag(letter.to().language());
        Texts texts = words.texts();
        String title = words.title(notice, locale);
        List<String> paragraphs = new ArrayList<>(List.of(
                texts.getTranslation(
                        "mail.about", locale, notice.caseNumber(), words.time().minute(notice.at(), locale)),
                title));
        paragraphs.addAll(words.sentences(notice, letter.texts(), locale));
        if (!settings.console().isEmpty()) {
            paragraphs.add(settings.console().replaceAll("/$", "") + "/case/" + notice.caseNumber());
        }
        paragraphs.add(texts.getTranslation("mail.why", locale));
        mail.setFrom(from);
        mail.setRecipient(
                Message.RecipientType.TO, new InternetAddress(letter.to().address(), true));
        mail.setSubject(title + " · " + notice.caseNumber(), UTF_8);
        mail.setSentDate(Date.from(notice.at()));
        mail.setText(String.join("\r\n\r\n", paragraphs), UTF_8);
        mail.setHeader("Content-Language", letter.to().language());
        mail.setHeader("Auto-Submitted", "auto-generated"); // RFC 3834: no absence note answers it
        mail.saveChanges();
    }

    /** Has the same Message-ID at each attempt and on each node, and knows whether its text began to leave. */
    private final class Mail extends MimeMessage {

        private final String id;
        private boolean begun;

        private Mail(String id) {
            super(MailChannel.this.session);
            this.id = id;
        }

        @Override
        protected void updateMessageID() throws MessagingException {
            String sender = from.getAddress();
            setHeader("Message-ID", "<" + id + sender.substring(sender.lastIndexOf('@')) + ">");
        }

        @Override
        public void writeTo(OutputStream out, String[] ignored) throws IOException, MessagingException {
            begun = true;
            super.writeTo(out, ignored);
        }
    }
}

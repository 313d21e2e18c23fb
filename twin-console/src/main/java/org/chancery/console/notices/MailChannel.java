package org.chancery.console.notices;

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
import org.chancery.console.notices.MailSettings.Security;
import org.chancery.console.shell.Texts;
import org.chancery.engine.NoticeChannel;
import org.chancery.engine.Notices;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends notifications as plain-text e-mail over SMTP (RFC 5321), with one connection each. Thread-safe. */
public final class MailChannel implements NoticeChannel {

    public static final String NAME = "mail";

    private static final Logger LOG = LoggerFactory.getLogger(MailChannel.class);

    /** RFC 4954. Many servers send this only in reply to the recipient, although the recipient is not at fault. */
    private static final int SIGN_IN_FIRST = 530;

    private final MailSettings settings;
    private final NoticeWords words;
    private final MailWriter writer;
    private final Optional<String> password;

    /** Does not contact the server. */
    public MailChannel(MailSettings settings, NoticeWords words) {
        this.settings = settings;
        this.words = words;
        this.writer = new MailWriter(settings.from());
        this.password = settings.password();
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean accepts(String address) {
        return MailWriter.isRecipient(address);
    }

    @Override
    public Outcome send(Letter letter) {
        return send(letter.to(), () -> write(letter));
    }

    @Override
    public Outcome sendCode(Notices.Contact to, String code, Instant at) {
        Locale locale = Locale.forLanguageTag(to.language());
        Texts texts = words.texts();
        String subject = texts.getTranslation("mail.code.subject", locale);
        String text = texts.getTranslation("mail.code", locale, code, Notices.CODE_LIFE.toMinutes()) + "\r\n\r\n"
                + texts.getTranslation("mail.code.why", locale);
        return send(to, () -> writer.write(UUID.randomUUID().toString(), to.address(), at, locale, subject, text));
    }

    private Outcome send(Notices.Contact to, Supplier<String> mail) {
        try {
            return new Conversation().deliver(to.address(), mail.get());
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            LOG.warn("Failed to prepare a notification: {}", e.getClass().getSimpleName());
            return Outcome.NOT_NOW;
        }
    }

    private String write(Letter letter) {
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
        String subject = title + " · " + notice.caseNumber();
        String text = String.join("\r\n\r\n", paragraphs);
        return writer.write(notice.id(), letter.to().address(), notice.at(), locale, subject, text);
    }

    /** One SMTP connection, which tracks how far the delivery got. */
    private final class Conversation extends AuthenticatingSMTPClient {

        private final int millis = Math.toIntExact(settings.timeout().toMillis());

        /** The socket beneath TLS; closing it aborts a blocked write. */
        private Socket plain;

        /** A rejected login or sender is a configuration error for the operator to fix, so delivery is retried. */
        private boolean senderTaken;

        private boolean textBegun;

        private Conversation() throws GeneralSecurityException {
            super(settings.security() == Security.TLS, SSLContext.getDefault());
            setEndpointCheckingEnabled(true); // otherwise any trusted certificate would be accepted, regardless of its name
            setConnectTimeout(millis);
            setDefaultTimeout(millis);
        }

        @Override
        protected void _connectAction_() throws IOException {
            plain = _socket_;
            plain.setSoTimeout(millis); // must be set before the handshake
            super._connectAction_();
        }

        private Outcome deliver(String to, String mail) {
            try {
                senderTaken = open() && signIn() && setSender(writer.sender());
                boolean taken = senderTaken && addRecipient(to) && transmit(mail);
                Outcome outcome = taken ? Outcome.SENT : failed("declined");
                leave();
                return outcome;
            } catch (IOException | GeneralSecurityException | RuntimeException e) {
                return failed(e.getClass().getSimpleName());
            } finally {
                IOUtils.closeQuietly(plain);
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
            String name = ownName();
            return elogin(name) || login(name);
        }

        /** Returns the local host name or, failing that, an address literal (RFC 5321, 4.1.3). */
        private String ownName() {
            try {
                InetAddress host = InetAddress.getLocalHost();
                String name = host.getCanonicalHostName();
                return name.equals(host.getHostAddress()) ? literal(host) : name;
            } catch (UnknownHostException e) {
                return literal(getLocalAddress());
            }
        }

        private static String literal(InetAddress host) {
            String address = host.getHostAddress().replaceAll("%.*", "");
            return (host instanceof Inet6Address ? "[IPv6:" : "[") + address + "]";
        }

        /** Authenticates with a mechanism that the server advertises. If there is none, no password is sent. */
        private boolean signIn() throws IOException, GeneralSecurityException {
            List<String> ways = new ArrayList<>();
            for (String line : getReplyStrings()) {
                String offer = line.toUpperCase(Locale.ROOT);
                if (offer.matches("250[ -]AUTH[ =].*")) {
                    ways.addAll(List.of(offer.split("[ =]")));
                }
            }
            if (password.isEmpty() || ways.isEmpty()) {
                return true;
            }
            if (ways.contains("LOGIN")) {
                return auth(AUTH_METHOD.LOGIN, settings.user(), password.get());
            }
            // Send the initial response of RFC 4954, which auth() omits.
            byte[] both = ("\0" + settings.user() + "\0" + password.get()).getBytes(StandardCharsets.UTF_8);
            String response = Base64.getEncoder().encodeToString(both);
            return ways.contains("PLAIN") && SMTPReply.isPositiveCompletion(sendCommand("AUTH PLAIN", response));
        }

        private boolean transmit(String mail) throws IOException {
            Writer out = sendMessageData();
            if (out == null) {
                return false;
            }
            textBegun = true;
            CompletableFuture<Void> written = new CompletableFuture<>();
            if (millis > 0) { // the socket timeout applies only to reads
                written.orTimeout(millis, TimeUnit.MILLISECONDS).exceptionally(late -> cut());
            }
            try {
                out.write(mail);
                out.close(); // sends the final dot, so it must not run after a partial write
            } finally {
                written.complete(null);
            }
            return completePendingCommand();
        }

        private Void cut() {
            IOUtils.closeQuietly(plain);
            return null;
        }

        /** Sends QUIT without waiting for the reply. */
        private void leave() {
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
        private Outcome failed(String how) {
            int reply = getReplyCode(); // the last reply received
            Outcome outcome = switch (reply / 100) {
                case 5 -> senderTaken && reply != SIGN_IN_FIRST ? Outcome.REFUSED : Outcome.NOT_NOW;
                case 4 -> Outcome.NOT_NOW;
                default -> textBegun ? Outcome.UNKNOWN : Outcome.NOT_NOW;
            };
            // Log only the code: the reply text may contain the address.
            LOG.warn("Failed to deliver a notification to {}: {}, {}, last reply {}", settings.host(), outcome, how, reply);
            return outcome;
        }
    }
}

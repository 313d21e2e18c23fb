package org.chancery.console.notifications;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes plain-text messages (RFC 5322) from one sender, in ASCII. Safe against header injection. */
final class MailMessageWriter {

    private static final String CRLF = "\r\n";
    private static final String ATOM = "[\\w!#$%&'*+/=?^`{|}~-]+";
    private static final String DOT_ATOM = ATOM + "(?:\\." + ATOM + ")*";
    private static final Pattern ID = Pattern.compile(DOT_ATOM);
    private static final Pattern MAILBOX = Pattern.compile(DOT_ATOM + "@[A-Za-z0-9-]+(?:\\.[A-Za-z0-9-]+)*");
    private static final Pattern NAMED = Pattern.compile("(?:\"(.*)\"|([^\"<>@]*))\\s*<(.*)>");
    private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z0-9 ]{1,60}");
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("EEE, d MMM yyyy HH:mm:ss Z", Locale.US);

    /** RFC 5321, 4.5.3.1.3. */
    private static final int MAX_ADDRESS_LENGTH = 254;

    /** Fits an encoded word and the header name within the 76 characters allowed by RFC 2047. */
    private static final int MAX_WORD_BYTES = 39;

    private final String sender;
    private final String name;

    /** @param from an address, or a name and an address in angle brackets */
    MailMessageWriter(String from) {
        Matcher named = NAMED.matcher(from.strip());
        if (named.matches()) {
            String quoted = named.group(1);
            this.name = quoted == null ? named.group(2).strip() : quoted.replaceAll("\\\\(.)", "$1");
            this.sender = named.group(3).strip();
        } else {
            this.name = "";
            this.sender = from.strip();
        }
        if (!isMailbox(sender)) {
            throw new IllegalArgumentException("chancery.mail.from is not a valid address: " + from);
        }
    }

    /** Accepts exactly one mailbox whose domain has a dot, with no display name, list or line break. */
    static boolean isValidRecipient(String address) {
        return isMailbox(address) && address.lastIndexOf('.') > address.indexOf('@');
    }

    private static boolean isMailbox(String address) {
        return address.length() <= MAX_ADDRESS_LENGTH
                && MAILBOX.matcher(address).matches();
    }

    /** Returns the sender's address without the name. */
    String sender() {
        return sender;
    }

    /**
     * @param id forms the Message-ID together with the sender's domain
     * @throws IllegalArgumentException if the id or recipient is not valid in a header
     */
    String write(String id, String to, Instant at, Locale language, String subject, String text) {
        if (!ID.matcher(id).matches() || !isValidRecipient(to)) {
            throw new IllegalArgumentException("the id or recipient is not valid in a header");
        }
        byte[] body = utf8(text.replaceAll("\\R", CRLF));
        List<String> lines = List.of(
                "Date: " + DATE.format(at.atOffset(ZoneOffset.UTC)),
                "From: " + fromHeader(),
                "To: " + to,
                "Message-ID: <" + id + sender.substring(sender.indexOf('@')) + ">",
                "Subject: " + encodeHeader(subject),
                "MIME-Version: 1.0",
                "Content-Type: text/plain; charset=UTF-8",
                "Content-Transfer-Encoding: base64",
                "Content-Language: " + language.toLanguageTag(),
                "Auto-Submitted: auto-generated", // RFC 3834: suppresses out-of-office replies
                "",
                Base64.getMimeEncoder().encodeToString(body));
        return String.join(CRLF, lines) + CRLF;
    }

    private String fromHeader() {
        if (name.isEmpty()) {
            return sender;
        }
        String phrase = PLAIN_NAME.matcher(name).matches() ? name : encodeHeader(name);
        return phrase + CRLF + " <" + sender + ">";
    }

    /** Encodes text as RFC 2047 words, one per line, without splitting a character. */
    private static String encodeHeader(String text) {
        List<String> words = new ArrayList<>();
        String word = "";
        for (int point : text.codePoints().toArray()) {
            String next = Character.isISOControl(point) ? " " : Character.toString(point);
            if (utf8(word + next).length > MAX_WORD_BYTES) {
                words.add(encodedWord(word));
                word = "";
            }
            word += next;
        }
        words.add(encodedWord(word));
        return String.join(CRLF + " ", words);
    }

    private static String encodedWord(String text) {
        return "=?UTF-8?B?" + Base64.getEncoder().encodeToString(utf8(text)) + "?=";
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}

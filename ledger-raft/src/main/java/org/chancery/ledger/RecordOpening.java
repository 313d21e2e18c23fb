package org.chancery.ledger;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.function.IntPredicate;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * The content of a confidential record, to which its leaf only commits: a header, followed by the events. Each line has
 * its own salt and can be replaced with its hash, like a disclosure of SD-JWT (RFC 9901 §4.2). The format is specified in
 * {@code docs/reference/records.md}. Immutable.
 *
 * @param lines each either a salt, a space and a JSON object, or the hash of such a line; none for a public record
 */
public record RecordOpening(List<String> lines) {

    public static final RecordOpening NONE = new RecordOpening(List.of());

    /** The most events in a record. A receipt has room for the hashes of that many. */
    public static final int MAX_EVENTS = 20_000;

    /** The maximum size of a complete opening's {@link #text} in UTF-8. */
    public static final int MAX_BYTES = 2 * 1024 * 1024;

    private static final String LEAF_START = "{\"commitment\":\"";
    private static final String WITHHELD_EVENT = "{\"type\":\"withheld\"}";
    private static final int MAX_BATCH = 1_000;
    private static final int SALT_BYTES = 16;
    private static final int SALT_LENGTH = 22;
    private static final int HASH_LENGTH = 43;

    /** The first byte of a private part that begins with an opening. The engine's own formats count from 1. */
    private static final byte ENVELOPE = (byte) 0x80;

    private static final int ENVELOPE_HEADER = 1 + Integer.BYTES;
    private static final Base64.Encoder BASE64_URL = Base64.getUrlEncoder().withoutPadding();
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int DEFLATE_BUFFER_BYTES = 4_096;

    /** Creating a deflater costs more than compressing a typical opening with it. */
    private static final Queue<Deflater> IDLE_DEFLATERS = new ArrayBlockingQueue<>(16);

    public RecordOpening {
        lines = List.copyOf(lines);
    }

    /**
     * Salts the parts of a new record.
     *
     * @param parts JSON objects without line breaks: the header, then the events
     */
    public static RecordOpening create(List<String> parts) {
        byte[] salts = new byte[SALT_BYTES * parts.size()];
        RANDOM.nextBytes(salts);
        List<String> lines = new ArrayList<>();
        for (String part : parts) {
            int from = SALT_BYTES * lines.size();
            lines.add(BASE64_URL.encodeToString(Arrays.copyOfRange(salts, from, from + SALT_BYTES)) + " " + part);
        }
        return new RecordOpening(lines);
    }

    /** Splits a {@link #text} into lines. Only {@link #verify} checks them. */
    public static RecordOpening parse(String text) {
        return text.isEmpty() ? NONE : new RecordOpening(List.of(text.split("\n")));
    }

    /**
     * Decrypts the opening of a leaf.
     *
     * @return {@link #NONE} if the leaf is public, or its private part has no opening
     * @throws LedgerException.Unreadable if the private part cannot be decrypted
     */
    public static RecordOpening decrypt(Leaf leaf, GroupCipher cipher) {
        if (!isConfidential(leaf.publicPart()) || leaf.privatePart().length == 0) {
            return NONE;
        }
        return read(leaf.id(), cipher.decrypt(leaf.id(), leaf.privatePart()));
    }

    /**
     * Reads the opening at the start of a decrypted private part.
     *
     * @return {@link #NONE} if there is none
     * @throws LedgerException.Unreadable if it is damaged
     */
    public static RecordOpening read(UUID record, byte[] plain) {
        int end = lengthIn(plain);
        if (end == 0) {
            return NONE;
        }
        try (InputStream in =
                new InflaterInputStream(new ByteArrayInputStream(plain, ENVELOPE_HEADER, end - ENVELOPE_HEADER))) {
            return parse(new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new LedgerException.Unreadable("The opening of record " + record + " is damaged", e);
        }
    }

    /** Returns the leaf's public part, {@linkplain #merge merged} with its {@linkplain #decrypt decrypted} opening. */
    public static byte[] open(Leaf leaf, GroupCipher cipher) {
        return decrypt(leaf, cipher)
                .merge(new String(leaf.publicPart(), StandardCharsets.UTF_8))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Reads a prefix of the openings {@code [from, to)}. It ends after 1,000, or once they exceed {@link #MAX_BYTES}. */
    public static List<RecordOpening> readBatch(long from, long to, LongFunction<RecordOpening> reader) {
        List<RecordOpening> batch = new ArrayList<>();
        long length = 0;
        for (long index = from; index < to && batch.size() < MAX_BATCH && length <= MAX_BYTES; index++) {
            batch.add(reader.apply(index));
            length += batch.getLast().lines.stream().mapToLong(String::length).sum();
        }
        return batch;
    }

    /** Returns the number of bytes that an opening takes at the start of a decrypted private part; 0 if there is none. */
    public static int lengthIn(byte[] privatePart) {
        if (privatePart.length < ENVELOPE_HEADER || privatePart[0] != ENVELOPE) {
            return 0;
        }
        int length = ByteBuffer.wrap(privatePart).getInt(1);
        return length < 0 || length > privatePart.length - ENVELOPE_HEADER ? 0 : ENVELOPE_HEADER + length;
    }

    /**
     * Returns the plaintext of a private part that holds this opening in zlib format (RFC 1950), followed by the other content.
     *
     * @throws LedgerException.TooLarge if witnesses would refuse the opening
     */
    public byte[] prependTo(byte[] content) {
        byte[] text = text().getBytes(StandardCharsets.UTF_8);
        if (text.length > MAX_BYTES) {
            throw new LedgerException.TooLarge("opened", text.length, MAX_BYTES);
        }
        if (lines.size() > MAX_EVENTS + 1) {
            throw new LedgerException.TooLarge(
                    "opened", lines.size() * (HASH_LENGTH + 1L), MAX_EVENTS * (HASH_LENGTH + 1));
        }
        byte[] packed = deflate(text);
        return ByteBuffer.allocate(ENVELOPE_HEADER + packed.length + content.length)
                .put(ENVELOPE)
                .putInt(packed.length)
                .put(packed)
                .put(content)
                .array();
    }

    private static byte[] deflate(byte[] text) {
        Deflater deflater = Objects.requireNonNullElseGet(IDLE_DEFLATERS.poll(), Deflater::new);
        ByteArrayOutputStream packed = new ByteArrayOutputStream(text.length / 2);
        try (OutputStream out = new DeflaterOutputStream(packed, deflater, DEFLATE_BUFFER_BYTES)) {
            out.write(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        deflater.reset();
        if (!IDLE_DEFLATERS.offer(deflater)) {
            deflater.end();
        }
        return packed.toByteArray();
    }

    /** Returns whether a leaf commits to an opening. */
    public static boolean isConfidential(byte[] publicPart) {
        int length = Math.min(publicPart.length, LEAF_START.length());
        return new String(publicPart, 0, length, StandardCharsets.ISO_8859_1).equals(LEAF_START);
    }

    /** Returns the lines, each ending in a line feed. */
    public String text() {
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    /** Returns the leaf's {@code commitment}, which does not change when lines are withheld. */
    public String commitment() {
        MessageDigest digest = Sha256.newDigest();
        lines.forEach(line -> digest.update(hash(line).getBytes(StandardCharsets.US_ASCII)));
        return BASE64_URL.encodeToString(digest.digest());
    }

    /**
     * Returns a copy in which all other lines are withheld.
     *
     * @param header whether to open the header, which names the case, its service and the actor
     * @param events selects the events to open, by transition number
     */
    public RecordOpening select(boolean header, IntPredicate events) {
        return new RecordOpening(IntStream.range(0, lines.size())
                .mapToObj(i -> (i == 0 ? header : events.test(i - 1)) ? lines.get(i) : hash(lines.get(i)))
                .toList());
    }

    /** Returns whether there are lines, and none is withheld. */
    public boolean isComplete() {
        return !lines.isEmpty() && lines.stream().noneMatch(RecordOpening::isWithheld);
    }

    /** Returns the {@linkplain #merge opened record}; empty unless this is a well-formed opening of the leaf. */
    public Optional<String> verify(String leaf) {
        return !lines.isEmpty()
                        && lines.stream().allMatch(RecordOpening::isWellFormed)
                        && leaf.startsWith(LEAF_START + commitment() + "\"")
                ? Optional.of(merge(leaf))
                : Optional.empty();
    }

    /**
     * Returns one JSON object with the header's members, the events as {@code transitions}, and the leaf's members. A
     * withheld event has only the type {@code withheld}. Does not check the commitment.
     */
    public String merge(String leaf) {
        if (lines.isEmpty()) {
            return leaf;
        }
        String header = isWithheld(lines.getFirst()) ? "{}" : json(lines.getFirst());
        return lines.stream()
                .skip(1)
                .map(line -> isWithheld(line) ? WITHHELD_EVENT : json(line))
                .collect(Collectors.joining(
                        ",",
                        header.substring(0, header.length() - 1) + (header.equals("{}") ? "" : ",")
                                + "\"transitions\":[",
                        "]," + leaf.substring(1)));
    }

    /** Returns whether the line is a hash, or a salt and one JSON object. */
    public static boolean isWellFormed(String line) {
        return isWithheld(line)
                ? isBase64Url(line)
                : line.indexOf(' ') == SALT_LENGTH
                        && isBase64Url(line.substring(0, SALT_LENGTH))
                        && isOneObject(json(line));
    }

    private static boolean isBase64Url(String text) {
        return text.chars().allMatch(c -> c < 128 && (Character.isLetterOrDigit(c) || c == '-' || c == '_'));
    }

    /**
     * Requires the first brace to close at the end. Otherwise a line could mean one thing alone and another between its
     * neighbours. The reader of the merged record checks the rest of the syntax.
     */
    private static boolean isOneObject(String json) {
        int depth = 0;
        boolean quoted = false;
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            if (quoted && c == '\\') {
                i++;
            } else if (c == '"') {
                quoted = !quoted;
            } else if (!quoted && c == '{') {
                depth++;
            } else if (!quoted && c == '}') {
                depth--;
            }
            if (depth <= 0) {
                return c == '}' && i > 0 && i == json.length() - 1;
            }
        }
        return false;
    }

    private static boolean isWithheld(String line) {
        return line.length() == HASH_LENGTH && line.charAt(SALT_LENGTH) != ' ';
    }

    private static String json(String line) {
        return line.substring(Math.min(line.length(), SALT_LENGTH + 1));
    }

    private static String hash(String line) {
        return isWithheld(line) ? line : Sha256.base64Url(line);
    }
}

package org.chancery.twin.journal;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.ledger.BatchTree;
import org.chancery.ledger.Entry;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.Head;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Measurement;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.Salt;
import org.chancery.twin.Event;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;

/**
 * The events of one entry. Its public part says when it was written, how many they are and the root of their {@link
 * BatchTree}; the time again, the tree's seed and the events are sealed.
 *
 * @param at by the leader's clock, in whole milliseconds
 */
public record Batch(Instant at, Salt seed, List<Written> written) {

    static final int MAX_EVENTS = 20_000;

    /** Of all events before compression: well within what the ledger takes, even if they do not shrink. */
    static final int MAX_BYTES = 4 << 20;

    /** The newest. An entry bears the oldest that can hold it, so that older nodes read on as long as they can. */
    private static final int VERSION = 2;

    private static final Pattern OF_THE_TWIN = Pattern.compile("\\{.*\"twin\":([0-9]{1,9})}");
    private static final SecureRandom RANDOM = new SecureRandom();

    /** An event as every node reads it from these bytes. */
    record Written(Event event, byte[] bytes) {

        static Written of(byte[] bytes) {
            return new Written(EventFormat.read(bytes), bytes);
        }
    }

    static Batch of(Instant at, List<Written> written) {
        byte[] seed = new byte[Salt.LENGTH];
        RANDOM.nextBytes(seed);
        return new Batch(Instant.ofEpochMilli(at.toEpochMilli()), new Salt(seed), written);
    }

    /**
     * Whether the twin wrote it; the ledger may have had other uses before.
     *
     * @throws IllegalStateException if a later version did: what follows it cannot be understood without it
     */
    public static boolean isOne(Leaf leaf) {
        Matcher told = OF_THE_TWIN.matcher(new String(leaf.publicPart(), StandardCharsets.UTF_8));
        if (told.matches() && Integer.parseInt(told.group(1)) > VERSION) {
            throw new IllegalStateException("entry " + leaf.index() + " was written by a newer version: upgrade this node");
        }
        return told.matches();
    }

    /**
     * @return empty if what is sealed is no batch
     * @throws org.chancery.ledger.LedgerException.Unreadable if this node has not got the key
     */
    public static Optional<Batch> open(Leaf leaf, GroupCipher cipher) {
        byte[] plain = cipher.open(leaf.id(), leaf.privatePart());
        try {
            Unpacker in = Unpacker.inflating(plain, 2 * MAX_BYTES);
            return Optional.of(new Batch(
                    Instant.ofEpochMilli(in.number()), new Salt(in.bytes()), in.list(() -> Written.of(in.bytes()))));
        } catch (RuntimeException notOne) {
            return Optional.empty();
        }
    }

    Entry seal(UUID id, GroupCipher cipher) {
        Packer out = new Packer().number(at.toEpochMilli()).bytes(seed.bytes());
        out.<Written>list(written, one -> out.bytes(one.bytes()));
        return new Entry(id, publicPart(), cipher.seal(id, out.deflated()));
    }

    /** Whether these events, and no others, can be proved from this leaf. */
    public boolean isToldBy(Leaf leaf) {
        return Arrays.equals(publicPart(), leaf.publicPart());
    }

    public List<Event> events() {
        return written.stream().map(Written::event).toList();
    }

    /** The text of the receipt of one of its readings, from that of its entry. */
    public String receipt(Reading reading, Receipt ofEntry) {
        return tree().receipt(events().indexOf(reading), measurement(reading), ofEntry);
    }

    /** The same of one that is sealed. */
    public String receipt(Reading sealed, Sealed.Opened opened, Receipt ofEntry) {
        return tree().receipt(events().indexOf(sealed), measurement(opened.reading()), opened.salt(), ofEntry);
    }

    private byte[] publicPart() {
        int version =
                written.stream().mapToInt(one -> version(one.event())).max().orElse(1);
        Head head = tree().head();
        return ("{\"at\":\"" + at + "\",\"events\":" + head.size() + ",\"root\":\""
                        + head.root().base64() + "\",\"twin\":" + version + "}")
                .getBytes(StandardCharsets.UTF_8);
    }

    /** The first that knew it. An older node that was not told would take the entry for a false one, and pass it over. */
    private static int version(Event event) {
        return event instanceof Reading it && (it.value() instanceof Sealed || it.quality() == Quality.LATE) ? 2 : 1;
    }

    private BatchTree tree() {
        BatchTree tree = new BatchTree(seed);
        for (Written one : written) {
            switch (one.event()) {
                case Reading it when it.value() instanceof Sealed value -> tree.add(value.leaf());
                case Reading it -> tree.add(measurement(it));
                default -> tree.add(one.bytes());
            }
        }
        return tree;
    }

    /** How a {@link Double} is written is laid down since Java 19: the shortest decimal that tells it from others. */
    static Measurement measurement(Reading it) {
        String quality = it.quality().name().toLowerCase(Locale.ROOT).replace('_', '-');
        return new Measurement(it.device(), it.attribute(), it.at(), it.value().toString(), it.sequence(), quality);
    }
}

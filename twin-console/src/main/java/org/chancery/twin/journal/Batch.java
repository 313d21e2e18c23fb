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
 * The events of one ledger entry. The public part holds the time, the event count and the root of their
 * {@link BatchTree}. The encrypted part holds the time again, the tree's seed and the events.
 *
 * @param at the leader's time, in whole milliseconds
 */
public record Batch(Instant at, Salt seed, List<Written> written) {

    static final int MAX_EVENTS = 20_000;

    /**
     * The limit for all events before compression. It is well below the ledger's limit, even for incompressible data.
     */
    static final int MAX_BYTES = 4 << 20;

    /**
     * The latest format version. Each entry uses the oldest version that can hold it, so older nodes keep working as
     * long as possible.
     */
    private static final int VERSION = 2;

    private static final Pattern OF_THE_TWIN = Pattern.compile("\\{.*\"twin\":([0-9]{1,9})}");
    private static final SecureRandom RANDOM = new SecureRandom();

    /** An event's bytes, and the event as every node decodes it from them. */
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
     * Returns whether the twin wrote this leaf; the ledger may have had other uses before.
     *
     * @throws IllegalStateException if a newer version wrote it; it cannot be skipped, since later entries depend on it
     */
    public static boolean isOne(Leaf leaf) {
        Matcher told = OF_THE_TWIN.matcher(new String(leaf.publicPart(), StandardCharsets.UTF_8));
        if (told.matches() && Integer.parseInt(told.group(1)) > VERSION) {
            throw new IllegalStateException("entry " + leaf.index() + " was written by a newer version: upgrade this node");
        }
        return told.matches();
    }

    /**
     * @return empty if the private part is not a batch
     * @throws org.chancery.ledger.LedgerException.Unreadable if this node does not have the key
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

    /** Returns whether the leaf commits to exactly these events. */
    public boolean isToldBy(Leaf leaf) {
        return Arrays.equals(publicPart(), leaf.publicPart());
    }

    public List<Event> events() {
        return written.stream().map(Written::event).toList();
    }

    /** Builds the receipt text for one reading from the entry's receipt. */
    public String receipt(Reading reading, Receipt ofEntry) {
        return tree().receipt(events().indexOf(reading), measurement(reading), ofEntry);
    }

    /** Builds the receipt text for an encrypted reading. */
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

    /** Returns the first version that supports the event. Without it, an older node would skip the entry as invalid. */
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

    /**
     * Converts a reading for hashing. Since Java 19, the text of a {@link Double} is specified: the shortest decimal
     * that identifies it.
     */
    static Measurement measurement(Reading it) {
        String quality = it.quality().name().toLowerCase(Locale.ROOT).replace('_', '-');
        return new Measurement(it.device(), it.attribute(), it.at(), it.value().toString(), it.sequence(), quality);
    }
}

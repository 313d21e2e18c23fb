package org.chancery.features.city.twin.journal;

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
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.ReceiptReading;
import org.chancery.ledger.Salt;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.proof.BatchMerkleTree;

/**
 * The events of one ledger entry. The public part holds the time, the event count and the root of their
 * {@link BatchMerkleTree}. The encrypted part holds the time again, the tree's seed and the events.
 *
 * @param at the leader's time, in whole milliseconds
 */
public record EventBatch(Instant at, Salt seed, List<EncodedEvent> encoded) {

    static final int MAX_EVENTS = 20_000;

    /**
     * The limit for all events before compression. It is well below the ledger's limit, even for incompressible data.
     */
    static final int MAX_BYTES = 4 << 20;

    /** The format version. A new kind of event needs a new one, or an older node would skip the entry as invalid. */
    private static final int VERSION = 1;

    private static final Pattern PUBLIC_PART_PATTERN = Pattern.compile("\\{.*\"twin\":([0-9]{1,9})}");
    private static final SecureRandom RANDOM = new SecureRandom();

    /** An event's bytes, and the event as every node decodes it from them. */
    record EncodedEvent(TwinEvent event, byte[] bytes) {

        static EncodedEvent of(byte[] bytes) {
            return new EncodedEvent(TwinEventCodec.decode(bytes), bytes);
        }
    }

    static EventBatch of(Instant at, List<EncodedEvent> encoded) {
        byte[] seed = new byte[Salt.LENGTH];
        RANDOM.nextBytes(seed);
        return new EventBatch(Instant.ofEpochMilli(at.toEpochMilli()), new Salt(seed), encoded);
    }

    /**
     * Returns whether the twin wrote this leaf; the ledger may have had other uses before.
     *
     * @throws IllegalStateException if a newer version wrote it; it cannot be skipped, since later entries depend on it
     */
    public static boolean isBatch(Leaf leaf) {
        Matcher matcher = PUBLIC_PART_PATTERN.matcher(new String(leaf.publicPart(), StandardCharsets.UTF_8));
        if (matcher.matches() && Integer.parseInt(matcher.group(1)) > VERSION) {
            throw new IllegalStateException(
                    "entry " + leaf.index() + " was written by a newer version: upgrade this node");
        }
        return matcher.matches();
    }

    /**
     * @return empty if the private part is not a batch
     * @throws org.chancery.ledger.LedgerException.Unreadable if this node does not have the key
     */
    public static Optional<EventBatch> decrypt(Leaf leaf, GroupCipher cipher) {
        byte[] plain = cipher.decrypt(leaf.id(), leaf.privatePart());
        try {
            BinaryDecoder in = BinaryDecoder.inflate(plain, 2 * MAX_BYTES);
            return Optional.of(new EventBatch(
                    Instant.ofEpochMilli(in.readLong()),
                    new Salt(in.readBytes()),
                    in.readList(() -> EncodedEvent.of(in.readBytes()))));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    LedgerEntry toEntry(UUID id, GroupCipher cipher) {
        BinaryEncoder out = new BinaryEncoder().writeLong(at.toEpochMilli()).writeBytes(seed.bytes());
        out.<EncodedEvent>writeList(encoded, item -> out.writeBytes(item.bytes()));
        return new LedgerEntry(id, publicPart(), cipher.encrypt(id, out.deflate()));
    }

    /** Returns whether the leaf commits to exactly these events. */
    public boolean matches(Leaf leaf) {
        return Arrays.equals(publicPart(), leaf.publicPart());
    }

    public List<TwinEvent> events() {
        return encoded.stream().map(EncodedEvent::event).toList();
    }

    /** Builds the receipt text for one reading from the entry's receipt. */
    public String receipt(SensorReading reading, Receipt entryReceipt) {
        return tree().receipt(events().indexOf(reading), toMeasurement(reading), entryReceipt);
    }

    /** Builds the receipt text for an encrypted reading. */
    public String receipt(SensorReading encrypted, EncryptedReadingValue.Decrypted decrypted, Receipt entryReceipt) {
        return tree().receipt(
                        events().indexOf(encrypted),
                        toMeasurement(decrypted.reading()),
                        decrypted.salt(),
                        entryReceipt);
    }

    private byte[] publicPart() {
        TreeHead head = tree().head();
        return ("{\"at\":\"" + at + "\",\"events\":" + head.size() + ",\"root\":\""
                        + head.root().base64() + "\",\"twin\":" + VERSION + "}")
                .getBytes(StandardCharsets.UTF_8);
    }

    private BatchMerkleTree tree() {
        BatchMerkleTree tree = new BatchMerkleTree(seed);
        for (EncodedEvent item : encoded) {
            switch (item.event()) {
                case SensorReading it when it.value() instanceof EncryptedReadingValue value -> tree.add(value.leaf());
                case SensorReading it -> tree.add(toMeasurement(it));
                default -> tree.add(item.bytes());
            }
        }
        return tree;
    }

    /**
     * Converts a reading for hashing. Since Java 19, the text of a {@link Double} is specified: the shortest decimal
     * that identifies it.
     */
    static ReceiptReading toMeasurement(SensorReading it) {
        String quality = it.quality().name().toLowerCase(Locale.ROOT).replace('_', '-');
        return new ReceiptReading(
                it.device(), it.attribute(), it.at(), it.value().toString(), it.sequence(), quality);
    }
}

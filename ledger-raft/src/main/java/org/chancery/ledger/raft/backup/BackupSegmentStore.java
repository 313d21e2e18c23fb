package org.chancery.ledger.raft.backup;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.ledger.FileErrorMessages;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.verify.CanonicalParser;
import org.chancery.ledger.verify.MerkleFrontier;

/**
 * One ledger in a backup. Each backup adds its new leaves as an encrypted segment, {@code FROM-TO.age}. A segment holds
 * for each leaf: term (8 bytes), id (16), then length (4) and bytes of the public and of the private part.
 *
 * <p>The node cannot decrypt its segments. To check that new leaves continue them, it reads {@code TO.frontier}: the
 * roots of the complete subtrees, one per line.
 */
record BackupSegmentStore(Path directory) {

    private static final Pattern SEGMENT = Pattern.compile("(\\d{1,18})-(\\d{1,18})\\.age");

    /** Returns the end of each segment by its start, up to the first gap. The next backup fills a gap. */
    private NavigableMap<Long, Long> segments() {
        Map<Long, Long> all = DataFiles.list(directory)
                .map(file -> SEGMENT.matcher(file.getFileName().toString()))
                .filter(Matcher::matches)
                .collect(Collectors.toMap(
                        name -> Long.valueOf(name.group(1)), name -> Long.valueOf(name.group(2)), Math::max));
        NavigableMap<Long, Long> contiguous = new TreeMap<>();
        for (long from = 0; all.getOrDefault(from, from) > from; from = all.get(from)) {
            contiguous.put(from, all.get(from));
        }
        return contiguous;
    }

    long size() {
        NavigableMap<Long, Long> segments = segments();
        return segments.isEmpty() ? 0 : segments.lastEntry().getValue();
    }

    /**
     * Durably adds the leaves that are missing up to a signed head.
     *
     * @return false if the stored leaves are no prefix of that tree; nothing was added
     */
    boolean extend(BackupSource source, String ledger, TreeHead target, String recipient) throws IOException {
        long from = size();
        MerkleFrontier tree = readFrontier(from);
        if (from >= target.size()) {
            return tree.head().equals(target);
        }
        Path next = directory.resolve("segment.tmp");
        try {
            try (OutputStream file = Files.newOutputStream(next);
                    DataOutputStream out =
                            new DataOutputStream(new BufferedOutputStream(BackupEncryption.encrypt(file, recipient)))) {
                for (long index = from;
                        index < target.size();
                        index = tree.head().size()) {
                    for (Leaf leaf : source.leaves(ledger, index).stream()
                            .limit(target.size() - index)
                            .toList()) {
                        write(leaf, out);
                        tree.add(leaf.publicPart());
                    }
                }
            }
            if (!tree.head().equals(target)) {
                return false;
            }
            DataFiles.writeDurably(
                    frontierFile(target.size()),
                    tree.nodes().stream().map(node -> node.base64() + "\n").collect(Collectors.joining()));
            DataFiles.moveDurably(next, segmentFile(from, target.size()));
            return true;
        } finally {
            Files.deleteIfExists(next);
        }
    }

    /** Decrypts the first leaves and passes them on in order. The caller verifies their number and root. */
    void read(long count, Path identity, Consumer<Leaf> consumer) {
        segments().headMap(count).forEach((from, to) -> {
            try (InputStream file = Files.newInputStream(segmentFile(from, to));
                    DataInputStream in =
                            new DataInputStream(new BufferedInputStream(BackupEncryption.decrypt(file, identity)))) {
                for (long index = from; index < Math.min(to, count); index++) {
                    consumer.accept(new Leaf(
                            index,
                            in.readLong(),
                            new UUID(in.readLong(), in.readLong()),
                            in.readNBytes(in.readInt()),
                            in.readNBytes(in.readInt())));
                }
            } catch (IOException e) {
                throw BackupDirectory.unusable(
                        segmentFile(from, to) + " cannot be read: " + FileErrorMessages.describe(e), e);
            }
        });
    }

    private static void write(Leaf leaf, DataOutputStream out) throws IOException {
        out.writeLong(leaf.term());
        out.writeLong(leaf.id().getMostSignificantBits());
        out.writeLong(leaf.id().getLeastSignificantBits());
        for (byte[] part : List.of(leaf.publicPart(), leaf.privatePart())) {
            out.writeInt(part.length);
            out.write(part);
        }
    }

    private MerkleFrontier readFrontier(long size) {
        List<Hash> nodes = DataFiles.readText(frontierFile(size))
                .orElse("")
                .lines()
                .flatMap(line -> CanonicalParser.hash(line).stream())
                .toList();
        if (nodes.size() != Long.bitCount(size)) {
            throw BackupWriter.backupFailed(
                    frontierFile(size) + " is missing or damaged; choose a new directory", null);
        }
        return MerkleFrontier.of(size, nodes);
    }

    private Path segmentFile(long from, long to) {
        return directory.resolve(from + "-" + to + ".age");
    }

    private Path frontierFile(long size) {
        return directory.resolve(size + ".frontier");
    }
}

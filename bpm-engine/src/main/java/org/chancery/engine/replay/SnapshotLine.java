package org.chancery.engine.replay;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
import org.chancery.ledger.Roster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers snapshots between members in chunks. An empty request returns the available sizes (eight bytes each,
 * big-endian, newest first). A request with a size and an offset (eight bytes each) returns a byte that shows whether
 * the file exists, followed by the next chunk, which is empty at the end of the file.
 */
final class SnapshotLine {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotLine.class);
    private static final String TOPIC = "snapshot";
    private static final int PART = 1 << 20;
    private static final Duration SHORTLY = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final byte[] GONE = {0};

    private final Members members;
    private final SnapshotFolder folder;
    private final DiskSpace disk;

    SnapshotLine(Members members, SnapshotFolder folder, DiskSpace disk) {
        this.members = members;
        this.folder = folder;
        this.disk = disk;
    }

    /** Starts serving requests from peers. */
    void answer() {
        members.answer(TOPIC, this::answer);
    }

    private byte[] answer(byte[] question) {
        if (question.length == 0) {
            List<Long> sizes = folder.sizes();
            ByteBuffer told = ByteBuffer.allocate(sizes.size() * Long.BYTES);
            sizes.forEach(told::putLong);
            return told.array();
        }
        ByteBuffer asked = ByteBuffer.wrap(question);
        try {
            return folder.read(asked.getLong(), asked.getLong(), PART)
                    .map(part -> ByteBuffer.allocate(1 + part.length)
                            .put((byte) 1)
                            .put(part)
                            .array())
                    .orElse(GONE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the peers that have each snapshot, newest snapshot first. */
    SortedMap<Long, List<String>> offered() {
        SortedMap<Long, List<String>> offered = new TreeMap<>(Comparator.reverseOrder());
        for (String other : others()) {
            for (long size : sizes(other)) {
                offered.computeIfAbsent(size, any -> new ArrayList<>()).add(other);
            }
        }
        return offered;
    }

    /** Returns the peers, with the leader last to spare it the load. */
    private List<String> others() {
        Optional<String> leader = members.leader();
        List<String> others = new ArrayList<>(members.roster().nodes().stream()
                .map(Roster.Node::id)
                .filter(node -> !node.equals(members.self()))
                .toList());
        leader.filter(others::remove).ifPresent(others::add);
        return others;
    }

    /** Returns the sizes of a member's snapshots, newest first; empty if it does not respond. */
    List<Long> sizes(String member) {
        try {
            ByteBuffer told = ByteBuffer.wrap(members.ask(member, TOPIC, new byte[0], SHORTLY));
            List<Long> sizes = new ArrayList<>();
            while (told.remaining() >= Long.BYTES && sizes.size() < SnapshotFolder.KEPT) {
                sizes.add(told.getLong());
            }
            return sizes;
        } catch (LedgerException away) {
            LOG.debug("Cannot list the snapshots of {}", member, away);
            return List.of();
        }
    }

    /**
     * Downloads a snapshot to a file.
     *
     * @throws IOException if the member no longer has it or does not respond, or the file cannot be written
     */
    void fetch(String member, long size, Path file) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            for (long offset = 0; ; ) {
                Snapshots.requireRoom(disk);
                byte[] part = members.ask(
                        member,
                        TOPIC,
                        ByteBuffer.allocate(2 * Long.BYTES)
                                .putLong(size)
                                .putLong(offset)
                                .array(),
                        PATIENCE);
                if (part.length == 0 || part[0] == 0) {
                    throw new IOException(member + " no longer has it");
                }
                if (part.length == 1) {
                    return;
                }
                out.write(part, 1, part.length - 1);
                offset += part.length - 1;
            }
        } catch (LedgerException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}

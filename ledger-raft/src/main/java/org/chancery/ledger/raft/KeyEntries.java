package org.chancery.ledger.raft;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.chancery.ledger.Committed;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.Officers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the key events in a voter's log that were authorised by the officers in its current {@code officers.vkey}. The
 * entry ids are stored in a file, to avoid scanning millions of other entries.
 */
final class KeyEntries {

    private static final Logger LOG = LoggerFactory.getLogger(KeyEntries.class);
    private static final String MARK = "\"kind\":\"" + KeyEvent.KIND + '"'; // records are canonical JSON
    private static final int STRIDE = 1_000;

    private final Path officers;
    private final String origin;
    private final Path file;
    private final List<UUID> ids = new CopyOnWriteArrayList<>();
    private volatile Optional<LogStore> store = Optional.empty();

    KeyEntries(Path data, String origin, VoterFolder folder) {
        this.officers = data.resolve("officers.vkey");
        this.origin = origin;
        this.file = folder.keyEntries();
    }

    /** A cheap prefilter for key entries. */
    static boolean mayBeOne(byte[] publicPart) {
        return new String(publicPart, StandardCharsets.ISO_8859_1).contains(MARK);
    }

    /** Parses the entry to be sure, since a case's public fact may contain the marker. */
    boolean isOne(byte[] publicPart) {
        return mayBeOne(publicPart) && !KeyEvent.in(text(publicPart), origin).isEmpty();
    }

    /** Attaches the voter's log. If the index file is missing, scans the whole log once. */
    void open(LogStore opened) {
        ids.clear();
        Optional<byte[]> kept = VoterFolder.read(file);
        if (kept.isPresent()) {
            new String(kept.get(), StandardCharsets.US_ASCII)
                    .lines()
                    .map(UUID::fromString)
                    .forEach(ids::add);
        } else {
            for (long from = 0; from < opened.size(); from += STRIDE) {
                long index = from;
                for (byte[] part : opened.publicParts(from, from + STRIDE)) {
                    if (isOne(part)) {
                        ids.add(opened.leaf(index).id());
                    }
                    index++;
                }
            }
            write();
        }
        store = Optional.of(opened);
    }

    /** Indexes an entry that the store is about to append. */
    void add(long index, UUID id, byte[] publicPart) {
        if (!ids.contains(id)) {
            ids.add(id);
            write();
        }
        if (officers(officers)
                .filter(known -> known.ordered(text(publicPart), origin, index).isEmpty())
                .isPresent()) {
            LOG.error(
                    "Entry {} changes the log's keys but was not authorised by the officers in {}. It is ignored."
                            + " If the file differs from the other nodes', fix it and restart this node; otherwise find"
                            + " out who wrote the entry",
                    index,
                    officers);
        }
    }

    private void write() {
        StringBuilder text = new StringBuilder();
        ids.forEach(id -> text.append(id).append('\n'));
        VoterFolder.writeDurably(file, text.toString().getBytes(StandardCharsets.US_ASCII));
    }

    /**
     * Returns all authorised events in log order.
     *
     * @throws LedgerException.Unavailable as {@link #ordered(long, byte[])}
     */
    List<KeyEvent> ordered() {
        List<KeyEvent> events = new ArrayList<>();
        LogStore log = store.orElseThrow(() -> new IllegalStateException("the voter has no log yet"));
        ids.stream()
                .flatMap(id -> log.find(id).stream())
                .map(Committed::index)
                .sorted()
                .forEach(index -> events.addAll(ordered(index, log.leaf(index).publicPart())));
        return events;
    }

    /**
     * Returns this entry's key events; empty if it has none or is unauthorised.
     *
     * @throws LedgerException.Unavailable if the officers are unknown, since the entry might report a compromise
     */
    List<KeyEvent> ordered(long index, byte[] publicPart) {
        String record = text(publicPart);
        if (KeyEvent.in(record, origin).isEmpty()) {
            return List.of();
        }
        return officers(officers)
                .orElseThrow(() -> new LedgerException.Unavailable(
                        "Cannot determine whether officers authorised a log key entry: " + officers
                                + " is missing or unreadable. Nothing is lost: copy it from another node",
                        null))
                .ordered(record, origin, index);
    }

    /** Returns whether this is a cluster node with key entries in its log but no readable officers file. */
    static boolean cannotBeJudged(Path data) {
        return officers(KeyFiles.main(data).officers()).isEmpty()
                && ClusterFile.read(data).stream()
                        .flatMap(list -> list.places().stream())
                        .map(place -> new VoterFolder(data.resolve(place.id())).keyEntries())
                        .anyMatch(ids -> ids.toFile().length() > 0);
    }

    private static Optional<Officers> officers(Path file) {
        try {
            return Optional.of(Officers.parse(Files.readString(file)));
        } catch (IOException | MalformedTextException unreadable) {
            return Optional.empty();
        }
    }

    private static String text(byte[] publicPart) {
        return new String(publicPart, StandardCharsets.UTF_8);
    }
}

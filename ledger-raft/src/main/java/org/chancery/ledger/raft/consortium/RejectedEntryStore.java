package org.chancery.ledger.raft.consortium;

import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.RejectedEntry;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.Violation;
import org.chancery.ledger.raft.storage.DataFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the latest invalid entries as evidence, one properties file each. The files also say which leaders are excluded,
 * so an operator readmits one by moving its files away and restarting. Thread-safe.
 */
final class RejectedEntryStore {

    /** An entry can have 8 MB. */
    private static final int MAX_FILES = 32;

    private static final Logger LOG = LoggerFactory.getLogger(RejectedEntryStore.class);

    private final Path directory;
    private final Clock clock;

    /** Newest first. */
    private volatile List<RejectedEntry> entries;

    RejectedEntryStore(Path directory, Clock clock) {
        this.directory = directory;
        this.clock = clock;
        entries = DataFiles.list(directory)
                .filter(file -> file.toString().endsWith(".properties"))
                .flatMap(file -> read(file).stream())
                .sorted(Comparator.comparing(RejectedEntry::at).reversed())
                .toList();
    }

    List<RejectedEntry> entries() {
        return entries;
    }

    /** Stores an entry, unless Raft is replaying one that is already stored. */
    synchronized void add(Leaf leaf, Optional<String> leader, Violation violation) {
        Path file = directory.resolve(
                leaf.term() + "-" + Sha256.hex(leaf.publicPart()).substring(0, 16) + ".properties");
        if (entries.stream()
                .anyMatch(known -> known.evidence().equals(file)
                        && (leader.isEmpty() || known.leader().isPresent()))) {
            return;
        }
        RejectedEntry entry = new RejectedEntry(leaf.id(), clock.instant(), leader, violation, file);
        Properties evidence = new Properties();
        evidence.setProperty("id", leaf.id().toString());
        evidence.setProperty("at", entry.at().toString());
        leader.ifPresent(voter -> evidence.setProperty("leader", voter));
        evidence.setProperty("rule", violation.rule().name());
        evidence.setProperty("detail", violation.detail());
        violation.executor().ifPresent(member -> evidence.setProperty("executor", member));
        evidence.setProperty("index", Long.toString(leaf.index()));
        evidence.setProperty("public", Base64.getEncoder().encodeToString(leaf.publicPart()));
        evidence.setProperty("private", Base64.getEncoder().encodeToString(leaf.privatePart()));
        DataFiles.createOwnerOnly(directory);
        DataFiles.writeDurably(file, format(evidence));

        List<RejectedEntry> all = new ArrayList<>(entries);
        all.removeIf(known -> known.evidence().equals(file));
        all.addFirst(entry);
        if (all.size() > MAX_FILES) {
            // The oldest that has a newer one like it, so that a flood cannot erase an exclusion.
            RejectedEntry surplus = all.reversed().stream()
                    .filter(old -> all.subList(0, all.indexOf(old)).stream()
                            .anyMatch(newer -> newer.leader().equals(old.leader())
                                    && newer.violation().rule()
                                            == old.violation().rule()))
                    .findFirst()
                    .orElse(all.getLast());
            all.remove(surplus);
            DataFiles.deleteIfExists(surplus.evidence());
        }
        entries = List.copyOf(all);
        if (violation.rule() == Violation.Rule.FORK) {
            LOG.error(
                    "The log has forked, or a node lies about it: {}. The evidence is in {} (docs/how-to/share-a-ledger.md)",
                    violation.detail(),
                    file);
            return;
        }
        LOG.error(
                "Rejected an invalid record from {} ({}). Nothing was changed. The evidence is in {} (docs/how-to/share-a-ledger.md)",
                leader.orElse("this node or an earlier leader"),
                violation,
                file);
    }

    private static String format(Properties evidence) {
        StringWriter text = new StringWriter();
        try {
            evidence.store(text, "An invalid entry, which produced no leaf");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private static Optional<RejectedEntry> read(Path file) {
        Properties evidence = new Properties();
        try (Reader text = Files.newBufferedReader(file)) {
            evidence.load(text);
            return Optional.of(new RejectedEntry(
                    UUID.fromString(evidence.getProperty("id", "")),
                    Instant.parse(evidence.getProperty("at", "")),
                    Optional.ofNullable(evidence.getProperty("leader")),
                    new Violation(
                            Violation.Rule.valueOf(evidence.getProperty("rule", "")),
                            evidence.getProperty("detail", ""),
                            Optional.ofNullable(evidence.getProperty("executor"))),
                    file));
        } catch (IOException | IllegalArgumentException | DateTimeException e) {
            LOG.error("The evidence in {} cannot be read, so it excludes no leader: {}", file, e.toString());
            return Optional.empty();
        }
    }
}

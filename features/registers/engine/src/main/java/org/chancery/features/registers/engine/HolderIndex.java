package org.chancery.features.registers.engine;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.chancery.ledger.Sha256;

/**
 * Finds the entries of one register by their holder. It is kept only in memory, because a stored hash of an identity
 * number would stay in the ledger after an erasure.
 *
 * <p>It follows the register's change feed, so a transaction that writes entries may only call {@link #findInCommand}. Thread-safe.
 */
final class HolderIndex {

    private static final int BATCH_SIZE = 500;

    private final String register;
    private final List<String> fields;

    /** Also has entries that have since changed hands, so each match is read again. */
    private final Map<Long, Set<String>> keysByHolder = new HashMap<>();

    private String position = "";

    HolderIndex(String register, List<String> fields) {
        this.register = register;
        this.fields = fields;
    }

    /** Returns the entries that name this holder on the day, including closed ones, in the order of their keys. */
    Stream<EntryVersion> find(Connection connection, String identifier, LocalDate today) {
        EntryRepository entries = new EntryRepository(connection, register);
        return findKeys(connection, identifier, today).stream()
                .flatMap(key -> entries.find(key, today, Optional.empty()).stream())
                .filter(entry -> findHolders(entry).anyMatch(identifier::equalsIgnoreCase));
    }

    /** Like {@link #find}, but does not remember the changes that it reads, because they may be rolled back. */
    Stream<EntryVersion> findInCommand(Connection connection, String identifier, LocalDate today) {
        HolderIndex copy = new HolderIndex(register, fields);
        synchronized (this) {
            copy.position = position;
            copy.keysByHolder.put(
                    hash(identifier), new TreeSet<>(keysByHolder.getOrDefault(hash(identifier), Set.of())));
        }
        return copy.find(connection, identifier, today);
    }

    /** Returns nothing if the holder was erased. */
    static Optional<String> findHolder(EntryVersion entry, String field) {
        return entry.read(field).map(Object::toString);
    }

    private Stream<String> findHolders(EntryVersion entry) {
        return fields.stream().flatMap(field -> findHolder(entry, field).stream());
    }

    private synchronized Set<String> findKeys(Connection connection, String identifier, LocalDate today) {
        update(connection, today);
        return new TreeSet<>(keysByHolder.getOrDefault(hash(identifier), Set.of()));
    }

    synchronized void update(Connection connection, LocalDate today) {
        EntryRepository entries = new EntryRepository(connection, register);
        ChangeRepository.ChangedKeys changed;
        do {
            changed = new ChangeRepository(connection, register).findAfter(position, BATCH_SIZE);
            changed.keys().forEach(key -> add(entries, key, today));
            position = changed.position();
        } while (!changed.keys().isEmpty());
    }

    /** Adds today's holder, and those of the versions that begin later. */
    private void add(EntryRepository entries, String key, LocalDate today) {
        List<EntryVersion> versions = entries.history(key, Integer.MAX_VALUE, 1);
        while (!versions.isEmpty()) {
            EntryVersion version = versions.getFirst();
            findHolders(version)
                    .forEach(holder -> keysByHolder
                            .computeIfAbsent(hash(holder), _ -> new TreeSet<>())
                            .add(key));
            versions = version.validFrom().isAfter(today) ? entries.history(key, version.version(), 1) : List.of();
        }
    }

    private static long hash(String identifier) {
        return ByteBuffer.wrap(Sha256.of(identifier.toUpperCase(Locale.ROOT))).getLong();
    }
}

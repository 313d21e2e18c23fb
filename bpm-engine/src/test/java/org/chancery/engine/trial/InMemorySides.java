package org.chancery.engine.trial;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.ledger.Anchor;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.SideLedgers;
import org.chancery.ledger.SideLedgers.Standing;

/** In-memory side ledgers for an {@link InMemoryLedger}, each created on first access. */
public final class InMemorySides implements SideLedgers {

    private final Map<String, Ledger> ledgers = new ConcurrentHashMap<>();

    /** The anchors to report as due. */
    public volatile List<Anchor> due = List.of();

    @Override
    public SortedMap<String, Standing> all() {
        return new TreeMap<>();
    }

    @Override
    public Optional<Ledger> ledger(String name) {
        return Optional.of(ledgers.computeIfAbsent(name, first -> new InMemoryLedger()));
    }

    @Override
    public Map<String, Object> told(String name) {
        if (!name.matches(NAME)) {
            throw new IllegalArgumentException(name);
        }
        return Map.of("name", name, "voters", List.of("voter-1"));
    }

    @Override
    public Map<String, Object> toldOfShard(String name) {
        return told(name);
    }

    @Override
    public List<Anchor> due() {
        return due;
    }

    @Override
    public Optional<Receipt> receipt(String name, long index) {
        return Optional.empty();
    }
}

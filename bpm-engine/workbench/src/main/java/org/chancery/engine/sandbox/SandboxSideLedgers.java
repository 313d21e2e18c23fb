package org.chancery.engine.sandbox;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.SideLedgerAnchor;
import org.chancery.ledger.SideLedgerService;

/** In-memory side ledgers, which exist as soon as they are used and are never anchored. Not thread-safe. */
final class SandboxSideLedgers implements SideLedgerService {

    private final Map<String, Ledger> ledgers = new HashMap<>();

    void clear() {
        ledgers.clear();
    }

    @Override
    public SortedMap<String, Status> all() {
        return Collections.emptySortedMap();
    }

    @Override
    public Optional<Ledger> ledger(String name) {
        return Optional.of(ledgers.computeIfAbsent(name, first -> new SandboxLedger()));
    }

    @Override
    public Map<String, Object> addLedgerFields(String name) {
        return SideLedgerService.none().addLedgerFields(name);
    }

    @Override
    public Map<String, Object> addShardFields(String name) {
        return addLedgerFields(name);
    }

    @Override
    public List<SideLedgerAnchor> pendingAnchors() {
        return List.of();
    }

    @Override
    public Optional<Receipt> receipt(String name, long index) {
        return Optional.empty();
    }
}

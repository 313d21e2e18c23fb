package org.chancery.ledger;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Null object for a ledger that cannot have side ledgers. */
enum EmptySideLedgerService implements SideLedgerService {
    INSTANCE;

    @Override
    public SortedMap<String, Status> all() {
        return Collections.emptySortedMap();
    }

    @Override
    public Optional<Ledger> ledger(String name) {
        return Optional.empty();
    }

    @Override
    public Map<String, Object> addLedgerFields(String name) {
        throw new IllegalArgumentException("cannot add side ledger " + name + " to this ledger");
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
        throw new IllegalArgumentException("there is no ledger " + name);
    }
}

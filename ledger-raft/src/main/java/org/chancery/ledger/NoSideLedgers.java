package org.chancery.ledger;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Null object for a ledger that cannot have side ledgers. */
enum NoSideLedgers implements SideLedgers {
    INSTANCE;

    @Override
    public SortedMap<String, Standing> all() {
        return Collections.emptySortedMap();
    }

    @Override
    public Optional<Ledger> ledger(String name) {
        return Optional.empty();
    }

    @Override
    public Map<String, Object> told(String name) {
        throw new IllegalArgumentException("cannot add side ledger " + name + " to this ledger");
    }

    @Override
    public Map<String, Object> toldOfShard(String name) {
        return told(name);
    }

    @Override
    public List<Anchor> due() {
        return List.of();
    }

    @Override
    public Optional<Receipt> receipt(String name, long index) {
        throw new IllegalArgumentException("there is no ledger " + name);
    }
}

package org.chancery.ledger.proof;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Keeps the pages of a {@link SparseMerkleMap} in memory. */
public class InMemoryPageStore implements SparseMerkleMap.PageStore {

    private final Map<String, byte[]> pages = new HashMap<>();

    @Override
    public Optional<byte[]> get(String name) {
        return Optional.ofNullable(pages.get(name));
    }

    @Override
    public void put(String name, byte[] page) {
        pages.put(name, page);
    }
}

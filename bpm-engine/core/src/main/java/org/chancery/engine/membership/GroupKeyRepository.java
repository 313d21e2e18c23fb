package org.chancery.engine.membership;

import java.sql.Connection;
import java.time.Instant;
import java.util.Optional;
import org.chancery.engine.keyvalue.KeyValueRepository;

/** Stores when each renewal of the group key, or of a voter's key, was recorded. The first keys are not listed. */
public record GroupKeyRepository(Connection connection) {

    private static final String REGISTER = "group-key";

    /** @return {@code false}, without changes, if the key is already listed */
    public boolean add(String key, Instant at) {
        return new KeyValueRepository(connection).putIfAbsent(REGISTER, key, at.toString());
    }

    public Optional<Instant> findAddedAt(String key) {
        return new KeyValueRepository(connection).find(REGISTER, key).map(Instant::parse);
    }
}

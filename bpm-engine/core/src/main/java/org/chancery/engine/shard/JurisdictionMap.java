package org.chancery.engine.shard;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.keyvalue.KeyValueRepository;

/**
 * The jurisdictions of each additional shard, as stored in the main shard. They never overlap, so each code has one
 * owner.
 */
public record JurisdictionMap(SortedMap<String, List<String>> byShard) {

    private static final String REGISTER = "shard";
    private static final int MAX_PER_SHARD = 30;

    /** @param main a connection of the main shard */
    public static JurisdictionMap read(Connection main) {
        SortedMap<String, List<String>> all = new TreeMap<>();
        new KeyValueRepository(main)
                .findAll(REGISTER)
                .forEach((shard, codes) -> all.put(shard, List.of(codes.split(","))));
        return new JurisdictionMap(all);
    }

    /** Returns the shard that owns applications for this code. */
    public String owner(String code) {
        return findShard(code::startsWith).orElse(ShardRegistry.MAIN);
    }

    /** Returns whether a new shard could take this code. */
    public boolean isAssignable(String code) {
        return code.matches(ShardRegistry.JURISDICTION_PATTERN)
                && findOverlap(code).isEmpty();
    }

    private Optional<String> findOverlap(String code) {
        return findShard(other -> other.startsWith(code) || code.startsWith(other));
    }

    private Optional<String> findShard(Predicate<String> jurisdiction) {
        return byShard.keySet().stream()
                .filter(shard -> byShard.get(shard).stream().anyMatch(jurisdiction))
                .findFirst();
    }

    /** @throws InvalidInput if the codes are invalid or overlap those of another shard */
    void requireUnassigned(List<String> codes) {
        if (codes.isEmpty()
                || codes.size() > MAX_PER_SHARD
                || !codes.stream().allMatch(one -> one.matches(ShardRegistry.JURISDICTION_PATTERN))) {
            throw invalid("shards.jurisdictions", Map.of("max", MAX_PER_SHARD));
        }
        for (String code : codes) {
            findOverlap(code).ifPresent(shard -> {
                throw invalid("shards.overlap", Map.of("jurisdiction", code, "shard", shard));
            });
        }
    }

    private static InvalidInput invalid(String code, Map<String, Object> details) {
        return new InvalidInput("jurisdictions", code, details);
    }

    static void assign(Connection main, String shard, List<String> codes) {
        new KeyValueRepository(main).putIfAbsent(REGISTER, shard, String.join(",", codes));
    }
}

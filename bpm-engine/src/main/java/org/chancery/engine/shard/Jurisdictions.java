package org.chancery.engine.shard;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.Shards;
import org.chancery.engine.register.RegisterTables;

/**
 * The jurisdictions of each additional shard, as stored in the main shard. They never overlap, so each code has one
 * owner.
 */
public record Jurisdictions(SortedMap<String, List<String>> byShard) {

    private static final String REGISTER = "shard";
    private static final int MOST = 30;

    /** @param main a connection of the main shard */
    public static Jurisdictions read(Connection main) {
        SortedMap<String, List<String>> all = new TreeMap<>();
        new RegisterTables(main).all(REGISTER).forEach((shard, codes) -> all.put(shard, List.of(codes.split(","))));
        return new Jurisdictions(all);
    }

    /** Returns the shard that owns applications for this code. */
    public String owner(String code) {
        return having(code::startsWith).orElse(Shards.MAIN);
    }

    private Optional<String> having(Predicate<String> jurisdiction) {
        return byShard.keySet().stream()
                .filter(shard -> byShard.get(shard).stream().anyMatch(jurisdiction))
                .findFirst();
    }

    /** @throws InvalidInput if the codes are invalid or overlap those of another shard */
    void requireFree(List<String> codes) {
        if (codes.isEmpty()
                || codes.size() > MOST
                || !codes.stream().allMatch(one -> one.matches(Shards.JURISDICTION))) {
            throw invalid("shards.jurisdictions", Map.of("max", MOST));
        }
        for (String code : codes) {
            having(other -> other.startsWith(code) || code.startsWith(other)).ifPresent(shard -> {
                throw invalid("shards.overlap", Map.of("jurisdiction", code, "shard", shard));
            });
        }
    }

    private static InvalidInput invalid(String code, Map<String, Object> details) {
        return new InvalidInput(List.of(new InvalidInput.Problem("jurisdictions", code, details)));
    }

    static void enter(Connection main, String shard, List<String> codes) {
        new RegisterTables(main).enter(REGISTER, shard, String.join(",", codes));
    }
}

package org.chancery.engine.casefile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.engine.Edition;
import org.chancery.engine.EngineException;
import org.chancery.ledger.Ledger;

/**
 * Finds the leaf of a model's deployment by binary search. Records are in time order, apart from clock skew between
 * nodes.
 */
public final class DeploymentLeaves {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Upper bound for clock skew and slow transactions. */
    private static final Duration SLACK = Duration.ofMinutes(10);

    private final Ledger ledger;
    private final Map<Edition.Deployed, Long> known = new ConcurrentHashMap<>();

    public DeploymentLeaves(Ledger ledger) {
        this.ledger = ledger;
    }

    /** Finds the leaf by version rather than hash, because different versions can have the same diagram. */
    public OptionalLong of(Edition.Deployed version, Instant deployedAt) {
        Long kept = known.get(version);
        if (kept != null) {
            return OptionalLong.of(kept);
        }
        long size = ledger.head().size();
        for (long leaf = firstAfter(deployedAt.minus(SLACK), size); leaf < size; leaf++) {
            JsonNode record = record(leaf);
            if (time(record).isAfter(deployedAt.plus(SLACK))) {
                return OptionalLong.empty();
            }
            if (deploys(record, version)) {
                known.put(version, leaf);
                return OptionalLong.of(leaf);
            }
        }
        return OptionalLong.empty();
    }

    private long firstAfter(Instant time, long size) {
        long low = 0;
        long high = size;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (time(record(middle)).isBefore(time)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static boolean deploys(JsonNode record, Edition.Deployed version) {
        if (record.path("kind").asText().equals("deployment")) {
            for (JsonNode transition : record.path("transitions")) {
                if (transition.path("type").asText().equals("deployed")
                        && transition.path("process").asText().equals(version.service())
                        && transition.path("version").asInt() == version.version()) {
                    return true;
                }
            }
        }
        return false;
    }

    private JsonNode record(long leaf) {
        try {
            return JSON.readTree(ledger.leaf(leaf).publicPart());
        } catch (IOException e) {
            throw new EngineException.Failed("leaf " + leaf + " is not a record", e);
        }
    }

    private static Instant time(JsonNode record) {
        return Instant.parse(record.path("time").asText());
    }
}

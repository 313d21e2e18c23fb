package org.chancery.engine.persistence;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.ledger.Ledger;
import tools.jackson.databind.JsonNode;

/**
 * Finds the leaf of a model's deployment by binary search. Records are in time order, apart from clock skew between
 * nodes.
 */
public final class DeploymentLeafFinder {

    /** Upper bound for clock skew and slow transactions. */
    private static final Duration TOLERANCE = Duration.ofMinutes(10);

    private final Ledger ledger;
    private final Map<ModelRevisionRef.DeployedVersion, Long> cache = new ConcurrentHashMap<>();

    public DeploymentLeafFinder(Ledger ledger) {
        this.ledger = ledger;
    }

    /** Finds the leaf by version rather than hash, because different versions can have the same diagram. */
    public OptionalLong find(ModelRevisionRef.DeployedVersion version, Instant deployedAt) {
        Long cached = cache.get(version);
        if (cached != null) {
            return OptionalLong.of(cached);
        }
        long size = ledger.head().size();
        for (long leaf = firstAfter(deployedAt.minus(TOLERANCE), size); leaf < size; leaf++) {
            JsonNode record = readRecord(leaf);
            if (time(record).isAfter(deployedAt.plus(TOLERANCE))) {
                return OptionalLong.empty();
            }
            if (isDeploymentOf(record, version)) {
                cache.put(version, leaf);
                return OptionalLong.of(leaf);
            }
        }
        return OptionalLong.empty();
    }

    /** Returns a leaf before which all records are older than this time. */
    public long findEarliestFrom(Instant time) {
        return firstAfter(time.minus(TOLERANCE), ledger.head().size());
    }

    private long firstAfter(Instant time, long size) {
        long low = 0;
        long high = size;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (time(readRecord(middle)).isBefore(time)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static boolean isDeploymentOf(JsonNode record, ModelRevisionRef.DeployedVersion version) {
        if (record.path("kind").asString("").equals("deployment")) {
            for (JsonNode transition : record.path("transitions")) {
                if (transition.path("type").asString("").equals("deployed")
                        && transition.path("process").asString("").equals(version.service())
                        && transition.path("version").asInt(0) == version.version()) {
                    return true;
                }
            }
        }
        return false;
    }

    private JsonNode readRecord(long leaf) {
        return JsonCodec.parseRecord(ledger.leaf(leaf));
    }

    private static Instant time(JsonNode record) {
        return Instant.parse(record.path("time").asString(""));
    }
}

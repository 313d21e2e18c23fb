package org.chancery.engine.shard;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.chancery.engine.EngineException;
import org.chancery.engine.gate.BusinessTransition;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.gate.RecordDigests;
import org.chancery.engine.model.DefaultModelService;
import org.chancery.engine.persistence.TransactionRunner;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;

/**
 * This node's replica of a shard, readable by other shards. It shows only quorum-committed state, but may lag.
 *
 * @param privatePartReader decrypts a leaf's private part
 * @param appliedWatermark the index below which the database has applied every leaf
 * @param coordinator forwards its commands to the shard's leader; used only for the main shard
 */
public record ShardReplica(
        String name,
        TransactionRunner transactions,
        DefaultModelService models,
        Ledger ledger,
        Function<Leaf, Optional<PrivatePart>> privatePartReader,
        LongSupplier appliedWatermark,
        ShardCoordinator coordinator) {

    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.USE_LONG_FOR_INTS);

    /** Queries the replica. May be called inside another shard's transaction. */
    public <T> T read(Function<Connection, T> query) {
        return transactions.run(query);
    }

    /**
     * Adds a reference to a leaf of this ledger, by index and leaf hash (RFC 9162 §2.1.1), to another ledger's
     * transition.
     */
    public BusinessTransition cite(Leaf leaf, BusinessTransition transition) {
        byte[] prefixed = new byte[1 + leaf.publicPart().length];
        System.arraycopy(leaf.publicPart(), 0, prefixed, 1, leaf.publicPart().length);
        return transition.with("shard", name).with("entry", leaf.index()).with("hash", RecordDigests.hash(prefixed));
    }

    /** Returns the transitions of a leaf, from the private part if they did not fit in the public part. */
    public List<JsonNode> transitions(Leaf leaf) {
        JsonNode record = parseJson(leaf.publicPart());
        JsonNode all = record.has("transitionsHash")
                ? parseJson(privatePartReader.apply(leaf).orElseThrow().details())
                : record.path("transitions");
        return all.valueStream().toList();
    }

    /** Returns the private values of the transition at this position, by path. */
    public Map<String, Object> withheld(Leaf leaf, int position) {
        return JSON.convertValue(
                parseJson(privatePartReader.apply(leaf).orElseThrow().withheld())
                        .path(Integer.toString(position)),
                new TypeReference<>() {});
    }

    static JsonNode parseJson(byte[] text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new EngineException.Failed("a leaf is not a record", e);
        }
    }
}

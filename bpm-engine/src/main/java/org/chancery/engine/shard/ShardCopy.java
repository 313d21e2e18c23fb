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
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Digests;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.model.DeployedModels;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;

/**
 * This node's replica of a shard, readable by other shards. It shows only quorum-committed state, but may lag.
 *
 * @param opening decrypts a leaf's private part
 * @param held the index below which the database has applied every leaf
 * @param registry forwards its commands to the shard's leader; used only for the main shard
 */
public record ShardCopy(
        String name,
        Transactions transactions,
        DeployedModels models,
        Ledger ledger,
        Function<Leaf, Optional<PrivatePart>> opening,
        LongSupplier held,
        Registry registry) {

    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.USE_LONG_FOR_INTS);

    /** Queries the replica. May be called inside another shard's transaction. */
    public <T> T read(Function<Connection, T> question) {
        return transactions.run(question);
    }

    /**
     * Adds a reference to a leaf of this ledger, by index and leaf hash (RFC 9162 §2.1.1), to another ledger's
     * transition.
     */
    public Transition cite(Leaf leaf, Transition transition) {
        byte[] prefixed = new byte[1 + leaf.publicPart().length];
        System.arraycopy(leaf.publicPart(), 0, prefixed, 1, leaf.publicPart().length);
        return transition.with("shard", name).with("entry", leaf.index()).with("hash", Digests.hash(prefixed));
    }

    /** Returns the transitions of a leaf, from the private part if they did not fit in the public part. */
    public List<JsonNode> transitions(Leaf leaf) {
        JsonNode record = json(leaf.publicPart());
        JsonNode all = record.has("transitionsHash")
                ? json(opening.apply(leaf).orElseThrow().details())
                : record.path("transitions");
        return all.valueStream().toList();
    }

    /** Returns the private values of the transition at this position, by path. */
    public Map<String, Object> withheld(Leaf leaf, int place) {
        return JSON.convertValue(
                json(opening.apply(leaf).orElseThrow().withheld()).path(Integer.toString(place)),
                new TypeReference<>() {});
    }

    static JsonNode json(byte[] text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new EngineException.Failed("a leaf is not a record", e);
        }
    }
}

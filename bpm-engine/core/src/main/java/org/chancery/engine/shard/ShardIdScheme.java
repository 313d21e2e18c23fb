package org.chancery.engine.shard;

import com.fasterxml.uuid.EthernetAddress;
import com.fasterxml.uuid.Generators;
import com.fasterxml.uuid.NoArgGenerator;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.ledger.Sha256;
import org.operaton.bpm.engine.impl.cfg.IdGenerator;

/**
 * Encodes the shard in case numbers and engine ids, which makes them unique across shards and routable without a
 * lookup.
 */
public final class ShardIdScheme {

    /** Service, date, generated part and shard. */
    private static final int PARTS = 4;

    private static final int NODE_BYTES = 6;

    private ShardIdScheme() {}

    /** Returns the suffix of a shard's case numbers; empty for the main shard. */
    public static String caseNumberSuffix(String shard) {
        return shard.equals(ShardRegistry.MAIN) ? "" : "-" + shard.toUpperCase(Locale.ROOT);
    }

    /** Returns the shard name in a case number. The shard may not exist. */
    public static String shardOfCase(String number) {
        String[] parts = number.toLowerCase(Locale.ROOT).split("-");
        return parts.length == PARTS && parts[PARTS - 1].matches(ShardRegistry.NAME_PATTERN)
                ? parts[PARTS - 1]
                : ShardRegistry.MAIN;
    }

    /**
     * Generates time-based UUIDs whose node field (RFC 9562 §5.1) identifies the shard. They compress like the main
     * shard's.
     */
    static IdGenerator idGenerator(String shard) {
        NoArgGenerator generator = Generators.timeBasedGenerator(new EthernetAddress(nodeField(shard)));
        return () -> generator.generate().toString();
    }

    /** Returns whether this additional shard generated the task or definition id. */
    public static boolean isGeneratedBy(String shard, String id) {
        return id.endsWith("-" + HexFormat.of().formatHex(nodeField(shard)));
    }

    private static byte[] nodeField(String shard) {
        byte[] node = Arrays.copyOf(Sha256.of(shard), NODE_BYTES);
        node[0] |= 1; // the multicast bit, which no network card has (§6.10)
        return node;
    }
}

package org.chancery.engine.shard;

import com.fasterxml.uuid.EthernetAddress;
import com.fasterxml.uuid.Generators;
import com.fasterxml.uuid.NoArgGenerator;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import org.chancery.engine.Shards;
import org.chancery.engine.hash.Sha256;
import org.operaton.bpm.engine.impl.cfg.IdGenerator;

/** Case numbers and the engine's ids say which shard drew them: nobody has to ask around, and no two shards draw the same. */
public final class ShardMarks {

    /** Service, day, what was drawn, and the shard. */
    private static final int PARTS = 4;

    private static final int NODE_BYTES = 6;

    private ShardMarks() {}

    /** What the numbers of a shard's cases end with; nothing for the main one. */
    public static String suffix(String shard) {
        return shard.equals(Shards.MAIN) ? "" : "-" + shard.toUpperCase(Locale.ROOT);
    }

    /** The shard that a case's number names; there may be none of that name. */
    public static String ofCase(String number) {
        String[] parts = number.toLowerCase(Locale.ROOT).split("-");
        return parts.length == PARTS && parts[PARTS - 1].matches(Shards.NAME) ? parts[PARTS - 1] : Shards.MAIN;
    }

    /** Time-based UUIDs whose node field (RFC 9562 §5.1) stands for the shard; they pack as well as the main one's. */
    static IdGenerator ids(String shard) {
        NoArgGenerator generator = Generators.timeBasedGenerator(new EthernetAddress(node(shard)));
        return () -> generator.generate().toString();
    }

    /** Whether a further shard drew this id of a task or a definition. */
    public static boolean drew(String shard, String id) {
        return id.endsWith("-" + HexFormat.of().formatHex(node(shard)));
    }

    private static byte[] node(String shard) {
        byte[] node = Arrays.copyOf(Sha256.of(shard), NODE_BYTES);
        node[0] |= 1; // the multicast bit, which no network card has (§6.10)
        return node;
    }
}

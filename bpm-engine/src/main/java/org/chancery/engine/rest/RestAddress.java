package org.chancery.engine.rest;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.engine.Shards;

/**
 * A path below {@code /engine-rest}. As with Operaton's named engines, the prefix {@code engine/NAME/} selects a shard;
 * the default is the main shard.
 *
 * @param path the path within the shard, without a leading slash
 */
public record RestAddress(String shard, String path) {

    private static final Pattern NAMED = Pattern.compile("engine/(" + Shards.NAME + ")/(.+)");

    /** @param below the decoded path, with or without a leading slash */
    public static RestAddress of(String below) {
        String path = below.startsWith("/") ? below.substring(1) : below;
        Matcher named = NAMED.matcher(path);
        return named.matches() ? new RestAddress(named.group(1), named.group(2)) : new RestAddress(Shards.MAIN, path);
    }
}

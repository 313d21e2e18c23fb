package org.chancery.engine.rest;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.engine.api.node.ShardRegistry;

/**
 * A path below {@code /engine-rest}. As with Operaton's named engines, the prefix {@code engine/NAME/} selects a shard;
 * the default is the main shard.
 *
 * @param path the path within the shard, without a leading slash
 */
public record RestPath(String shard, String path) {

    private static final Pattern NAMED = Pattern.compile("engine/(" + ShardRegistry.NAME_PATTERN + ")/(.+)");

    /** @param relativePath the decoded path, with or without a leading slash */
    public static RestPath parse(String relativePath) {
        String path = relativePath.startsWith("/") ? relativePath.substring(1) : relativePath;
        Matcher named = NAMED.matcher(path);
        return named.matches() ? new RestPath(named.group(1), named.group(2)) : new RestPath(ShardRegistry.MAIN, path);
    }
}

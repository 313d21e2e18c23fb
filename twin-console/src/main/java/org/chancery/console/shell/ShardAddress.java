package org.chancery.console.shell;

import com.vaadin.flow.router.Location;
import com.vaadin.flow.router.QueryParameters;
import java.util.Map;
import org.chancery.engine.Shards;

/** Reads and builds URLs that select a shard with {@code ?shard=NAME}. The default is the main shard. */
public record ShardAddress(String shard) {

    private static final String PARAMETER = "shard";

    public static ShardAddress in(Location location) {
        return new ShardAddress(
                location.getQueryParameters().getSingleParameter(PARAMETER).orElse(Shards.MAIN));
    }

    public boolean isMain() {
        return shard.equals(Shards.MAIN);
    }

    /** @param path a path without a query string */
    public String of(String path) {
        return isMain() ? path : path + "?" + query(Map.of()).getQueryString();
    }

    /** Returns these parameters plus the shard parameter. */
    public QueryParameters query(Map<String, String> others) {
        QueryParameters query = QueryParameters.simple(others);
        return isMain() ? query : query.merging(PARAMETER, shard);
    }

    /** Returns the URL of a file in the shard's public log, such as {@code checkpoint}. */
    public String logFile(String name) {
        return isMain() ? name : "ledgers/" + shard + "/" + name;
    }
}

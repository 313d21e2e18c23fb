package org.chancery.console.shell;

import com.vaadin.flow.router.Location;
import com.vaadin.flow.router.QueryParameters;
import java.util.Map;
import org.chancery.engine.api.node.ShardRegistry;

/** Reads and builds URLs that select a shard with {@code ?shard=NAME}. The default is the main shard. */
public record ShardUrls(String shard) {

    private static final String PARAMETER = "shard";

    public static ShardUrls from(Location location) {
        return new ShardUrls(
                location.getQueryParameters().getSingleParameter(PARAMETER).orElse(ShardRegistry.MAIN));
    }

    public boolean isMain() {
        return shard.equals(ShardRegistry.MAIN);
    }

    /** @param path a path without a query string */
    public String url(String path) {
        return isMain() ? path : path + "?" + queryParameters(Map.of()).getQueryString();
    }

    /** Returns these parameters plus the shard parameter. */
    public QueryParameters queryParameters(Map<String, String> others) {
        QueryParameters query = QueryParameters.simple(others);
        return isMain() ? query : query.merging(PARAMETER, shard);
    }

    /** Returns the URL of a file in the shard's public log, such as {@code checkpoint}. */
    public String logFileUrl(String name) {
        return isMain() ? name : "ledgers/" + shard + "/" + name;
    }
}

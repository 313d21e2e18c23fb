package org.chancery.http;

import java.util.Set;
import java.util.stream.IntStream;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * HTTP limit settings, under {@code chancery.http.*}. Each node counts separately. See [HTTP limits](http-limits.md).
 *
 * @param client limits per IPv4 address or IPv6 /64
 * @param account limits per account
 * @param exemptAddresses client addresses without rate and concurrency limits; loopback in the demo
 * @param pagesPerSession open pages per browser session; a further one closes the least recently used
 * @param memory the size from which the budgets for sessions, request bodies and connections are derived; 0 means the
 *     maximum heap
 */
@ConfigurationProperties("chancery.http")
public record HttpLimitProperties(
        @DefaultValue Client client,
        @DefaultValue Account account,
        @DefaultValue Set<String> exemptAddresses,
        @DefaultValue("20") int pagesPerSession,
        @DefaultValue("0") DataSize memory) {

    public HttpLimitProperties {
        if (IntStream.of(
                        client.burst,
                        client.perMinute,
                        client.concurrent,
                        account.burst,
                        account.perMinute,
                        account.concurrent,
                        pagesPerSession)
                .anyMatch(limit -> limit < 1)) {
            throw new IllegalArgumentException("the limits under chancery.http must be 1 or more");
        }
        memory = memory.toBytes() > 0
                ? memory
                : DataSize.ofBytes(Runtime.getRuntime().maxMemory());
    }

    /**
     * Limits per client network.
     *
     * @param burst requests allowed in a burst, per IPv4 address or IPv6 /64; a first page load makes about 50
     * @param perMinute refill rate in requests per minute; raise it if many users share an address
     * @param concurrent requests in progress per address
     */
    public record Client(
            @DefaultValue("1000") int burst,
            @DefaultValue("3000") int perMinute,
            @DefaultValue("64") int concurrent) {}

    /**
     * Limits per account.
     *
     * @param burst requests allowed in a burst, per account
     * @param perMinute refill rate in requests per minute; raise it for busy workers
     * @param concurrent requests in progress per account
     */
    public record Account(
            @DefaultValue("600") int burst,
            @DefaultValue("1200") int perMinute,
            @DefaultValue("32") int concurrent) {}
}

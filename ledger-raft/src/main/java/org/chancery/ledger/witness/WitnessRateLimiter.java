package org.chancery.ledger.witness;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** A token bucket rate limiter per client network. Clients behind a proxy share a bucket. Thread-safe. */
final class WitnessRateLimiter {

    /** The least recently used network is evicted, which at worst refills its bucket. */
    private static final int MAX_NETWORKS = 1_000;

    private static final int NETWORK_BYTES = 8;

    private static final double NANOS_PER_SECOND = 1e9;

    private final double burst;
    private final double perSecond;
    private final LongSupplier nanos;
    private final Map<String, Bucket> networks = new LinkedHashMap<>(MAX_NETWORKS, 0.75f, true) {

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Bucket> eldest) {
            return size() > MAX_NETWORKS;
        }
    };

    private record Bucket(double tokens, long updatedAt) {}

    /** @param nanos a monotonic clock such as {@link System#nanoTime} */
    WitnessRateLimiter(int burst, int perSecond, LongSupplier nanos) {
        this.burst = burst;
        this.perSecond = perSecond;
        this.nanos = nanos;
    }

    /** Returns an IPv4 address, or the /64 prefix of an IPv6 address, since one subscriber has a whole /64. */
    static String network(InetAddress address) {
        return address instanceof Inet6Address
                ? HexFormat.of().formatHex(address.getAddress(), 0, NETWORK_BYTES) + "::/64"
                : address.getHostAddress();
    }

    /** @return whether this network may make a request now */
    synchronized boolean tryAcquire(String network) {
        long now = nanos.getAsLong();
        Bucket bucket = networks.getOrDefault(network, new Bucket(burst, now));
        double available = Math.min(burst, bucket.tokens + (now - bucket.updatedAt) / NANOS_PER_SECOND * perSecond);
        boolean allowed = available >= 1;
        networks.put(network, new Bucket(allowed ? available - 1 : available, now));
        return allowed;
    }
}

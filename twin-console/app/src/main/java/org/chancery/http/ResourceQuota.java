package org.chancery.http;

import java.util.HashMap;
import java.util.Map;

/** Counts the units of a resource that are in use, with a limit per owner and in total. Thread-safe. */
final class ResourceQuota {

    private final long perOwner;
    private final Map<String, Long> used = new HashMap<>();
    private long free;

    ResourceQuota(long total, long perOwner) {
        this.free = total;
        this.perOwner = perOwner;
    }

    synchronized boolean tryAcquire(String owner, long units) {
        if (units > free || used.getOrDefault(owner, 0L) + units > perOwner) {
            return false;
        }
        free -= units;
        used.merge(owner, units, Long::sum);
        return true;
    }

    synchronized void release(String owner, long units) {
        free += units;
        used.computeIfPresent(owner, (key, held) -> held == units ? null : held - units);
    }
}

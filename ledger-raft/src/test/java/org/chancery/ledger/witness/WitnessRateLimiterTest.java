package org.chancery.ledger.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the burst size and the per-second refill rate, which apply per address. */
class WitnessRateLimiterTest {

    private long nanos;
    private final WitnessRateLimiter limiter = new WitnessRateLimiter(3, 2, () -> nanos);

    private int drainPermits(String address) {
        int taken = 0;
        while (limiter.tryAcquire(address)) {
            taken++;
        }
        return taken;
    }

    @Test
    void eachAddressHasItsOwnRefillingQuota() {
        assertThat(drainPermits("a")).isEqualTo(3);
        assertThat(drainPermits("b")).isEqualTo(3);
        nanos += TimeUnit.MILLISECONDS.toNanos(499);
        assertThat(drainPermits("a")).isZero();
        nanos += TimeUnit.MILLISECONDS.toNanos(1);
        assertThat(drainPermits("a")).isEqualTo(1);
        nanos += TimeUnit.HOURS.toNanos(1);
        assertThat(drainPermits("a")).as("never more than at first").isEqualTo(3);
    }

    @Test
    void addressesOfOneNetworkShareAQuota() throws Exception {
        InetAddress one = InetAddress.getByName("2001:db8::1");
        assertThat(WitnessRateLimiter.network(InetAddress.getByName("2001:db8::ffff:2")))
                .isEqualTo(WitnessRateLimiter.network(one));
        assertThat(WitnessRateLimiter.network(InetAddress.getByName("2001:db8:0:1::1")))
                .isNotEqualTo(WitnessRateLimiter.network(one));
        assertThat(WitnessRateLimiter.network(InetAddress.getByName("192.0.2.7")))
                .isEqualTo("192.0.2.7");
    }

    @Test
    void manyAddressesTakeNoMoreMemory() {
        assertThat(drainPermits("a")).isEqualTo(3);
        for (int i = 0; i < 1_000; i++) {
            limiter.tryAcquire("other " + i);
        }
        assertThat(drainPermits("a")).as("forgotten").isEqualTo(3);
    }
}

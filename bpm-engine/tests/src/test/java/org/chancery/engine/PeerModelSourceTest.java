package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.chancery.engine.cluster.PeerModelSource;
import org.junit.jupiter.api.Test;

class PeerModelSourceTest {

    private static final byte[] MODEL = {'a', 'b', 'c'};
    private static final String HASH = "ungWv48Bz-pBQUDeXa4iI7ADYaOWF3qctBD_YfIAFa0";

    private final Map<String, UnaryOperator<byte[]>> handlers = new ConcurrentHashMap<>();
    private final AtomicInteger requests = new AtomicInteger();

    /** The requester's ledger has two leaves. The peer's state advances by one leaf with each request. */
    private Optional<byte[]> fetch(IntFunction<Optional<byte[]>> byRequest, BooleanSupplier stopped) {
        FakeClusterMembership other = new FakeClusterMembership("voter-1", handlers);
        FakeClusterMembership self = new FakeClusterMembership("voter-2", handlers);
        PeerModelSource.serve(other, hash -> byRequest.apply(requests.get()), requests::incrementAndGet);
        return new PeerModelSource(self, () -> 2, stopped).findByHash(HASH);
    }

    @Test
    void laggingMemberIsRetriedUntilItsAnswerIsFinal() {
        assertThat(fetch(request -> Optional.empty(), () -> requests.get() > 2)).isEmpty();
        assertThat(requests).hasValue(2);
    }

    @Test
    void fileWithTheWrongHashIsRejected() {
        assertThat(fetch(
                        request -> Optional.of(request == 1 ? new byte[] {'x', 'y'} : MODEL), () -> requests.get() > 2))
                .hasValueSatisfying(file -> assertThat(file).isEqualTo(MODEL));
    }
}

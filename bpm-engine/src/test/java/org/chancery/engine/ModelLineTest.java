package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.chancery.engine.cluster.ModelLine;
import org.junit.jupiter.api.Test;

class ModelLineTest {

    private static final byte[] MODEL = {'a', 'b', 'c'};
    private static final String HASH = "ungWv48Bz-pBQUDeXa4iI7ADYaOWF3qctBD_YfIAFa0";

    private final Map<String, UnaryOperator<byte[]>> answerers = new ConcurrentHashMap<>();
    private final AtomicInteger asked = new AtomicInteger();

    /** The requester's ledger has two leaves. The peer's state advances by one leaf with each request. */
    private Optional<byte[]> fetch(IntFunction<Optional<byte[]>> byQuestion, BooleanSupplier stopped) {
        TrialRoster other = new TrialRoster("voter-1", answerers);
        TrialRoster self = new TrialRoster("voter-2", answerers);
        ModelLine.answer(other, hash -> byQuestion.apply(asked.get()), asked::incrementAndGet);
        return new ModelLine(self, () -> 2, stopped).byHash(HASH);
    }

    @Test
    void aMemberThatIsBehindIsAskedUntilItKnowsThatThereIsNone() {
        assertThat(fetch(question -> Optional.empty(), () -> asked.get() > 2)).isEmpty();
        assertThat(asked).hasValue(2);
    }

    @Test
    void aFileOfAnotherHashIsNotTaken() {
        assertThat(fetch(question -> Optional.of(question == 1 ? new byte[] {'x', 'y'} : MODEL), () -> asked.get() > 2))
                .hasValueSatisfying(file -> assertThat(file).isEqualTo(MODEL));
    }
}

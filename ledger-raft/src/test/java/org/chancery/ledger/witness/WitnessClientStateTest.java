package org.chancery.ledger.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.ledger.Hash;
import org.chancery.ledger.WitnessStatus;
import org.chancery.ledger.verify.WitnessKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the status that a log reports for a witness that does not cosign. */
class WitnessClientStateTest {

    private static final WitnessKey KEY = new WitnessKey("w.example", new byte[32]);

    @TempDir
    private Path temp;

    private record FakeClient(Function<AddCheckpointRequest, AddCheckpointResponse> responses)
            implements WitnessClient {

        @Override
        public WitnessKey key() {
            return KEY;
        }

        @Override
        public AddCheckpointResponse addCheckpoint(AddCheckpointRequest request) {
            return responses.apply(request);
        }

        @Override
        public Optional<Witness> local() {
            return Optional.empty();
        }
    }

    private static Optional<String> errorOf(WitnessClientState state) {
        return state.status(ForkableLogFixture.ORIGIN, Optional.empty()).failure();
    }

    @Test
    void requestFailureIsReportedInTheStatus() {
        ForkableLogFixture log = ForkableLogFixture.create(temp, 9);
        WitnessClientState state = new WitnessClientState(new FakeClient(request -> {
            throw new IllegalArgumentException("URI with undefined scheme");
        }));
        assertThat(state.cosign(log.checkpoint(9), log.head(9), view(log))).isEmpty();
        assertThat(errorOf(state).orElseThrow()).contains("request failed", "undefined scheme");
    }

    @Test
    void lostEntriesAreReportedOnlyIfTheWitnessIsAhead() {
        ForkableLogFixture log = ForkableLogFixture.create(temp, 9);
        WitnessClientState ahead =
                new WitnessClientState(new FakeClient(request -> new AddCheckpointResponse.Conflict(7)));
        assertThat(ahead.cosign(log.checkpoint(5), log.head(5), view(log))).isEmpty();
        assertThat(errorOf(ahead)).as("the checkpoint is only an older one").isEmpty();
        WitnessClientState beyond =
                new WitnessClientState(new FakeClient(request -> new AddCheckpointResponse.Conflict(10)));
        assertThat(beyond.cosign(log.checkpoint(5), log.head(5), view(log))).isEmpty();
        assertThat(errorOf(beyond).orElseThrow()).contains("10 entries", "the 9 that this log has", "lost");
    }

    /** The witness reports a conflict with its size, and again when the request starts from that size. */
    @Test
    void witnessWithAConflictingRootIsNotRetriedEndlessly() {
        ForkableLogFixture log = ForkableLogFixture.create(temp, 9);
        List<Long> requestedSizes = new ArrayList<>();
        WitnessClientState split = new WitnessClientState(new FakeClient(request -> {
            requestedSizes.add(request.oldSize());
            return new AddCheckpointResponse.Conflict(9);
        }));
        assertThat(split.cosign(log.checkpoint(9), log.head(9), view(log))).isEmpty();
        assertThat(errorOf(split).orElseThrow()).contains("another root for 9 entries", "two histories");
        assertThat(requestedSizes).containsExactly(0L, 9L);
    }

    @Test
    void invalidUrlIsReportedWithItsLine() throws Exception {
        ForkableLogFixture log = ForkableLogFixture.create(temp, 1);
        Files.writeString(
                temp.resolve("witnesses.policy"),
                "log " + log.verifierKey().text() + "\nwitness w " + KEY.text() + " w.example\nquorum w\n",
                StandardCharsets.UTF_8);
        try (CosignatureCollector collector = LocalWitnessSetup.start(temp, 0, log.verifierKey(), Clock.systemUTC())
                .main()) {
            assertThat(collector.status()).hasSize(1);
            WitnessStatus status = collector.status().getFirst();
            assertThat(status.name()).isEqualTo("witnesses.policy");
            assertThat(status.failure().orElseThrow()).contains("line 2", "https://");
        }
    }

    private static LogView view(ForkableLogFixture log) {
        return new LogView() {
            @Override
            public long size() {
                return log.size();
            }

            @Override
            public List<Hash> consistencyProof(long from, long to) {
                return log.proof((int) from, (int) to);
            }

            @Override
            public List<byte[]> entries(long from, long to) {
                throw new UnsupportedOperationException("nobody judges here");
            }
        };
    }
}

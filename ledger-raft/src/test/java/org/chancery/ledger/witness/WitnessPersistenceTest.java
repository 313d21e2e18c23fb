package org.chancery.ledger.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.verify.WitnessKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a witness's stored state across restarts, file corruption and concurrent requests. */
class WitnessPersistenceTest {

    @TempDir
    private Path temp;

    private ForkableLogFixture log;
    private Witness witness;

    @BeforeEach
    void openWitness() {
        log = ForkableLogFixture.create(temp, 40);
        witness = open();
    }

    @AfterEach
    void close() {
        witness.close();
    }

    private Witness open() {
        return Witness.open(
                temp.resolve("witness"), "court.example/witness", List.of(log.verifierKey()), Clock.systemUTC());
    }

    @Test
    void signedStateSurvivesARestart() {
        witness.addCheckpoint(log.request(0, 7));
        WitnessKey key = witness.key();
        witness.addCheckpoint(
                ForkableLogFixture.request(7, List.of(), log.fork().checkpoint(7)));
        witness.close();
        witness = open();
        assertThat(witness.key()).isEqualTo(key);
        assertThat(witness.addCheckpoint(log.request(0, 9))).isEqualTo(new AddCheckpointResponse.Conflict(7));
        assertThat(witness.logs().iterator().next().splitViews()).hasSize(1);
        assertThat(witness.addCheckpoint(log.request(7, 9))).isInstanceOf(AddCheckpointResponse.Cosigned.class);
    }

    @Test
    void doesNotStartWithUnreadableState() throws IOException {
        witness.addCheckpoint(log.request(0, 7));
        witness.close();
        Path file = temp.resolve("witness/logs")
                .resolve(Witness.originHash(ForkableLogFixture.ORIGIN))
                .resolve("checkpoint");
        String stored = Files.readString(file);
        for (String corrupted : List.of(
                "",
                stored.substring(0, stored.length() - 20),
                log.checkpoint(3).render(),
                stored.replace("\n7\n", "\n5\n"))) {
            Files.writeString(file, corrupted);
            assertThatThrownBy(this::open)
                    .isInstanceOf(LedgerException.DamagedStore.class)
                    .hasMessageContaining("create a new witness");
        }
        Files.writeString(file, stored);
        witness = open();
    }

    @Test
    void newKeyCannotUseOldState() throws IOException {
        witness.addCheckpoint(log.request(0, 7));
        witness.close();
        Files.delete(temp.resolve("witness/keys/witness.p12"));
        assertThatThrownBy(this::open).isInstanceOf(LedgerException.DamagedStore.class);
        Files.delete(temp.resolve("witness/logs")
                .resolve(Witness.originHash(ForkableLogFixture.ORIGIN))
                .resolve("checkpoint"));
        witness = open();
    }

    @Test
    void twoWitnessesCannotShareADirectory() {
        assertThatThrownBy(this::open).isInstanceOf(LedgerException.Unavailable.class);
    }

    /** The race described in the specification: concurrent requests must never reduce the cosigned size. */
    @Test
    void concurrentRequestsNeverRollBackTheState() throws Exception {
        int clients = 8;
        try (var executor = Executors.newFixedThreadPool(clients)) {
            List<Callable<Set<Long>>> work = Collections.nCopies(clients, () -> {
                Set<Long> cosigned = new HashSet<>();
                int from = 0;
                while (from < 40) {
                    AddCheckpointResponse response = witness.addCheckpoint(log.request(from, from + 1));
                    if (response instanceof AddCheckpointResponse.Conflict(long size)) {
                        assertThat(size).isGreaterThanOrEqualTo(from);
                        from = (int) size;
                    } else {
                        assertThat(response).isInstanceOf(AddCheckpointResponse.Cosigned.class);
                        from++;
                        cosigned.add((long) from);
                    }
                }
                return cosigned;
            });
            List<Long> all = new ArrayList<>();
            for (Future<Set<Long>> one : executor.invokeAll(work)) {
                all.addAll(one.get());
            }
            assertThat(all).doesNotHaveDuplicates().hasSize(40);
        }
    }
}

package org.chancery.ledger.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.FaultyDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Crashes a witness before and after each step of persisting a checkpoint, with and without power loss. An acknowledged
 * checkpoint must survive. An unacknowledged one must be either complete or absent.
 */
class WitnessCrashTest {

    private static final int[] SIZES = {3, 4, 9};
    private static final long SEED = 20261123;

    @TempDir
    private Path temp;

    @Test
    void returnedCosignatureSurvivesACrash() throws IOException {
        ForkableLogFixture log = ForkableLogFixture.create(temp, 20);
        Random random = new Random(SEED);
        List<FaultyDisk.Fault> faults =
                List.of(new FaultyDisk.Fault.NotDone(), new FaultyDisk.Fault.Done(), new FaultyDisk.Fault.Torn(40));
        List<String> steps = new ArrayList<>();
        int crashes = 0;
        for (int crashAt = 1; ; crashAt++) {
            boolean crashed = false;
            for (FaultyDisk.Fault fault : faults) {
                for (boolean powerLost : new boolean[] {false, true}) {
                    FaultyDisk disk = new FaultyDisk(crashAt, fault);
                    Path directory =
                            temp.resolve(crashAt + "-" + fault.getClass().getSimpleName() + "-" + powerLost);
                    int acknowledged = runUntilCrash(log, directory, disk);
                    if (acknowledged == SIZES.length) {
                        continue;
                    }
                    crashed = true;
                    crashes++;
                    steps.add(disk.lastStep());
                    if (powerLost) {
                        disk.losePower(random);
                    }
                    assertRecovers(log, directory, acknowledged);
                }
            }
            if (!crashed) {
                break;
            }
        }
        System.out.println("WitnessCrashTest, seed " + SEED + ": " + crashes + " deaths, at "
                + steps.stream()
                        .filter(step -> step.contains("checkpoint"))
                        .distinct()
                        .toList());
        assertThat(steps).contains("rename to checkpoint", "sync checkpoint.tmp");
    }

    @Test
    void checkpointThatCannotBeStoredIsNotSignedAndCanBeRetried() throws IOException {
        ForkableLogFixture log = ForkableLogFixture.create(temp, 20);
        Path directory = temp.resolve("full");
        try (Witness witness = open(log, directory, new FaultyDisk(1, new FaultyDisk.Fault.NotDone()))) {
            assertThatThrownBy(() -> witness.addCheckpoint(log.request(0, 3)))
                    .isInstanceOf(LedgerException.Unavailable.class)
                    .hasMessageContaining("did not sign");
            assertThat(witness.latestCheckpoint(ForkableLogFixture.ORIGIN)).isEmpty();
        }
        try (Witness witness = open(log, directory, FaultyDisk.healthy())) {
            assertThat(witness.addCheckpoint(log.request(0, 3))).isInstanceOf(AddCheckpointResponse.Cosigned.class);
        }
    }

    /** @return how many of {@link #SIZES} were cosigned and acknowledged */
    private static int runUntilCrash(ForkableLogFixture log, Path directory, FaultyDisk disk) {
        Witness witness = open(log, directory, disk);
        int acknowledged = 0;
        try {
            for (int size : SIZES) {
                assertThat(witness.addCheckpoint(log.request(acknowledged == 0 ? 0 : SIZES[acknowledged - 1], size)))
                        .isInstanceOf(AddCheckpointResponse.Cosigned.class);
                acknowledged++;
            }
        } catch (LedgerException.Unavailable dead) {
            // the process ends here
        } finally {
            witness.close();
        }
        return acknowledged;
    }

    private static void assertRecovers(ForkableLogFixture log, Path directory, int acknowledged) throws IOException {
        long last = acknowledged == 0 ? 0 : SIZES[acknowledged - 1];
        long next = SIZES[acknowledged];
        try (Witness witness = open(log, directory, FaultyDisk.healthy())) {
            WitnessedLog stored = witness.logs().iterator().next();
            long size = stored.head().size();
            assertThat(size).isIn(last, next);
            if (acknowledged > 0) {
                // Signing this fork would give any holder of the last cosignature proof against the witness.
                AddCheckpointResponse forkResponse =
                        witness.addCheckpoint(log.fork().request((int) size, 12));
                assertThat(forkResponse)
                        .isEqualTo(new AddCheckpointResponse.Rejected(AddCheckpointResponse.Reason.NOT_CONSISTENT));
            }
            assertThat(witness.addCheckpoint(log.request((int) size, 15)))
                    .isInstanceOf(AddCheckpointResponse.Cosigned.class);
        }
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.filter(file -> file.toString().endsWith(".tmp"))).isEmpty();
        }
    }

    private static Witness open(ForkableLogFixture log, Path directory, FaultyDisk disk) {
        return Witness.open(directory, "w.example", List.of(log.verifierKey()), Clock.systemUTC(), disk);
    }
}

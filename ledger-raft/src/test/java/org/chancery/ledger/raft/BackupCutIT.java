package org.chancery.ledger.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.chancery.ledger.Anchor;
import org.chancery.ledger.Backup;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.log.LogStore;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the backup of a sharded node has no entry that depends on an entry outside the backup. */
@Tag(Suite.FAULTS)
class BackupCutIT {

    private static final TrialShard EAST = new TrialShard("east");
    private static final TrialShard WEST = new TrialShard("west");

    @TempDir
    Path temp;

    private Ledger main;
    private Ledger east;
    private Ledger west;

    @Test
    void whileAllLedgersAreWrittenAndWithoutAMajority() {
        try (LocalGroup group = LocalGroup.start(config("data"))) {
            main = group.ledger();
            append(main, EAST.added(main));
            append(main, WEST.added(main));
            east = EAST.beside(main);
            west = WEST.beside(main);
            aChainThroughAllLedgersIsCutInOnePlace();
            withoutAMajorityShardsCountAsFarAsTheyAreNamedOrWereBackedUp(group);
        }
    }

    private void aChainThroughAllLedgersIsCutInOnePlace() {
        AtomicBoolean done = new AtomicBoolean();
        round();
        CompletableFuture<Void> writing = CompletableFuture.runAsync(
                () -> {
                    while (!done.get()) {
                        round();
                    }
                },
                Thread.ofPlatform()::start);
        try {
            for (int i = 0; i < 2; i++) {
                long acknowledged = east.head().size();
                assertThat(make("backup", BackupSource.PATIENCE).leftOut()).isZero();
                List<Long> sizes = restored("backup", "busy-" + i);
                long rounds = sizes.get(0) - 2;
                assertThat(sizes.get(1)).isBetween(rounds, rounds + 1).isGreaterThanOrEqualTo(acknowledged);
                assertThat(sizes.get(2)).isBetween(rounds, sizes.get(1));
            }
        } finally {
            done.set(true);
            writing.join();
        }
    }

    /** Each entry depends on the previous one. For the first, this is implicit, as after a reservation. */
    private void round() {
        long sent = Records.appendSurely(east).index();
        append(west, Orders.entry("message-received", Map.of("shard", "east", "entry", sent, "hash", "h")));
        append(main, Orders.entry(Anchor.TYPE, new Anchor("chancery.test/west", west.head(), List.of()).told()));
    }

    private void withoutAMajorityShardsCountAsFarAsTheyAreNamedOrWereBackedUp(LocalGroup group) {
        long rounds = west.head().size();
        Records.appendSurely(east);
        assertThat(make("backup", BackupSource.PATIENCE).doubtfulKeys()).isFalse();
        Records.appendSurely(east, 2);
        List.of("voter-1", "voter-2", "voter-3").forEach(group::stop);
        group.start("voter-1");
        List.of("voter-2", "voter-3").forEach(group::stop); // they restart with voter-1 if its port was taken meanwhile

        assertThat(make("backup", Duration.ofMillis(200)).leftOut()).isEqualTo(2);
        assertThat(restored("backup", "added-to")).containsExactly(rounds + 2, rounds + 1, rounds);
        Backup.Made first = make("new", Duration.ofMillis(200));
        assertThat(first.leftOut()).isEqualTo(3);
        assertThat(first.doubtfulKeys()).isTrue();
        assertThat(restored("new", "first")).containsExactly(rounds + 2, rounds, rounds);
    }

    private Backup.Made make(String backup, Duration majority) {
        return BackupMaking.make(
                config("data"), temp.resolve(backup), Optional.of(temp.resolve("person-keys")), "", majority);
    }

    /** Restores the backup and returns the sizes of main, east and west. */
    private List<Long> restored(String backup, String into) {
        Backup.restore(temp.resolve(backup), config(into), new Backup.Wish(false, Optional.empty(), Optional.empty()));
        VoterFolder voter = new VoterFolder(temp.resolve(into).resolve("voter-1"));
        List<Long> sizes = new ArrayList<>();
        for (Path folder :
                List.of(voter.store(), new SideFolder(voter, "east").store(), new SideFolder(voter, "west").store())) {
            try (LogStore store = LogStore.open(folder)) {
                sizes.add(store.size());
            }
        }
        return sizes;
    }

    private QuorumConfig config(String folder) {
        return new QuorumConfig("chancery.test/main", temp.resolve(folder), List.of(0, 0, 0), Duration.ofSeconds(4), 0);
    }

    private static void append(Ledger ledger, Entry entry) {
        Records.surely(() -> ledger.append(entry, ledger.writableTerm().orElse(0L)));
    }
}

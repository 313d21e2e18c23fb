package org.chancery.ledger.raft.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.SideLedgerAnchor;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.backup.LedgerBackup.RestoreTarget;
import org.chancery.ledger.raft.cluster.MembershipEntryFixture;
import org.chancery.ledger.raft.group.LocalVoterGroup;
import org.chancery.ledger.raft.group.ShardLedgerFixture;
import org.chancery.ledger.raft.group.VoterGroupFixture;
import org.chancery.ledger.raft.storage.SideLedgerDirectory;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the backup of a sharded node has no entry that depends on an entry outside the backup. */
@Tag(Suite.FAULTS)
class ConsistentBackupCutIT {

    private static final ShardLedgerFixture EAST = new ShardLedgerFixture("east");
    private static final ShardLedgerFixture WEST = new ShardLedgerFixture("west");

    @TempDir
    Path temp;

    private Ledger main;
    private Ledger east;
    private Ledger west;

    @Test
    void backupIsConsistentDuringWritesAndWithoutAQuorum() {
        try (LocalVoterGroup group = LocalVoterGroup.start(config("data"))) {
            main = group.ledger();
            append(main, EAST.creationEntry(main));
            append(main, WEST.creationEntry(main));
            east = EAST.awaitLedger(main);
            west = WEST.awaitLedger(main);
            assertConsistentCutUnderLoad();
            assertCutWithoutQuorum(group);
        }
    }

    private void assertConsistentCutUnderLoad() {
        AtomicBoolean done = new AtomicBoolean();
        appendChain();
        CompletableFuture<Void> writing = CompletableFuture.runAsync(
                () -> {
                    while (!done.get()) {
                        appendChain();
                    }
                },
                Thread.ofPlatform()::start);
        try {
            for (int i = 0; i < 2; i++) {
                long acknowledged = east.head().size();
                assertThat(createBackup("backup", BackupSource.TIMEOUT).skippedEntries())
                        .isZero();
                List<Long> sizes = restore("backup", "busy-" + i);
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
    private void appendChain() {
        long sent = VoterGroupFixture.appendWithRetry(east).index();
        append(
                west,
                MembershipEntryFixture.entry("message-received", Map.of("shard", "east", "entry", sent, "hash", "h")));
        append(
                main,
                MembershipEntryFixture.entry(
                        SideLedgerAnchor.TYPE,
                        new SideLedgerAnchor("chancery.test/west", west.head(), List.of()).toFields()));
    }

    private void assertCutWithoutQuorum(LocalVoterGroup group) {
        long rounds = west.head().size();
        VoterGroupFixture.appendWithRetry(east);
        assertThat(createBackup("backup", BackupSource.TIMEOUT).keysUnconfirmed())
                .isFalse();
        VoterGroupFixture.appendWithRetry(east, 2);
        List.of("voter-1", "voter-2", "voter-3").forEach(group::stop);
        group.start("voter-1");
        List.of("voter-2", "voter-3").forEach(group::stop); // they restart with voter-1 if its port was taken meanwhile

        assertThat(createBackup("backup", Duration.ofMillis(200)).skippedEntries())
                .isEqualTo(2);
        assertThat(restore("backup", "added-to")).containsExactly(rounds + 2, rounds + 1, rounds);
        LedgerBackup.BackupResult first = createBackup("new", Duration.ofMillis(200));
        assertThat(first.skippedEntries()).isEqualTo(3);
        assertThat(first.keysUnconfirmed()).isTrue();
        assertThat(restore("new", "first")).containsExactly(rounds + 2, rounds, rounds);
    }

    private LedgerBackup.BackupResult createBackup(String backup, Duration quorumTimeout) {
        return BackupWriter.create(
                config("data"),
                temp.resolve(backup),
                BackupKeyFixture.in(temp).recipient(),
                Optional.of(temp.resolve("person-keys")),
                "",
                quorumTimeout);
    }

    /** Restores the backup and returns the sizes of main, east and west. */
    private List<Long> restore(String backup, String into) {
        LedgerBackup.restore(
                temp.resolve(backup),
                BackupKeyFixture.in(temp).identity(),
                config(into),
                new LedgerBackup.RestoreOptions(RestoreTarget.SAME_NODE, Optional.empty(), Optional.empty()));
        VoterDirectory voter = new VoterDirectory(temp.resolve(into).resolve("voter-1"));
        List<Long> sizes = new ArrayList<>();
        for (Path directory : List.of(
                voter.store(),
                new SideLedgerDirectory(voter, "east").store(),
                new SideLedgerDirectory(voter, "west").store())) {
            try (LogStore store = LogStore.open(directory)) {
                sizes.add(store.size());
            }
        }
        return sizes;
    }

    private LedgerNodeConfig config(String directory) {
        return new LedgerNodeConfig(
                "chancery.test/main", temp.resolve(directory), List.of(0, 0, 0), Duration.ofSeconds(4), 0);
    }

    private static void append(Ledger ledger, LedgerEntry entry) {
        VoterGroupFixture.retry(() -> ledger.append(entry, ledger.writableTerm().orElse(0L)));
    }
}

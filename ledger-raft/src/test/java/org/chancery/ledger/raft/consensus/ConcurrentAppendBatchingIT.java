package org.chancery.ledger.raft.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.raft.group.LocalVoterGroup;
import org.chancery.ledger.raft.group.VoterGroupFixture;
import org.chancery.testkit.Suite;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that concurrent appends share Raft entries, and that each caller gets its own result. */
@Tag(Suite.CLUSTER)
class ConcurrentAppendBatchingIT {

    private static final int CLIENTS = 64;
    private static final int APPENDS_PER_CLIENT = 20;

    @TempDir
    Path data;

    private final Map<UUID, Long> acknowledged = new ConcurrentHashMap<>();
    private final Set<UUID> rejected = ConcurrentHashMap.newKeySet();
    private final Set<UUID> unknown = ConcurrentHashMap.newKeySet();

    @Test
    void abandonedAppendDoesNotAffectOthersInItsBatch() throws Exception {
        Random random = new Random(TestSeed.get());
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            VoterGroupFixture.awaitTerm(group.ledger());
            long before = lastAppliedIndex(group);
            List<Thread> clients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                clients.add(Thread.ofPlatform().start(() -> append(group.ledger())));
            }
            while (clients.stream().anyMatch(Thread::isAlive)) {
                clients.get(random.nextInt(CLIENTS)).interrupt();
                LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(random.nextInt(5_000)));
            }
            VoterGroupFixture.appendWithRetry(group.ledger());
            VoterGroupFixture.awaitEqualHeads(group);
            long leaves = group.ledger().head().size();
            long entries = lastAppliedIndex(group) - before;
            System.out.println("ConcurrentAppendBatchingIT: " + leaves + " leaves in " + entries
                    + " Raft entries, refused " + rejected.size() + ", unknown " + unknown.size());
            assertThat(entries).as("entries are shared").isLessThan(leaves);
            assertThat(acknowledged).isNotEmpty();
            assertThat(acknowledged.values()).doesNotHaveDuplicates();
            acknowledged.forEach((id, leaf) ->
                    assertThat(group.ledger("voter-3").leaf(leaf).id()).isEqualTo(id));
            assertThat(rejected)
                    .isNotEmpty()
                    .allMatch(id -> group.ledger().find(id).isEmpty());
            long known = acknowledged.size() + 1;
            assertThat(leaves).isBetween(known, known + unknown.size());
        }
    }

    private static long lastAppliedIndex(LocalVoterGroup group) {
        return group.slot("voter-1")
                .requireRunning()
                .voter()
                .store()
                .lastApplied()
                .index();
    }

    /** An interrupt cancels only the current append, not the next one. */
    private void append(Ledger ledger) {
        for (int i = 0; i < APPENDS_PER_CLIENT; i++) {
            UUID id = UUID.randomUUID();
            try {
                acknowledged.put(
                        id,
                        ledger.append(
                                        VoterGroupFixture.entry(id),
                                        ledger.writableTerm().orElse(0L))
                                .index());
            } catch (LedgerException.UnknownOutcome e) {
                unknown.add(id);
            } catch (LedgerException e) {
                rejected.add(id);
            }
            Thread.interrupted();
        }
    }
}

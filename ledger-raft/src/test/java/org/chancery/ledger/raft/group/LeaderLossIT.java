package org.chancery.ledger.raft.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.testkit.KeepInFastTier;
import org.chancery.testkit.Suite;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks append results against the log's content when voters fail during appends. */
@KeepInFastTier("I2: acknowledged entries survive the loss of the leader")
class LeaderLossIT {

    @TempDir
    Path data;

    private final Set<UUID> acknowledged = ConcurrentHashMap.newKeySet();
    private final Set<UUID> rejected = ConcurrentHashMap.newKeySet();
    private final Set<UUID> unknown = ConcurrentHashMap.newKeySet();
    private final List<UUID> followed = Collections.synchronizedList(new ArrayList<>());

    @Test
    void everyAppendGetsACorrectResultWhenTheLeaderIsLost() throws Exception {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            group.ledger().subscribe(this::follow);
            AtomicBoolean stop = new AtomicBoolean();
            List<Thread> clients = startClients(group.ledger(), 8, stop);
            awaitAcknowledged(50);
            group.stop("voter-1");
            TimeUnit.MILLISECONDS.sleep(200);
            group.start("voter-1");
            awaitAcknowledged(acknowledged.size() + 50);
            stopClients(clients, stop);
            appendBarrierAndVerify(group);
        }
    }

    @Test
    void quorumLostUnnoticedMakesOutcomesUnknownAndALaterAppendSettlesThem() throws Exception {
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 1_000)) {
            group.ledger().subscribe(this::follow);
            AtomicBoolean stop = new AtomicBoolean();
            List<Thread> clients = startClients(group.ledger(), 4, stop);
            awaitAcknowledged(20);
            // Both crash without notifying the group, so their last responses still look recent.
            Thread dying = Thread.ofPlatform()
                    .start(() -> group.slot("voter-2").requireRunning().close());
            group.slot("voter-3").requireRunning().close();
            dying.join();
            VoterGroupFixture.await("an unknown outcome", () -> !unknown.isEmpty());
            stopClients(clients, stop);
            assertThat(unknown).allMatch(id -> group.ledger().find(id).isEmpty());

            for (String voter : List.of("voter-2", "voter-3")) {
                group.stop(voter);
                group.start(voter);
            }
            appendBarrierAndVerify(group);
            assertThat(followed).isSubsetOf(unknown);
            assertThat(unknown).allMatch(id -> group.ledger().find(id).isPresent() == followed.contains(id));
        }
    }

    @Test
    @Tag(Suite.CLUSTER)
    void votersThatComeAndGoUnderLoadLoseNothingAndRepeatNothing() throws Exception {
        Random random = new Random(TestSeed.get());
        try (LocalVoterGroup group = VoterGroupFixture.start(data, 50)) {
            group.ledger().subscribe(this::follow);
            AtomicBoolean stop = new AtomicBoolean();
            List<Thread> clients = startClients(group.ledger(), 4, stop);
            awaitAcknowledged(20);
            for (int round = 0; round < Integer.getInteger("chancery.rounds", 6); round++) {
                List<String> voters = new ArrayList<>(List.of("voter-1", "voter-2", "voter-3"));
                Collections.shuffle(voters, random);
                List<String> offline = voters.subList(0, 1 + random.nextInt(3));
                offline.forEach(group::stop);
                TimeUnit.MILLISECONDS.sleep(random.nextInt(1_500));
                Collections.shuffle(offline, random);
                offline.forEach(group::start);
                TimeUnit.MILLISECONDS.sleep(random.nextInt(2_000));
            }
            stopClients(clients, stop);
            appendBarrierAndVerify(group);
        }
    }

    private void awaitAcknowledged(int count) {
        VoterGroupFixture.await(count + " acknowledged appends", () -> acknowledged.size() >= count);
    }

    private void follow(Leaf leaf) {
        followed.add(leaf.id());
    }

    private List<Thread> startClients(Ledger ledger, int count, AtomicBoolean stop) {
        List<Thread> clients = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            clients.add(Thread.ofPlatform().start(() -> {
                while (!stop.get()) {
                    appendOne(ledger);
                }
            }));
        }
        return clients;
    }

    private void appendOne(Ledger ledger) {
        UUID id = UUID.randomUUID();
        try {
            ledger.append(VoterGroupFixture.entry(id), ledger.writableTerm().orElse(0L));
            acknowledged.add(id);
        } catch (LedgerException.UnknownOutcome e) {
            unknown.add(id);
        } catch (LedgerException e) {
            rejected.add(id);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
    }

    private static void stopClients(List<Thread> clients, AtomicBoolean stop) throws InterruptedException {
        stop.set(true);
        for (Thread client : clients) {
            client.join();
        }
    }

    private void appendBarrierAndVerify(LocalVoterGroup group) {
        Ledger ledger = group.ledger();
        UUID barrier = VoterGroupFixture.appendWithRetry(ledger).id();
        VoterGroupFixture.awaitEqualHeads(group);
        List<UUID> inLog = new ArrayList<>();
        for (long from = 0; from < ledger.head().size(); from += 1_000) {
            ledger.leaves(from, from + 1_000).forEach(leaf -> inLog.add(leaf.id()));
        }
        System.out.println("acknowledged " + acknowledged.size() + ", unknown " + unknown.size() + ", refused "
                + rejected.size() + ", followed " + followed.size() + ", leaves " + inLog.size());
        assertThat(acknowledged).isNotEmpty();
        assertThat(inLog).doesNotHaveDuplicates();
        assertThat(inLog).containsAll(acknowledged);
        assertThat(inLog).noneMatch(rejected::contains);
        assertThat(unknown)
                .allMatch(id -> ledger.find(id).isPresent() == inLog.contains(id), "settled by find after a barrier");
        // Each leaf was delivered exactly once, to the waiting caller or to the listener. The exception is the barrier:
        // if its append was retried, the listener may have received it too.
        followed.remove(barrier);
        List<UUID> delivered = new ArrayList<>(followed);
        delivered.addAll(acknowledged);
        delivered.add(barrier);
        assertThat(delivered).doesNotHaveDuplicates();
        assertThat(delivered).containsAll(inLog);
        assertThat(followed).allMatch(id -> unknown.contains(id) || !acknowledged.contains(id));
    }
}

package org.chancery.ledger.raft.group;

import java.net.InetSocketAddress;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.protocol.RaftGroupId;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.consensus.CheckpointSigner;
import org.chancery.ledger.raft.consensus.LedgerStateMachine;
import org.chancery.ledger.raft.consensus.RaftSettings;
import org.chancery.ledger.raft.consensus.RaftVoter;
import org.chancery.ledger.raft.consortium.ConsortiumFilter;
import org.chancery.ledger.raft.consortium.RaftSenderInterceptor;
import org.chancery.ledger.raft.keys.GroupKeyManager;
import org.chancery.ledger.raft.membership.ClusterNodeRegistry;
import org.chancery.ledger.raft.membership.LoopbackPorts;
import org.chancery.ledger.raft.membership.RaftMembership;
import org.chancery.ledger.raft.storage.RaftGroupStorage;
import org.chancery.ledger.raft.storage.SideLedgerDirectory;
import org.chancery.ledger.raft.storage.SideLedgerProgress;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.raft.subjectkeys.SubjectKeyStateMachine;
import org.chancery.ledger.raft.voter.LedgerErasurePolicy;
import org.chancery.ledger.raft.voter.LocalLogView;
import org.chancery.ledger.raft.voter.RunningVoter;
import org.chancery.ledger.raft.voter.SideLedgerRegistry;
import org.chancery.ledger.raft.voter.VoterSlot;
import org.chancery.ledger.witness.WitnessRegistry;

/**
 * Assembles and starts a voter. Its remaining Raft state determines how it joins each group.
 *
 * @param members supplies the current voters
 * @param nodes the cluster's nodes; empty if all voters run in this process
 */
record VoterLauncher(
        VoterSlot slot, Supplier<RaftMembership> members, RaftSettings settings, Optional<ClusterNodeRegistry> nodes) {

    /** @param established tests for groups that have committed entries and a local voter with a vote record */
    RunningVoter run(
            LogStore store,
            Predicate<RaftGroupId> established,
            GroupKeyManager keys,
            WitnessRegistry witnesses,
            Clock clock) {
        try {
            return start(store, established, keys, witnesses, clock);
        } catch (LedgerException e) {
            store.close();
            throw e;
        } catch (RuntimeException e) {
            store.close();
            throw new LedgerException.Unavailable("Voter " + slot.id() + " does not start: " + e, e);
        }
    }

    private RunningVoter start(
            LogStore store,
            Predicate<RaftGroupId> established,
            GroupKeyManager keys,
            WitnessRegistry witnesses,
            Clock clock) {
        RaftMembership membership = members.get();
        requireFreePort(membership.address(slot.id()));
        VoterDirectory directory = slot.directory();
        RaftGroupStorage ledgerStorage = new RaftGroupStorage(directory, membership.ledgerGroup());
        RaftGroupStorage keyStorage = new RaftGroupStorage(directory, membership.subjectKeyGroup());
        boolean newcomer = established.test(ledgerStorage.group())
                && ledgerStorage.checkStateLost(store.lastApplied().index() < 0);
        boolean keyGroupNewcomer = established.test(keyStorage.group())
                && keyStorage.checkStateLost(!SubjectKeyStateMachine.isInitialized(directory));
        ledgerStorage.repair(store.lastApplied().index());
        keyStorage.repair(SubjectKeyStateMachine.applied(directory).getIndex());
        if (!newcomer) {
            ledgerStorage.resumeAfter(
                    store.lastApplied().term(),
                    List.copyOf(membership.group(ledgerStorage.group(), false).getPeers()));
        }
        if (!keyGroupNewcomer) {
            keyStorage.resumeAfter(
                    SubjectKeyStateMachine.applied(directory).getTerm(),
                    List.copyOf(membership.group(keyStorage.group(), false).getPeers()));
        }
        initSideLedgerProgress(membership, newcomer, established.test(ledgerStorage.group()));
        Set<String> voters = new HashSet<>(ledgerStorage.voters());
        voters.addAll(keyStorage.voters());
        nodes.ifPresent(list -> list.setVoters(voters)); // before listening, since it determines the trusted peers
        slot.rpc().observer().onOpen(store);
        CheckpointSigner signer = new CheckpointSigner(
                keys::requireLogKey,
                store,
                directory.checkpoint(),
                clock,
                signed -> witnesses.main().offer(signed, new LocalLogView(store, keys.cipher())));
        ConsortiumFilter consortium = new ConsortiumFilter(membership.origin(), store, keys.cipher(), directory, clock);
        Parameters tls = keys.tls(slot.id());
        nodes.ifPresent(list -> new RaftSenderInterceptor(list, consortium).install(tls));
        SubjectKeyStateMachine[] keyMachine = new SubjectKeyStateMachine[1];
        SideLedgerRegistry sideLedgers = new SideLedgerRegistry(
                slot, members, keys::requireLogKey, keys.cipher(), witnesses::forShard, consortium::isShared, clock);
        try {
            RaftVoter voter = RaftVoter.start(
                    slot.id(),
                    members,
                    settings.properties(directory, membership.address(slot.id()), membership.isFirst(slot.id())),
                    tls,
                    store,
                    peers -> {
                        keyMachine[0] = new SubjectKeyStateMachine(directory, peers.apply(keyStorage.group()));
                        keyMachine[0].closeOnDamage(slot::markFailed);
                        keyMachine[0].setPolicy(new LedgerErasurePolicy(slot, consortium));
                        LedgerStateMachine machine = new LedgerStateMachine(
                                store,
                                slot.rpc().observer(),
                                slot.dispatcher(),
                                slot.rpc()::handleAsync,
                                signer::onLeafAdded,
                                peers.apply(ledgerStorage.group()),
                                slot::markFailed);
                        machine.setFilter(consortium);
                        List<RaftVoter.GroupSpec> specs = new ArrayList<>();
                        specs.add(new RaftVoter.GroupSpec(
                                "ledger", membership.group(ledgerStorage.group(), newcomer), machine));
                        specs.add(new RaftVoter.GroupSpec(
                                "keys of data subjects",
                                membership.group(keyStorage.group(), keyGroupNewcomer),
                                keyMachine[0]));
                        specs.addAll(sideLedgers.reopen(peers, established));
                        return specs;
                    });
            return new RunningVoter(voter, keyMachine[0], signer, sideLedgers, keys.cipher(), consortium, nodes, slot);
        } catch (RuntimeException e) {
            signer.close();
            consortium.close();
            close(sideLedgers);
            throw e;
        }
    }

    private static void close(SideLedgerRegistry sideLedgers) {
        sideLedgers.stop();
        sideLedgers.close();
    }

    /**
     * Resets the progress after data loss, so that no side ledger is bootstrapped twice; see
     * {@link SideLedgerProgress#initialSize}.
     */
    private void initSideLedgerProgress(RaftMembership membership, boolean newcomer, boolean established) {
        VoterDirectory directory = slot.directory();
        Set<String> onDisk = SideLedgerDirectory.list(directory).stream()
                .map(SideLedgerDirectory::name)
                .collect(Collectors.toSet());
        Optional<SideLedgerProgress> progress = SideLedgerProgress.read(directory);
        boolean lost =
                progress.filter(known -> !onDisk.containsAll(known.ledgers())).isPresent();
        if (SideLedgerRegistry.quarantineOrphanedGroups(directory, membership) || newcomer || lost) {
            directory.deleteProgressFile();
            progress = Optional.empty();
        }
        if (!established && progress.isEmpty()) {
            progress = Optional.of(SideLedgerProgress.initial(0));
        }
        progress.ifPresent(known -> known.withLedgers(onDisk).write(directory)); // before it votes there
    }

    /** Checks the port first, because Raft's own error does not name it. */
    private static void requireFreePort(InetSocketAddress address) {
        if (!LoopbackPorts.isFree(address.getHostString(), address.getPort())) {
            throw new LedgerException.Unavailable("Port " + address.getPort() + " on " + address.getHostString()
                    + " is taken, or this machine has no such address");
        }
    }
}

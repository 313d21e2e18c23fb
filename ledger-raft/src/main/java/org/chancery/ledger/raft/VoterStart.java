package org.chancery.ledger.raft;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftGroupId;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.witness.GroupWitnesses;

/**
 * Assembles and starts a voter. Its remaining Raft state determines how it joins each group.
 *
 * @param members supplies the current voters
 * @param nodes the cluster's nodes; empty if all voters run in this process
 */
record VoterStart(VoterSlot slot, Supplier<Membership> members, RaftSettings settings, Optional<NodeList> nodes) {

    /** @param begun tests for groups that have committed entries and a local voter with a vote record */
    RunningVoter run(
            LogStore store, Predicate<RaftGroupId> begun, SharedKeys keys, GroupWitnesses cosigning, Clock clock) {
        try {
            return begin(store, begun, keys, cosigning, clock);
        } catch (LedgerException e) {
            store.close();
            throw e;
        } catch (RuntimeException e) {
            store.close();
            throw new LedgerException.Unavailable("Voter " + slot.id() + " does not start: " + e, e);
        }
    }

    private RunningVoter begin(
            LogStore store, Predicate<RaftGroupId> begun, SharedKeys keys, GroupWitnesses cosigning, Clock clock) {
        Membership membership = members.get();
        requireFree(membership.address(slot.id()));
        VoterFolder folder = slot.folder();
        GroupMemory ledger = new GroupMemory(folder, membership.ledgerGroup());
        GroupMemory keysOfPersons = new GroupMemory(folder, membership.personsGroup());
        boolean newcomer =
                begun.test(ledger.group()) && ledger.lost(store.lastApplied().index() < 0);
        boolean newToPersons =
                begun.test(keysOfPersons.group()) && keysOfPersons.lost(!PersonKeyMachine.hasBegun(folder));
        ledger.mend(store.lastApplied().index());
        keysOfPersons.mend(PersonKeyMachine.applied(folder).getIndex());
        beginFollowing(membership, newcomer, begun.test(ledger.group()));
        Set<String> voting = new HashSet<>(ledger.voting());
        voting.addAll(keysOfPersons.voting());
        nodes.ifPresent(list -> list.voting(voting)); // before listening, since it determines the trusted peers
        slot.questions().nodes().begin(store);
        CheckpointSigner signer = new CheckpointSigner(
                keys::signing,
                store,
                folder.checkpoint(),
                clock,
                signed -> cosigning.main().offer(signed, new StoreView(store)));
        PersonKeyMachine[] persons = new PersonKeyMachine[1];
        Sides sides = new Sides(slot, members, keys::signing, cosigning::ofShard, clock);
        try {
            Voter voter = Voter.start(
                    slot.id(),
                    members,
                    settings.properties(folder, membership.address(slot.id()), membership.isFirst(slot.id())),
                    keys.tls(slot.id()),
                    store,
                    peers -> {
                        persons[0] = new PersonKeyMachine(folder, peers.apply(keysOfPersons.group()));
                        LedgerStateMachine machine = new LedgerStateMachine(
                                store,
                                slot.questions().nodes(),
                                slot.delivery(),
                                slot.questions()::answered,
                                signer::advanced,
                                peers.apply(ledger.group()),
                                slot::refused);
                        List<Voter.Part> parts = new ArrayList<>();
                        parts.add(new Voter.Part("ledger", membership.group(ledger.group(), newcomer), machine));
                        parts.add(new Voter.Part(
                                "keys of data subjects", membership.group(keysOfPersons.group(), newToPersons), persons[0]));
                        parts.addAll(sides.reopen(peers, begun));
                        return parts;
                    });
            return new RunningVoter(voter, persons[0], signer, sides, keys.cipher(), nodes, slot.questions(), folder);
        } catch (RuntimeException e) {
            signer.close();
            close(sides);
            throw e;
        }
    }

    private static void close(Sides sides) {
        sides.stop();
        sides.close();
    }

    /**
     * Resets the progress after data loss, so that no side ledger is bootstrapped twice; see {@link Followed#before}.
     */
    private void beginFollowing(Membership membership, boolean newcomer, boolean begun) {
        VoterFolder folder = slot.folder();
        Set<String> kept = SideFolder.of(folder).stream().map(SideFolder::name).collect(Collectors.toSet());
        Optional<Followed> followed = Followed.read(folder);
        boolean lost =
                followed.filter(known -> !kept.containsAll(known.ledgers())).isPresent();
        if (Sides.putLostAside(folder, membership) || newcomer || lost) {
            folder.forgetFollowed();
            followed = Optional.empty();
        }
        if (!begun && followed.isEmpty()) {
            followed = Optional.of(Followed.from(0));
        }
        followed.ifPresent(known -> known.keeping(kept).write(folder)); // before it votes there
    }

    /** Checks the port first, because Raft's own error does not name it. */
    private static void requireFree(InetSocketAddress address) {
        if (!Loopback.free(address.getHostString(), address.getPort())) {
            throw new LedgerException.Unavailable(
                    "Port " + address.getPort() + " on " + address.getHostString()
                            + " is taken, or this machine has no such address",
                    null);
        }
    }

    static Path log(VoterFolder folder, RaftGroupId group) {
        return new GroupMemory(folder, group).log();
    }
}

package org.chancery.ledger.witness;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;
import org.chancery.ledger.ByzantineQuorum;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.WitnessStatus;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.verify.WitnessPolicy;

/**
 * Sets up a cluster's witnesses: one per node, in {@code data/witness-N} for {@code voter-N}. Every node requests
 * cosignatures from all of them, and a checkpoint is trusted once a {@link ByzantineQuorum} has cosigned.
 */
public final class ClusterWitnessSetup {

    /** Interval while no caller awaits a receipt. Long, because every node calls every witness for every shard. */
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);

    private ClusterWitnessSetup() {}

    /**
     * Creates a new cluster's witnesses and identical policies for all nodes. A quorum must cosign a checkpoint and
     * attest its entries. From four nodes on, one liar cannot get receipts for two histories.
     *
     * @param nodes data directories by node number, starting at 1
     */
    public static void bootstrap(SortedMap<Integer, Path> nodes, VerifierKey log, Clock clock) {
        List<Witness> created = new ArrayList<>();
        int quorum = ByzantineQuorum.size(nodes.size());
        try {
            nodes.forEach((number, data) -> created.add(LocalWitnessSetup.open(data, number, log, clock)));
            String witnessPolicy = LocalWitnessSetup.policyText(
                    log, created.stream().map(Witness::key).toList(), String.valueOf(quorum));
            String attestationPolicy = WitnessExtension.INSTALLED.initialPolicy(
                    log.name(), created.stream().map(Witness::attestationKey).toList(), quorum);
            nodes.values().forEach(data -> {
                LocalWitnessSetup.writeAtomically(data.resolve(LocalWitnessSetup.WITNESS_POLICY), witnessPolicy);
                LocalWitnessSetup.writeAtomically(
                        data.resolve(WitnessExtension.INSTALLED.policyFile()), attestationPolicy);
            });
        } finally {
            created.forEach(Witness::close);
        }
    }

    /**
     * Starts one node's witness. If it cannot be opened, it is skipped and reported.
     *
     * @param replicas returns this node's committed entries of the log with an origin, or throws a {@link LedgerException}
     */
    public static WitnessRegistry start(
            Path data,
            int number,
            VerifierKey log,
            Clock clock,
            ClusterMessaging messaging,
            Function<String, LogStore> replicas) {
        List<WitnessClient> open = new ArrayList<>();
        List<WitnessStatus> unavailable = new ArrayList<>();
        try {
            Witness own = LocalWitnessSetup.open(data, number, log, clock);
            ClusterWitnessClient.serve(messaging, own, replicas);
            open.add(new LocalWitnessClient(own));
        } catch (LedgerException e) {
            unavailable.add(LocalWitnessSetup.unavailable(LocalWitnessSetup.name(log, number), e));
        }
        LocalWitnessSetup.readPolicy(data)
                .ifPresent(policy -> open.addAll(peerWitnesses(policy, log, number, messaging)));
        return LocalWitnessSetup.createRegistry(data, log, open, unavailable, IDLE_INTERVAL);
    }

    /** Returns the other cluster nodes' witnesses that the policy lists. */
    private static List<WitnessClient> peerWitnesses(
            WitnessPolicy policy, VerifierKey log, int own, ClusterMessaging messaging) {
        List<WitnessClient> links = new ArrayList<>();
        for (WitnessPolicy.Witness witness : policy.witnesses()) {
            String prefix = LocalWitnessSetup.name(log, 0).replaceAll("0$", "");
            String name = witness.key().name();
            String number = name.startsWith(prefix) ? name.substring(prefix.length()) : "";
            if (witness.url().isEmpty() && number.matches("[1-9]\\d?") && Integer.parseInt(number) != own) {
                links.add(new ClusterWitnessClient(messaging, "voter-" + number, witness.key()));
            }
        }
        return links;
    }
}

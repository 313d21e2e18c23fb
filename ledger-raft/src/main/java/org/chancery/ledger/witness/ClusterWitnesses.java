package org.chancery.ledger.witness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
import org.chancery.ledger.WitnessStatus;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SealPolicy;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.verify.WitnessPolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets up a cluster's witnesses: one per node, in {@code data/witness-N} for {@code voter-N}. Every node requests
 * cosignatures from all of them, and a checkpoint is trusted once a majority has cosigned.
 */
public final class ClusterWitnesses {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterWitnesses.class);

    /** Interval while no caller awaits a receipt. Long, because every node calls every witness for every shard. */
    private static final Duration PACE = Duration.ofSeconds(1);

    private ClusterWitnesses() {}

    /**
     * Creates a new cluster's witnesses and identical policies for all nodes. A majority must cosign a checkpoint and
     * certify a case, so that no node can do either alone.
     *
     * @param nodes data directories by node number, starting at 1
     */
    public static void found(SortedMap<Integer, Path> nodes, VerifierKey log, Clock clock) {
        List<Witness> made = new ArrayList<>();
        int most = nodes.size() / 2 + 1;
        try {
            nodes.forEach((number, data) -> made.add(LocalWitnesses.open(data, number, log, clock)));
            Map<String, VerifierKey> judges = new LinkedHashMap<>();
            made.forEach(one -> judges.put("witness-" + (judges.size() + 1), one.lawfulnessKey()));
            String trust =
                    LocalWitnesses.policy(log, made.stream().map(Witness::key).toList(), String.valueOf(most));
            String sealing = SealingRule.text(new SealPolicy(log.name(), judges, most));
            nodes.values().forEach(data -> {
                LocalWitnesses.publish(data.resolve(LocalWitnesses.POLICY), trust);
                LocalWitnesses.publish(data.resolve(LocalWitnesses.SEALING), sealing);
            });
        } finally {
            made.forEach(Witness::close);
        }
    }

    /** Starts one node's witness. If it cannot be opened, it is skipped and reported. */
    public static GroupWitnesses start(Path data, int number, VerifierKey log, Clock clock, Members members) {
        List<WitnessLink> open = new ArrayList<>();
        List<WitnessStatus> absent = new ArrayList<>();
        try {
            Witness own = LocalWitnesses.open(data, number, log, clock);
            MemberWitness.serve(members, own);
            open.add(new LocalWitness(own));
        } catch (LedgerException e) {
            absent.add(LocalWitnesses.absent(LocalWitnesses.name(log, number), e));
        }
        open.addAll(others(data.resolve(LocalWitnesses.POLICY), log, number, members));
        return LocalWitnesses.cosigning(data, log, open, absent, PACE);
    }

    /** Returns the other cluster nodes' witnesses that the policy lists. */
    private static List<WitnessLink> others(Path policy, VerifierKey log, int own, Members members) {
        List<WitnessLink> links = new ArrayList<>();
        try {
            for (WitnessPolicy.Witness witness :
                    WitnessPolicy.parse(Files.readString(policy)).witnesses()) {
                String prefix = LocalWitnesses.name(log, 0).replaceAll("0$", "");
                String name = witness.key().name();
                String number = name.startsWith(prefix) ? name.substring(prefix.length()) : "";
                if (witness.url().isEmpty() && number.matches("[1-9]\\d?") && Integer.parseInt(number) != own) {
                    links.add(new MemberWitness(members, "voter-" + number, witness.key()));
                }
            }
        } catch (IOException | MalformedTextException e) {
            LOG.debug("Cannot read {}; this is reported when the external witnesses are loaded", policy, e);
        }
        return links;
    }
}

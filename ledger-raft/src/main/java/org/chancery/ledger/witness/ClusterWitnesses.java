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
 * The witnesses of a cluster: one in the process of each node, {@code data/witness-N} of {@code voter-N}. Every node asks
 * all of them, and a checkpoint is trusted once most have cosigned it.
 */
public final class ClusterWitnesses {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterWitnesses.class);

    /** While nobody waits for a receipt: every node asks every witness, for every shard. */
    private static final Duration PACE = Duration.ofSeconds(1);

    private ClusterWitnesses() {}

    /**
     * Makes the witnesses of a new cluster and the same policies for all nodes: most of them must cosign a checkpoint, and
     * most of their judges certify a case, so that no node can do either alone.
     *
     * @param nodes data folder by number, from 1 on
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

    /** Starts the witness of one node. One that cannot be opened is left out and reported. */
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

    /** Those that the policy names as this cluster's, but for this node's own. */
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

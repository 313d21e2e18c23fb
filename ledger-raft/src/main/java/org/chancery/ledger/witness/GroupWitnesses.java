package org.chancery.ledger.witness;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.WitnessStatus;
import org.chancery.ledger.verify.Siblings;
import org.chancery.ledger.verify.VerifierKey;

/** A node's witnesses. The main ledger and every shard use the same witnesses and policies. */
public final class GroupWitnesses implements AutoCloseable {

    /** Directory for the case certificates of remote witnesses. */
    private static final String CERTIFICATES = "other-certificates";

    private final Path data;
    private final String origin;
    private final List<WitnessLink> links;
    private final List<WitnessStatus> absent;
    private final boolean complete;
    private final Duration pace;
    private final Cosigning main;
    private final Map<String, Cosigning> shards = new HashMap<>();
    private List<VerifierKey> keys;

    /**
     * @param complete whether all local witnesses could be opened
     * @param pace time between rounds while no caller is waiting
     */
    GroupWitnesses(
            Path data,
            VerifierKey log,
            List<WitnessLink> links,
            List<WitnessStatus> absent,
            boolean complete,
            Duration pace) {
        this.data = data;
        this.origin = log.name();
        this.keys = List.of(log);
        this.links = List.copyOf(links);
        this.absent = List.copyOf(absent);
        this.complete = complete;
        this.pace = pace;
        this.main = start(Optional.empty(), this.links, this.absent);
    }

    public Cosigning main() {
        return main;
    }

    /**
     * Returns a shard's collector, always the same instance. A witness that cannot follow the shard is skipped and
     * reported.
     */
    public synchronized Cosigning ofShard(String name) {
        return shards.computeIfAbsent(name, this::begin);
    }

    private Cosigning begin(String shard) {
        List<WitnessLink> asked = new ArrayList<>();
        List<WitnessStatus> missing = new ArrayList<>(absent);
        for (WitnessLink link : links) {
            try {
                link.local().ifPresent(witness -> witness.followAlso(keysOf(shard)));
                asked.add(link);
            } catch (LedgerException e) {
                missing.add(LocalWitnesses.absent(link.key().name(), e));
            }
        }
        return start(Optional.of(shard), asked, missing);
    }

    private Cosigning start(Optional<String> shard, List<WitnessLink> asked, List<WitnessStatus> missing) {
        String log = shard.map(name -> Siblings.of(origin, name)).orElse(origin);
        Path policy = data.resolve(LocalWitnesses.SEALING);
        Path kept =
                data.resolve(CERTIFICATES).resolve(shard.map("shards/"::concat).orElse(""));
        List<OtherWitness> remote = asked.stream()
                .filter(OtherWitness.class::isInstance)
                .map(OtherWitness.class::cast)
                .toList();
        boolean all = complete && asked.size() == links.size();
        return Cosigning.of(
                log,
                asked,
                missing,
                judges -> SealingRule.open(policy, origin, judges, all).about(log),
                remote.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new OtherJudges(log, remote, policy, kept, OtherJudges.PACE)),
                pace);
    }

    private List<VerifierKey> keysOf(String shard) {
        return keys.stream().map(key -> key.named(Siblings.of(origin, shard))).toList();
    }

    /** Sets the main ledger's current keys, which also sign the shards. */
    public synchronized void signedWith(List<VerifierKey> present) {
        keys = List.copyOf(present);
        main.signedWith(keys);
        shards.forEach((name, shard) -> shard.signedWith(keysOf(name)));
    }

    /** Stops all collectors and closes the local witnesses. */
    @Override
    public void close() {
        begun().forEach(Cosigning::stop);
        main.close();
    }

    private synchronized List<Cosigning> begun() {
        return List.copyOf(shards.values());
    }
}

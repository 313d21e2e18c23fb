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
import org.chancery.ledger.verify.SiblingLogs;
import org.chancery.ledger.verify.VerifierKey;

/** A node's witnesses. The main ledger and every shard use the same witnesses and policies. */
public final class WitnessRegistry implements AutoCloseable {

    private final Path data;
    private final String origin;
    private final List<WitnessClient> clients;
    private final List<WitnessStatus> unavailable;
    private final boolean complete;
    private final Duration interval;
    private final CosignatureCollector main;
    private final Map<String, CosignatureCollector> shards = new HashMap<>();
    private List<VerifierKey> keys;

    /**
     * @param complete whether all local witnesses could be opened
     * @param interval time between rounds while no caller is waiting
     */
    WitnessRegistry(
            Path data,
            VerifierKey log,
            List<WitnessClient> clients,
            List<WitnessStatus> unavailable,
            boolean complete,
            Duration interval) {
        this.data = data;
        this.origin = log.name();
        this.keys = List.of(log);
        this.clients = List.copyOf(clients);
        this.unavailable = List.copyOf(unavailable);
        this.complete = complete;
        this.interval = interval;
        this.main = start(Optional.empty(), this.clients, this.unavailable);
    }

    public CosignatureCollector main() {
        return main;
    }

    /**
     * Returns a shard's collector, always the same instance. A witness that cannot follow the shard is skipped and
     * reported.
     */
    public synchronized CosignatureCollector forShard(String name) {
        return shards.computeIfAbsent(name, this::startShard);
    }

    private CosignatureCollector startShard(String shard) {
        List<WitnessClient> available = new ArrayList<>();
        List<WitnessStatus> missing = new ArrayList<>(unavailable);
        for (WitnessClient client : clients) {
            try {
                client.local().ifPresent(witness -> witness.addLog(keysOf(shard)));
                available.add(client);
            } catch (LedgerException e) {
                missing.add(LocalWitnessSetup.unavailable(client.key().name(), e));
            }
        }
        return start(Optional.of(shard), available, missing);
    }

    private CosignatureCollector start(
            Optional<String> shard, List<WitnessClient> available, List<WitnessStatus> missing) {
        boolean all = complete && available.size() == clients.size();
        var log = new WitnessExtension.LogSetup(data, origin, shard, available, missing, all, interval);
        CosignatureCollector collector = WitnessExtension.INSTALLED.createCollector(log);
        LocalWitnessSetup.readPolicy(data).ifPresent(collector::setPolicy);
        return collector.start();
    }

    private List<VerifierKey> keysOf(String shard) {
        return keys.stream()
                .map(key -> key.withName(SiblingLogs.of(origin, shard)))
                .toList();
    }

    /** Sets the main ledger's current keys, which also sign the shards. */
    public synchronized void setLogKeys(List<VerifierKey> current) {
        keys = List.copyOf(current);
        main.setLogKeys(keys);
        shards.forEach((name, shard) -> shard.setLogKeys(keysOf(name)));
    }

    /** Stops all collectors and closes the local witnesses. */
    @Override
    public void close() {
        startedShards().forEach(CosignatureCollector::stop);
        main.close();
    }

    private synchronized List<CosignatureCollector> startedShards() {
        return List.copyOf(shards.values());
    }
}

package org.chancery.engine.resolution;

import java.sql.Connection;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.NotCurrent;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.keyvalue.KeyValueRepository;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.ledger.MembershipChange;
import org.chancery.ledger.Sha256;

/**
 * Stores which process governs the cluster, and the changes that its cases allow. A cluster that no process governs
 * needs no resolutions. Only {@code ${adoptResolution}} starts or ends that rule, so administrators cannot.
 *
 * @param connection that of a transaction in the main shard
 */
public record ResolutionRepository(Connection connection) {

    private static final String RESOLUTIONS = "chancery.resolutions";
    private static final String GOVERNANCE = "chancery.governance";
    private static final String PROCESS = "process";

    private static final String START = "start governance";
    private static final String END = "end governance";
    private static final String SHARD = "shard ";

    /** Returns the change as a resolution names it; empty for roles and upgrades, which need none. */
    public static Optional<String> describe(MembershipChange change) {
        return Optional.of(change.changes().stream()
                        .filter(line -> line.matches("(?s)(add|renew|remove) .*"))
                        .map(ResolutionRepository::describeLine)
                        .sorted()
                        .collect(Collectors.joining(", ")))
                .filter(text -> !text.isEmpty());
    }

    /** Names a node by its certificate's fingerprint. The line has been validated. */
    private static String describeLine(String line) {
        String[] words = line.split(" ");
        return words.length < 4
                ? line
                : String.join(
                        " ",
                        words[0],
                        words[1],
                        HexFormat.of().formatHex(Sha256.of(Base64.getDecoder().decode(words[3]))));
    }

    /** Returns a new shard as a resolution names it. */
    public static String describeShard(List<String> jurisdictions) {
        return SHARD + jurisdictions.stream().distinct().sorted().collect(Collectors.joining(" "));
    }

    public Optional<String> findGoverningProcess() {
        return rows().find(GOVERNANCE, PROCESS);
    }

    /** Starts or ends the rule at once. Any other change is allowed once, until the case ends. */
    public void adopt(String change, String process, String rootId) {
        switch (change) {
            case START -> rows().putIfAbsent(GOVERNANCE, PROCESS, process);
            case END -> rows().remove(GOVERNANCE, PROCESS);
            default -> {
                String key = change.startsWith(SHARD)
                        ? describeShard(Stream.of(change.split(" +")).skip(1).toList())
                        : change;
                if (!rows().putIfAbsent(RESOLUTIONS, key, process + " " + rootId)) {
                    rows().replace(RESOLUTIONS, key, process + " " + rootId);
                }
            }
        }
    }

    /** @throws NotPermitted if the cluster is governed, and no open case of that process allows the change */
    public void require(String change) {
        findGoverningProcess().ifPresent(process -> {
            if (rows().find(RESOLUTIONS, change)
                    .map(value -> value.split(" "))
                    .filter(source -> source[0].equals(process)
                            && EngineTransaction.of(connection).isRunning(source[1]))
                    .isEmpty()) {
                throw new NotPermitted("nodes.no-resolution", Map.of("change", change));
            }
        });
    }

    /** Like {@link #require}, and uses the resolution up. Call it in the transaction that makes the change. */
    public void use(String change) {
        require(change);
        if (rows().find(RESOLUTIONS, change).isPresent() && !rows().remove(RESOLUTIONS, change)) {
            throw new NotCurrent(null); // used concurrently
        }
    }

    private KeyValueRepository rows() {
        return new KeyValueRepository(connection);
    }
}

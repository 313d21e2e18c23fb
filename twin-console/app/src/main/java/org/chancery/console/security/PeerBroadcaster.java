package org.chancery.console.security;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to the consoles of the other cluster nodes, if any. No quorum is needed.
 *
 * @param names the names of all members, including this node
 * @param shared whether the other nodes belong to other organisations. It then neither asks nor answers them.
 */
record PeerBroadcaster(Optional<ClusterMessaging> messaging, Supplier<List<String>> names, BooleanSupplier shared) {

    private static final Logger LOG = LoggerFactory.getLogger(PeerBroadcaster.class);

    PeerBroadcaster(Optional<ClusterMessaging> messaging, Supplier<List<String>> names) {
        this(messaging, names, () -> false);
    }

    void registerHandler(String topic, UnaryOperator<byte[]> handler) {
        messaging.ifPresent(cluster -> cluster.registerHandler(
                topic, request -> shared.getAsBoolean() ? new byte[0] : handler.apply(request)));
    }

    /** Sends a request to all peers in parallel, without blocking. An unreachable peer yields an empty result. */
    List<CompletableFuture<Optional<byte[]>>> broadcast(String topic, byte[] request, Duration timeout) {
        return messaging.stream()
                .filter(_ -> !shared.getAsBoolean())
                .flatMap(cluster -> names.get().stream()
                        .filter(name -> !name.equals(cluster.self()))
                        .map(name -> CompletableFuture.supplyAsync(
                                () -> send(cluster, name, topic, request, timeout), Thread::startVirtualThread)))
                .toList();
    }

    private static Optional<byte[]> send(
            ClusterMessaging members, String name, String topic, byte[] request, Duration timeout) {
        try {
            return Optional.of(members.request(name, topic, request, timeout));
        } catch (LedgerException unreachable) {
            LOG.debug("{} did not respond on topic {}", name, topic, unreachable);
            return Optional.empty();
        }
    }
}

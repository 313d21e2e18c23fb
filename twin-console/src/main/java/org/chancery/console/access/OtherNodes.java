package org.chancery.console.access;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to the consoles of the other cluster nodes, if any. No quorum is needed.
 *
 * @param names the names of all members, including this node
 */
record OtherNodes(Optional<Members> members, Supplier<List<String>> names) {

    private static final Logger LOG = LoggerFactory.getLogger(OtherNodes.class);

    void answer(String topic, UnaryOperator<byte[]> answerer) {
        members.ifPresent(others -> others.answer(topic, answerer));
    }

    /** Sends a request to all peers in parallel, without blocking. An unreachable peer yields an empty result. */
    List<CompletableFuture<Optional<byte[]>>> ask(String topic, byte[] question, Duration patience) {
        return members.stream()
                .flatMap(others -> names.get().stream()
                        .filter(name -> !name.equals(others.self()))
                        .map(name -> CompletableFuture.supplyAsync(
                                () -> answerOf(others, name, topic, question, patience), Thread::startVirtualThread)))
                .toList();
    }

    private static Optional<byte[]> answerOf(
            Members members, String name, String topic, byte[] question, Duration patience) {
        try {
            return Optional.of(members.ask(name, topic, question, patience));
        } catch (LedgerException away) {
            LOG.debug("{} did not respond on topic {}", name, topic, away);
            return Optional.empty();
        }
    }
}

package org.chancery.engine.message;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.operaton.RedactedException;
import org.chancery.engine.persistence.CaseLeafRepository;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.shard.JurisdictionMap;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.shard.ShardReplica;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.Leaf;
import org.operaton.bpm.engine.RuntimeService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A background task on a shard's leader. It receives messages from all shards and records the outcomes of this shard's
 * own messages. A failing message or shard does not block unrelated ones. Not thread-safe.
 */
public final class CrossShardMessageRelay implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(CrossShardMessageRelay.class);

    private final ShardContext shard;
    private final TransactionRunner transactions;
    private final CaseMessageCorrelator correlator;
    private final CaseOpener opener;

    /** Failures of the previous run, which are not logged again. */
    private Set<String> failedBefore = Set.of();

    private final Set<String> failed = new HashSet<>();

    public CrossShardMessageRelay(
            ShardContext shard,
            TransactionRunner transactions,
            RuntimeService runtime,
            DeploymentResourceCache files,
            CaseOpener opener,
            InstantSource clock) {
        this.opener = opener;
        this.shard = shard;
        this.transactions = transactions;
        this.correlator = new CaseMessageCorrelator(transactions, runtime, files, clock);
    }

    @Override
    public void run() {
        failedBefore = Set.copyOf(failed);
        failed.clear();
        shard.replicas().all().forEach(from -> attempt("the shard " + from.name(), () -> receiveFrom(from)));
        outgoing(shard.replica()).stream()
                .filter(envelope -> ownsCase(envelope.sender()))
                .forEach(envelope -> attempt("the message " + envelope.id(), () -> acknowledge(envelope)));
    }

    private void receiveFrom(ShardReplica from) {
        List<CaseMessage> due = new ArrayList<>();
        outgoing(from).stream()
                .filter(envelope -> responsibleShard(envelope).equals(shard.name())
                        && findOutcome(shard.replica(), envelope).isEmpty())
                .forEach(envelope ->
                        attempt("the message " + envelope.id(), () -> due.add(CaseMessage.read(from, envelope))));
        due.removeIf(message -> !(message.opens()
                ? shard.replica().ledger().memberScope().ownsService(message.name())
                : ownsCase(message.recipient())));
        due.sort(CaseMessage.SEND_ORDER);
        Set<List<String>> blockedQueues = new HashSet<>(); // preserves order per recipient and message name
        for (CaseMessage message : due) {
            List<String> queue = List.of(message.recipient(), message.name());
            attempt("the message " + message.id(), () -> {
                if (message.opens()) {
                    opener.open(from, message);
                } else if (blockedQueues.add(queue) && correlator.tryDeliver(from, message)) {
                    blockedQueues.remove(queue);
                }
            });
        }
    }

    private void acknowledge(MailboxRepository.Envelope envelope) {
        shard.replicas()
                .find(responsibleShard(envelope))
                .ifPresent(
                        to -> findOutcome(to, envelope).ifPresent(outcomeId -> acknowledge(envelope, to, outcomeId)));
    }

    private void acknowledge(MailboxRepository.Envelope envelope, ShardReplica to, UUID outcomeId) {
        CaseMessage message = CaseMessage.read(shard.replica(), envelope);
        Leaf outcomeLeaf =
                to.ledger().leaf(to.ledger().find(outcomeId).orElseThrow().index());
        Optional<String> opened = message.opens()
                ? to.read(rows -> new CaseLeafRepository(rows).findSingleCase(outcomeLeaf.index()))
                : Optional.empty();
        transactions.run(connection -> {
            boolean first = new MailboxRepository(connection).dequeue(envelope.id());
            if (first) {
                CaseEntity file = new CaseRepository(connection)
                        .findByNumber(envelope.sender())
                        .orElseThrow();
                CaseEventRecorder sender = new CaseEventRecorder(connection, file.rootId());
                BusinessTransition transition = message.findRejection(to, outcomeLeaf)
                        .map(reason -> sender.newTransition("message-returned").with("reason", reason))
                        .orElseGet(() -> sender.newTransition("message-delivered"));
                opened.ifPresent(number -> transition.withPrivateValue(CaseMessage.OTHER_CASE, number));
                sender.add(to.cite(outcomeLeaf, message.annotate(transition)));
            }
            return first;
        });
    }

    private boolean ownsCase(String number) {
        return transactions.run(connection -> OwnedRows.ownsCase(connection, number));
    }

    private String responsibleShard(MailboxRepository.Envelope envelope) {
        return shard.replicas()
                .find(envelope.shard())
                .map(ShardReplica::name)
                .orElseGet(
                        () -> envelope.responsibleShard(shard.replicas().main().read(JurisdictionMap::read)));
    }

    private static List<MailboxRepository.Envelope> outgoing(ShardReplica from) {
        return from.read(rows -> new MailboxRepository(rows).outgoing());
    }

    private static Optional<UUID> findOutcome(ShardReplica to, MailboxRepository.Envelope envelope) {
        return to.read(rows -> new MailboxRepository(rows).findOutcome(envelope.id()));
    }

    private void attempt(String subject, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            if (failed.add(subject) && !failedBefore.contains(subject)) {
                LOG.warn(
                        "Message delivery in {} is blocked by {}. Nothing is lost; it will be retried",
                        shard.name(),
                        subject,
                        RedactedException.of(e));
            }
        }
    }
}

package org.chancery.engine.message;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.NeutralFailure;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.engine.shard.Jurisdictions;
import org.chancery.engine.shard.OwnShard;
import org.chancery.engine.shard.ShardCopy;
import org.chancery.ledger.Leaf;
import org.operaton.bpm.engine.RuntimeService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A background task on a shard's leader. It receives messages from all shards and records the outcomes of this shard's
 * own messages. A failing message or shard does not block unrelated ones. Not thread-safe.
 */
public final class PostRound implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(PostRound.class);

    private final OwnShard shard;
    private final Transactions transactions;
    private final Receiving receiving;

    /** Failures of the previous run, which are not logged again. */
    private Set<String> failedBefore = Set.of();

    private final Set<String> failed = new HashSet<>();

    public PostRound(
            OwnShard shard,
            Transactions transactions,
            RuntimeService runtime,
            DeployedFiles files,
            InstantSource clock) {
        this.shard = shard;
        this.transactions = transactions;
        this.receiving = new Receiving(transactions, runtime, files, clock);
    }

    @Override
    public void run() {
        failedBefore = Set.copyOf(failed);
        failed.clear();
        shard.copies().all().forEach(from -> attempt("the shard " + from.name(), () -> takeIn(from)));
        outgoing(shard.copy()).forEach(envelope -> attempt("the message " + envelope.id(), () -> settle(envelope)));
    }

    private void takeIn(ShardCopy from) {
        List<Message> due = new ArrayList<>();
        outgoing(from).stream()
                .filter(envelope -> answering(envelope).equals(shard.name())
                        && answer(shard.copy(), envelope).isEmpty())
                .forEach(envelope ->
                        attempt("the message " + envelope.id(), () -> due.add(Message.read(from, envelope))));
        due.sort(Message.AS_SENT);
        Set<List<String>> heldUp = new HashSet<>(); // preserves order per recipient and message name
        for (Message message : due) {
            List<String> queue = List.of(message.recipient(), message.name());
            attempt("the message " + message.id(), () -> {
                if (heldUp.add(queue) && receiving.offer(from, message)) {
                    heldUp.remove(queue);
                }
            });
        }
    }

    private void settle(Mailboxes.Envelope envelope) {
        shard.copies()
                .find(answering(envelope))
                .ifPresent(to -> answer(to, envelope).ifPresent(answer -> settle(envelope, to, answer)));
    }

    private void settle(Mailboxes.Envelope envelope, ShardCopy to, UUID answer) {
        Message message = Message.read(shard.copy(), envelope);
        Leaf answered = to.ledger().leaf(to.ledger().find(answer).orElseThrow().index());
        transactions.run(connection -> {
            boolean first = new Mailboxes(connection).settle(envelope.id());
            if (first) {
                CaseFile file =
                        new CaseTable(connection).byNumber(envelope.sender()).orElseThrow();
                CaseTransitions sender = new CaseTransitions(connection, file.rootId());
                Transition told = message.refusalIn(to, answered)
                        .map(reason -> sender.of("message-returned").with("reason", reason))
                        .orElseGet(() -> sender.of("message-delivered"));
                sender.add(to.cite(answered, message.toldBy(told)));
            }
            return first;
        });
    }

    private String answering(Mailboxes.Envelope envelope) {
        return shard.copies()
                .find(envelope.shard())
                .map(ShardCopy::name)
                .orElseGet(() -> envelope.answeredBy(shard.copies().main().read(Jurisdictions::read)));
    }

    private static List<Mailboxes.Envelope> outgoing(ShardCopy from) {
        return from.read(rows -> new Mailboxes(rows).outgoing());
    }

    private static Optional<UUID> answer(ShardCopy to, Mailboxes.Envelope envelope) {
        return to.read(rows -> new Mailboxes(rows).answerTo(envelope.id()));
    }

    private void attempt(String what, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            if (failed.add(what) && !failedBefore.contains(what)) {
                LOG.warn(
                        "Message delivery in {} is blocked by {}. Nothing is lost; it will be retried",
                        shard.name(),
                        what,
                        NeutralFailure.of(e));
            }
        }
    }
}

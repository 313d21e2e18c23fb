package org.chancery.engine.message;

import java.sql.Connection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.value.CaseValueCodec;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.scripting.ExpressionScope;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.shard.ShardIdScheme;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.model.MessageDeclarations;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.delegate.JavaDelegate;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/** Implements {@code ${sendMessage}}. The message is sent if and only if the sender's transaction commits. */
public final class SendMessageDelegate implements JavaDelegate {

    private final ShardContext shard;
    private final Function<DelegateExecution, Optional<String>> cases;

    /** @param cases resolves an execution to its case number */
    public SendMessageDelegate(ShardContext shard, Function<DelegateExecution, Optional<String>> cases) {
        this.shard = shard;
        this.cases = cases;
    }

    @Override
    public void execute(DelegateExecution execution) {
        Connection connection = CommandTransactionRunner.connection();
        MessageDeclarations model = shard.replica()
                .models()
                .files()
                .process(execution.getProcessDefinitionId())
                .messaging();
        MessageDeclarations.OutgoingMessage sending = model.outgoing().get(execution.getCurrentActivityId());
        String recipient = values(execution, Set.of(sending.recipient()))
                .getOrDefault(sending.recipient(), "")
                .toString()
                .strip()
                .toUpperCase(Locale.ROOT);
        MailboxRepository.Envelope envelope = new MailboxRepository.Envelope(
                RecordId.format(UUID.randomUUID()),
                cases.apply(execution).orElseThrow(() -> new IllegalStateException("only cases can send messages")),
                ShardIdScheme.shardOfCase(recipient));
        new MailboxRepository(connection).enqueue(envelope);
        CaseEventRecorder sender =
                new CaseEventRecorder(connection, ((ExecutionEntity) execution).getRootProcessInstanceId());
        Map<String, Object> fields = values(execution, model.fieldsAt(execution.getCurrentActivityId()));
        sender.add(CaseMessage.sentTransition(sender, envelope, sending.name(), recipient, fields)
                .with(
                        "shard",
                        envelope.responsibleShard(
                                shard.jurisdictions(connection)))); // a known shard name, never user input
    }

    private static Map<String, Object> values(DelegateExecution execution, Set<String> names) {
        Map<String, Object> values = new HashMap<>();
        ExpressionScope scope = new ExpressionScope(execution);
        for (String name : names) {
            Optional.ofNullable(scope.read(name)).ifPresent(value -> values.put(name, CaseValueCodec.encode(value)));
            scope.requireNothingPersonal(name);
        }
        return values;
    }
}

package org.chancery.engine.trial;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
import org.chancery.ledger.Roster;

/** Cluster messaging for one member whose peers are only request handlers. {@code voter-1} is the leader. */
public class TrialLine implements Members {

    private final String self;
    private final Map<String, UnaryOperator<byte[]>> answerers;

    /** @param answerers request handlers by member and topic, shared by all members in a test */
    public TrialLine(String self, Map<String, UnaryOperator<byte[]>> answerers) {
        this.self = self;
        this.answerers = answerers;
    }

    @Override
    public String self() {
        return self;
    }

    @Override
    public Roster roster() {
        throw new IllegalStateException("the nodes of this trial do not change");
    }

    @Override
    public Optional<String> leader() {
        return Optional.of("voter-1");
    }

    @Override
    public boolean confirmsLead() {
        return leader().filter(self::equals).isPresent();
    }

    @Override
    public byte[] ask(String member, String topic, byte[] question, Duration patience) {
        return Optional.ofNullable(answerers.get(member + topic))
                .orElseThrow(() -> new LedgerException.Unavailable("dead", null))
                .apply(question);
    }

    @Override
    public void answer(String topic, UnaryOperator<byte[]> answerer) {
        answerers.put(self + topic, answerer);
    }

    @Override
    public void mayLead(boolean can) {}

    @Override
    public void reads(int form) {}

    @Override
    public void handOver() {}
}

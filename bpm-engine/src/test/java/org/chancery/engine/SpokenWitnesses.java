package org.chancery.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Head;
import org.chancery.ledger.Judge;
import org.chancery.ledger.JudgeSilence;
import org.chancery.ledger.Judgement;
import org.chancery.ledger.Lawfulness;
import org.chancery.ledger.Sealing;
import org.chancery.ledger.WitnessStatus;
import org.chancery.ledger.Witnesses;

/** Witnesses whose signatures and statements are set by the test. */
final class SpokenWitnesses implements Witnesses {

    static final Instant AT = Instant.parse("2026-03-02T02:00:00Z");
    static final String TROUBLE = "It cannot be reached";

    private final List<WitnessStatus> status = new ArrayList<>();
    private final List<Lawfulness> statements = new ArrayList<>();

    /**
     * Adds a witness.
     *
     * @param size the number of entries it has cosigned and checked; 0 if it has signed nothing
     */
    SpokenWitnesses with(String name, long size, Optional<JudgeSilence> silence, Stream<List<Judgement>> findings) {
        Head head = new Head(size, new Hash(new byte[Hash.LENGTH]));
        Optional<Instant> at = size == 0 ? Optional.empty() : Optional.of(AT);
        status.add(new WitnessStatus(name, name + "+key", head, at, 0, Optional.of(TROUBLE), silence));
        if (size > 0) {
            statements.add(new Lawfulness(
                    name + "/lawfulness",
                    name + "/lawfulness+key",
                    head,
                    AT,
                    findings.flatMap(List::stream).toList(),
                    name));
        }
        return this;
    }

    @Override
    public List<WitnessStatus> status() {
        return status;
    }

    @Override
    public List<Lawfulness> lawfulness() {
        return statements;
    }

    @Override
    public Optional<Checkpoint> cosigned(long size, Duration patience) {
        return Optional.empty();
    }

    @Override
    public void judge(Supplier<Judge> judges) {
        throw new UnsupportedOperationException("what they say is said");
    }

    @Override
    public Sealing sealing(String caseName, long lastLeaf) {
        return Sealing.nobody();
    }

    @Override
    public Optional<String> certificates(String caseName, long lastLeaf) {
        return Optional.empty();
    }
}

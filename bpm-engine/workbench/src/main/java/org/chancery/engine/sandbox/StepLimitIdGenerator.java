package org.chancery.engine.sandbox;

import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.operaton.bpm.engine.BadUserRequestException;
import org.operaton.bpm.engine.impl.cfg.IdGenerator;

/**
 * Aborts a model that does not terminate. Every step, instance, job and variable change needs an id, so counting ids
 * also stops a loop inside a single command. Not thread-safe.
 */
final class StepLimitIdGenerator implements IdGenerator {

    /** A complete business registration needs fewer than a thousand. */
    private static final int MAX_IDS = 20_000;

    private final long series = UUID.randomUUID().getMostSignificantBits();
    private final BooleanSupplier ledgerFull;
    private long last;
    private int issued;
    private boolean exceeded;

    /** @param ledgerFull whether the ledger is full */
    StepLimitIdGenerator(BooleanSupplier ledgerFull) {
        this.ledgerFull = ledgerFull;
    }

    void reset() {
        issued = 0;
        exceeded = false;
    }

    boolean isExceeded() {
        return exceeded;
    }

    @Override
    public String getNextId() {
        exceeded |= ++issued > MAX_IDS
                || ledgerFull.getAsBoolean()
                || Thread.currentThread().isInterrupted();
        if (exceeded) { // an exception type that the engine does not log as an error
            throw new BadUserRequestException("the scenario does not terminate");
        }
        return new UUID(series, ++last).toString(); // sequential, so that ordering by id is deterministic
    }
}

package org.chancery.engine.throwaway;

import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.operaton.bpm.engine.BadUserRequestException;
import org.operaton.bpm.engine.impl.cfg.IdGenerator;

/**
 * Aborts a model that does not terminate. Every step, instance, job and variable change needs an id, so counting ids
 * also stops a loop inside a single command. Not thread-safe.
 */
final class Fuse implements IdGenerator {

    /** A complete business registration needs fewer than a thousand. */
    private static final int MOST_IDS = 20_000;

    private final long series = UUID.randomUUID().getMostSignificantBits();
    private final BooleanSupplier full;
    private long last;
    private int given;
    private boolean blown;

    /** @param full whether the ledger is full */
    Fuse(BooleanSupplier full) {
        this.full = full;
    }

    void renew() {
        given = 0;
        blown = false;
    }

    boolean isBlown() {
        return blown;
    }

    @Override
    public String getNextId() {
        blown |= ++given > MOST_IDS
                || full.getAsBoolean()
                || Thread.currentThread().isInterrupted();
        if (blown) { // an exception type that the engine does not log as an error
            throw new BadUserRequestException("the scenario does not terminate");
        }
        return new UUID(series, ++last).toString(); // sequential, so that ordering by id is deterministic
    }
}

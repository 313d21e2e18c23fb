package org.chancery.engine.throwaway;

import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.operaton.bpm.engine.BadUserRequestException;
import org.operaton.bpm.engine.impl.cfg.IdGenerator;

/**
 * Ends a model that does not end. Every step, instance, job and change of a variable asks for an id, also in the middle
 * of one command, so this is where they are counted. For one thread at a time.
 */
final class Fuse implements IdGenerator {

    /** A whole case of P01 takes under a thousand. */
    private static final int MOST_IDS = 20_000;

    private final long series = UUID.randomUUID().getMostSignificantBits();
    private final BooleanSupplier full;
    private long last;
    private int given;
    private boolean blown;

    /** @param full whether there is no room for more records */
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
        if (blown) { // of a kind that the engine does not log as an error
            throw new BadUserRequestException("the scenario does not terminate");
        }
        return new UUID(series, ++last).toString(); // in order, so that what is sorted by id is the same in each run
    }
}

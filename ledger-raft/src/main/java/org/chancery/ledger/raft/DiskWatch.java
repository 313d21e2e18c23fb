package org.chancery.ledger.raft;

import java.util.concurrent.TimeUnit;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.LedgerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Protects a cluster voter from a full disk. Below the minimum, the voter transfers leadership and continues as a
 * follower. When space is nearly exhausted, it is stopped cleanly before a log write can fail, and restarted once there
 * is space. It still has everything it acknowledged, so it can vote at once and catch up. The others continue if they
 * are a majority; a leader that could not transfer leadership keeps running, since it records nothing.
 */
final class DiskWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);
    private static final long PACE_MILLIS = 500;

    private final DiskSpace disk;
    private final VoterSlot slot;
    private final LocalGroup group;
    private final Thread thread =
            Thread.ofPlatform().daemon().name("disk-watch").unstarted(this::run);
    private boolean aside;
    private volatile boolean closed;

    /** @param group stops and starts the voter */
    DiskWatch(DiskSpace disk, VoterSlot slot, LocalGroup group) {
        this.disk = disk;
        this.slot = slot;
        this.group = group;
    }

    void start() {
        thread.start();
    }

    private void run() {
        while (!closed) {
            try {
                turn();
            } catch (RuntimeException e) { // retry after any failure
                LOG.warn("Could not suspend or resume {} after a change in disk space; retrying", slot.id(), e);
            }
            try {
                TimeUnit.MILLISECONDS.sleep(PACE_MILLIS);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /** Synchronised so that no check is in progress when {@link #close} returns. */
    private synchronized void turn() {
        if (closed) {
            return;
        }
        boolean room = !disk.isLow();
        slot.questions().hasRoom(room);
        if (aside && room) {
            group.start(slot.id());
            aside = false;
            LOG.info("{} has resumed: its disk has space again", slot.id());
        } else if (!aside && disk.isSpent() && !leads()) {
            aside = true;
            LOG.error("{} is suspended until its disk has space: {}. Nothing is lost", slot.id(), disk.words());
            slot.refused(new LedgerException.Unavailable(
                    slot.id() + " is suspended until its disk has space: " + disk.words(), null));
            group.stop(slot.id());
        }
    }

    private boolean leads() {
        return slot.running()
                .filter(running -> running.voter().ledger().getInfo().isLeader())
                .isPresent();
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        thread.interrupt();
    }
}

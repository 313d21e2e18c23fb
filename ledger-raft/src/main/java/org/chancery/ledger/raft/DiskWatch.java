package org.chancery.ledger.raft;

import java.util.concurrent.TimeUnit;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.LedgerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What becomes of a cluster's voter whose disk runs full while others have room. Below the floor it gives the lead away
 * and goes on following. When next to nothing is left it stands aside: it is stopped, as for a restart, before a write of
 * its log can fail, and started when there is room. It has all that it acknowledged, so it may vote again at once, and
 * copies what it missed. The others go on meanwhile if they are a majority; a leader that nobody could relieve stays, since
 * it records nothing.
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
            } catch (RuntimeException e) { // it is tried again, whatever it was
                LOG.warn("Could not suspend or resume {} after a change in disk space; retrying", slot.id(), e);
            }
            try {
                TimeUnit.MILLISECONDS.sleep(PACE_MILLIS);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /** Never half-way when {@link #close} comes back. */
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

package org.chancery.engine.replay;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents a node with known row differences from leading while a healthy peer exists: a voter that can write and has
 * no known differences. Without one, the node may still lead, since a leader is needed to record the restoration.
 * Health does not depend on who leads, so leadership does not oscillate.
 *
 * <p>Polls on its own thread, so an unresponsive member blocks neither replay nor the integrity scan.
 */
final class StandingBack implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StandingBack.class);
    private static final String TOPIC = "sound";
    private static final byte[] YES = {1};
    private static final byte[] NO = {0};
    private static final Duration ANSWER = Duration.ofSeconds(2);
    private static final long PACE_MILLIS = 250;

    private final Members members;
    private final Lead lead;
    private final BooleanSupplier differs;
    private final CountDownLatch closed = new CountDownLatch(1);
    private boolean back;

    private StandingBack(Members members, Lead lead, BooleanSupplier differs) {
        this.members = members;
        this.lead = lead;
        this.differs = differs;
    }

    /** @param differs whether this node's database is known to differ from the ledger; must not block */
    static StandingBack start(Members members, Lead lead, BooleanSupplier differs) {
        StandingBack started = new StandingBack(members, lead, differs);
        members.answer(TOPIC, question -> lead.canAct() && !differs.getAsBoolean() ? YES : NO);
        Thread.ofPlatform().name("standing-back").daemon().start(started::run);
        return started;
    }

    private void run() {
        try {
            while (!closed.await(PACE_MILLIS, TimeUnit.MILLISECONDS)) {
                turn();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void turn() {
        boolean now = differs.getAsBoolean() && anotherIsSound();
        if (now && !back) {
            LOG.warn("This node yields leadership while its database differs from the ledger");
        } else if (back && !now) {
            LOG.info("This node may lead again: its rows match the ledger, or no healthy node is available");
        }
        back = now;
        lead.standBack(now);
    }

    private boolean anotherIsSound() {
        return members.roster().nodes().stream()
                .filter(node -> node.votes() && !node.id().equals(members.self()))
                .anyMatch(node -> isSound(node.id()));
    }

    /** A node without an engine does not respond. */
    private boolean isSound(String member) {
        try {
            return Arrays.equals(YES, members.ask(member, TOPIC, new byte[0], ANSWER));
        } catch (LedgerException away) {
            return false;
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}

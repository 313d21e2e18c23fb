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
 * Keeps a node whose rows are known to differ from leading, for as long as a sound one is there: one that votes, can act,
 * and knows of no difference. Without one it may lead as ever, since somebody must record that rows are restored. Whether a
 * node is sound does not depend on who leads, so the lead does not go round. Asks on a thread of its own: a silent member
 * must hold up neither replay nor the comparison.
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

    /** @param differs whether this node's database is known not to be what the ledger says; must not wait */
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

    /** One without an engine does not answer. */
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

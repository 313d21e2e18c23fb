package org.chancery.engine.recovery;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents a node with known row differences, or whose case projection is recovering, from leading while a healthy peer exists: a voter that can write and has
 * no known differences. Without one, the node may still lead, since a leader is needed to record the restoration.
 * Health does not depend on who leads, so leadership does not oscillate.
 *
 * <p>Polls on its own thread, so an unresponsive member blocks neither replay nor the integrity scan.
 */
final class LeaderEligibilityMonitor implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderEligibilityMonitor.class);
    private static final String TOPIC = "sound";
    private static final byte[] YES = {1};
    private static final byte[] NO = {0};
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);
    private static final long POLL_MILLIS = 250;

    private final ClusterMessaging members;
    private final LeadershipCandidacy candidacy;
    private final BooleanSupplier differs;
    private final CountDownLatch closed = new CountDownLatch(1);
    private boolean yielding;

    private LeaderEligibilityMonitor(ClusterMessaging members, LeadershipCandidacy candidacy, BooleanSupplier differs) {
        this.members = members;
        this.candidacy = candidacy;
        this.differs = differs;
    }

    /** @param differs whether this node's database or projection may differ from the ledger; must not block */
    static LeaderEligibilityMonitor start(
            ClusterMessaging members, LeadershipCandidacy candidacy, BooleanSupplier differs) {
        LeaderEligibilityMonitor monitor = new LeaderEligibilityMonitor(members, candidacy, differs);
        members.registerHandler(TOPIC, request -> candidacy.canWrite() && !differs.getAsBoolean() ? YES : NO);
        DaemonThreads.named("leader-eligibility").start(monitor::run);
        return monitor;
    }

    private void run() {
        try {
            while (!closed.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                poll();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void poll() {
        boolean shouldYield = differs.getAsBoolean() && hasHealthyPeer();
        if (shouldYield && !yielding) {
            LOG.warn(
                    "This node yields leadership while its database differs from the ledger, or its case projection is checked or rebuilt");
        } else if (yielding && !shouldYield) {
            LOG.info("This node may lead again: its rows match the ledger, or no healthy node is available");
        }
        yielding = shouldYield;
        candidacy.setYielding(shouldYield);
    }

    private boolean hasHealthyPeer() {
        return members.membership().nodes().stream()
                .filter(node -> node.votes() && !node.id().equals(members.self()))
                .anyMatch(node -> isHealthy(node.id()));
    }

    /** A node without an engine does not respond. */
    private boolean isHealthy(String member) {
        try {
            return Arrays.equals(YES, members.request(member, TOPIC, new byte[0], REQUEST_TIMEOUT));
        } catch (LedgerException unreachable) {
            return false;
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}

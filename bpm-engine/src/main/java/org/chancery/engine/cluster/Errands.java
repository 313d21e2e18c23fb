package org.chancery.engine.cluster;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.EngineException;
import org.chancery.engine.identity.Trace;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards commands to the leader. If the leader fails or loses leadership, the command is retried on the next leader,
 * which deduplicates it by id. The caller only notices a delay.
 */
final class Errands {

    private static final Logger LOG = LoggerFactory.getLogger(Errands.class);

    /** The messaging topic for forwarded commands. */
    static final String TOPIC = "act";

    /** Covers a failover: an election and opening the new leader's gate take about three seconds. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    /** A stopped or partitioned leader does not respond, so the leader is looked up again after this time. */
    private static final Duration ANSWER = Duration.ofSeconds(2);

    /** Time limit while the leader is unchanged. A command may wait for keys and for its record. */
    private static final Duration LONGEST = Duration.ofSeconds(30);

    private static final long LOOK_AGAIN_MILLIS = 50;

    /** Marks a local commit, which is already visible and whose trace the gate has logged. */
    private static final long OWN_COMMIT = 0;

    private final Members members;
    private final ActDesk own;
    private final Clustered.Replay replay;

    Errands(Members members, ActDesk own, Clustered.Replay replay) {
        this.members = members;
        this.own = own;
        this.replay = replay;
    }

    /**
     * Executes a command on the leader. Its changes are readable on this node when this returns.
     *
     * @throws EngineException.UnknownOutcome if the outcome could not be determined in time, or the changes are not
     *     visible on this node, where a caller would miss them and repeat the command
     * @throws EngineException for any other rejection; nothing was changed
     */
    String perform(Act act) {
        if (act.needsOwnState() && replay.hasDiverged()) {
            throw new EngineException.Diverged(null);
        }
        UUID id = UUID.randomUUID();
        Wire.Answer answer = answered(new Wire.Errand(id, act));
        if (!replay.await(answer.size()) && act.needsOwnState()) {
            throw new EngineException.UnknownOutcome(id, null);
        }
        if (answer.size() > OWN_COMMIT) {
            own.record(id).ifPresent(Trace::recorded);
        }
        return answer.told();
    }

    private Wire.Answer answered(Wire.Errand errand) {
        UUID id = errand.id();
        long begun = System.nanoTime();
        long end = begun + PATIENCE.toNanos();
        boolean doubt = false;
        for (boolean again = false; ; again = true) {
            try {
                return once(errand, !again);
            } catch (Unanswered e) {
                if (!doubt) {
                    LOG.info("{}; retrying on the current leader", e.getMessage());
                }
                doubt = true;
                boolean slow = members.leader().filter(e.asked::equals).isPresent();
                giveUp(slow ? begun + LONGEST.toNanos() : end, new EngineException.UnknownOutcome(id, e));
            } catch (EngineException.UnknownOutcome e) {
                doubt = true;
                giveUp(end, new EngineException.UnknownOutcome(id, e));
            } catch (EngineException.NotCurrent | EngineException.NoQuorum | EngineException.DiskFull e) {
                giveUp(end, doubt ? new EngineException.UnknownOutcome(id, e) : e);
            }
        }
    }

    private static void giveUp(long end, EngineException last) {
        if (System.nanoTime() > end) {
            throw last;
        }
        try {
            TimeUnit.MILLISECONDS.sleep(LOOK_AGAIN_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw last;
        }
    }

    private Wire.Answer once(Wire.Errand errand, boolean fresh) {
        Optional<String> leader = members.leader();
        if (leader.isEmpty()) {
            throw own.isFull() ? new EngineException.DiskFull(null) : new EngineException.NoQuorum(null);
        }
        if (leader.get().equals(members.self())) {
            return new Wire.Answer(own.perform(errand, fresh), OWN_COMMIT);
        }
        return Wire.answer(ask(leader.get(), errand));
    }

    private byte[] ask(String leader, Wire.Errand errand) {
        try {
            return members.ask(leader, TOPIC, Wire.write(errand, own.newestTerm()), ANSWER);
        } catch (LedgerException e) {
            throw new Unanswered(leader, e);
        }
    }

    /** The leader did not respond, so it may or may not have executed the command. */
    private static final class Unanswered extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final String asked;

        private Unanswered(String asked, LedgerException cause) {
            super(cause.getMessage(), cause);
            this.asked = asked;
        }
    }
}

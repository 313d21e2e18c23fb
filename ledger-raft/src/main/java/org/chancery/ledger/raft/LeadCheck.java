package org.chancery.ledger.raft;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;

/**
 * Implements {@link Members#confirmsLead}. Ratis's read index is unsuitable: it never reconfirms an index, and the
 * index of a partitioned leader does not change.
 */
final class LeadCheck {

    private static final String TERM = "term";
    private static final Duration PATIENCE = Duration.ofMillis(500);

    private final Members members;
    private final Supplier<Optional<RaftServer.Division>> group;
    private final Executor asking;

    /** Registers the handler for peers' term requests. */
    LeadCheck(Members members, Supplier<Optional<RaftServer.Division>> group, Executor asking) {
        this.members = members;
        this.group = group;
        this.asking = asking;
        members.answer(
                TERM,
                question -> ByteBuffer.allocate(Long.BYTES)
                        .putLong(group.get().orElseThrow().getInfo().getCurrentTerm())
                        .array());
    }

    boolean confirms() {
        try {
            Optional<RaftServer.Division> own = group.get();
            return own.isPresent() && confirms(own.get());
        } catch (LedgerException.Unavailable beingStopped) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean confirms(RaftServer.Division own) throws InterruptedException {
        long term = own.getInfo().getCurrentTerm();
        boolean twoMajorities = !own.getRaftConf().getPreviousPeers().isEmpty(); // briefly, during a membership change
        if (!own.getInfo().isLeaderReady() || twoMajorities) {
            return false;
        }
        Collection<RaftPeer> voters = own.getRaftConf().getCurrentPeers();
        BlockingQueue<Boolean> answers = new LinkedBlockingQueue<>();
        voters.forEach(voter ->
                asking.execute(() -> answers.add(knowsNoLater(voter.getId().toString(), term))));
        long end = System.nanoTime() + PATIENCE.toNanos();
        int lacking = voters.size() / 2 + 1;
        for (int heard = 0; heard < voters.size() && lacking > 0; heard++) {
            if (Boolean.TRUE.equals(answers.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS))) {
                lacking--;
            }
        }
        return lacking == 0 && own.getInfo().getCurrentTerm() == term;
    }

    private boolean knowsNoLater(String voter, long term) {
        try {
            return voter.equals(members.self())
                    || ByteBuffer.wrap(members.ask(voter, TERM, new byte[0], PATIENCE))
                                    .getLong()
                            <= term;
        } catch (LedgerException away) {
            return false;
        }
    }
}

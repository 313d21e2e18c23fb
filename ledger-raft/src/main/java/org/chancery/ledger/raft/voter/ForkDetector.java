package org.chancery.ledger.raft.voter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.ByzantineQuorum;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.raft.consensus.RaftVoter;
import org.chancery.ledger.raft.consortium.ConsortiumFilter;
import org.chancery.ledger.raft.subjectkeys.SubjectKeyComparator;
import org.chancery.ledger.raft.subjectkeys.SubjectKeyTable;
import org.chancery.ledger.raft.transport.LeafTransfer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this voter's log and subject keys with those of the other organisations. A lying leader can commit different entries on different
 * voters, and Raft does not notice that.
 *
 * <p>A peer may lie about its log, so one that differs is only reported. Once more differ than the roster tolerates liars,
 * an honest one is among them, and this voter stops. Thread-safe, with one thread for each peer.
 */
final class ForkDetector {

    private static final Logger LOG = LoggerFactory.getLogger(ForkDetector.class);

    private final RaftVoter voter;
    private final SubjectKeyTable keys;
    private final Map<String, SubjectKeyComparator> keyComparators = new ConcurrentHashMap<>();
    private final ConsortiumFilter consortium;
    private final Consumer<LedgerException> stop;

    /** The peers whose logs differ. */
    private final Set<String> forks = new ConcurrentSkipListSet<>();

    /** @param stop stops the voter for this reason */
    ForkDetector(RaftVoter voter, SubjectKeyTable keys, ConsortiumFilter consortium, Consumer<LedgerException> stop) {
        this.keys = keys;
        this.voter = voter;
        this.consortium = consortium;
        this.stop = stop;
    }

    /** @param head what the peer has just reported */
    void compare(String peer, TreeHead head) {
        Optional<MemberRoster> roster = consortium.roster().filter(MemberRoster::isShared);
        if (roster.flatMap(members -> members.findByNode(peer)).isEmpty()) {
            return;
        }
        long size = Math.min(head.size(), voter.store().size());
        boolean sameLog = size == head.size() ? voter.store().root(size).equals(head.root()) : agrees(peer, size);
        if (sameLog && hasSameKeys(peer)) {
            forks.remove(peer);
            return;
        }
        if (!forks.contains(peer)) {
            if (sameLog) {
                consortium.addFork(placeholder(peer, size), peer + " reports other subject keys than this node has");
            } else {
                keepEvidence(peer, findFirstDifference(peer, size));
            }
            forks.add(peer);
        }
        if (forks.size()
                > ByzantineQuorum.toleratedLiars(roster.orElseThrow().members().size())) {
            String reason = "This node has stopped, because the logs or keys of " + String.join(" and ", forks)
                    + " differ from its own. Nothing that has a receipt is lost. Recover together with the other"
                    + " organisations (docs/how-to/share-a-ledger.md)";
            LOG.error(reason);
            consortium.confirmFork(reason);
            stop.accept(new LedgerException.Unavailable(reason));
        }
    }

    private boolean hasSameKeys(String peer) {
        try {
            return !keyComparators
                    .computeIfAbsent(
                            peer,
                            _ -> new SubjectKeyComparator(
                                    keys, voter.peersOf(voter.membership().subjectKeyGroup()), peer))
                    .compareNext();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stands for evidence that is not an entry, or that the peer withholds. */
    private static Leaf placeholder(String peer, long index) {
        return new Leaf(index, 0, new UUID(0, 0), peer.getBytes(StandardCharsets.UTF_8), new byte[0]);
    }

    private boolean agrees(String peer, long size) {
        try {
            return LeafTransfer.fetchRoot(source(), ByteString.copyFromUtf8(peer), size)
                    .equals(voter.store().root(size));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long findFirstDifference(String peer, long differentSize) {
        long same = 0;
        long different = differentSize;
        while (different - same > 1) {
            long middle = (same + different) >>> 1;
            if (agrees(peer, middle)) {
                same = middle;
            } else {
                different = middle;
            }
        }
        return same;
    }

    private void keepEvidence(String peer, long index) {
        Leaf own = voter.store().leaf(index);
        Leaf other;
        try {
            other = LeafTransfer.fetchLeaves(source(), ByteString.copyFromUtf8(peer), index)
                    .getFirst();
        } catch (IOException | RuntimeException withheld) {
            other = placeholder(peer, index);
        }
        consortium.addFork(
                other,
                "%s reports another entry %d, of term %d. This node has %s there, of term %d"
                        .formatted(peer, index, other.term(), own.id(), own.term()));
    }

    private LeafTransfer.Source source() {
        return voter.peersOf(voter.membership().ledgerGroup());
    }
}

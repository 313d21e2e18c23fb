package org.chancery.ledger.raft;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.MalformedTextException;

/**
 * The running voter being backed up, possibly in another process. Ledgers are addressed by name, the main one by
 * {@link #MAIN}.
 *
 * @param majority time to wait for a quorum
 */
record BackupSource(VoterSlot slot, Membership membership, MemberLines lines, Duration majority) {

    /** Not a valid side ledger name. */
    static final String MAIN = "";

    static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final long LOOK_AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    ByteString peer() {
        return ByteString.copyFromUtf8(slot.id());
    }

    RaftGroupId group(String ledger) {
        return ledger.equals(MAIN) ? membership.ledgerGroup() : membership.sideGroup(ledger);
    }

    LeafCopy.Source of(RaftGroupId group) {
        return (peer, request) -> lines.ask(group, RaftPeerId.valueOf(peer), request, PATIENCE);
    }

    /** Lists the side ledgers, except those without a checkpoint, which have promised nothing yet. */
    List<SideFolder> sides() {
        return SideFolder.of(slot.folder()).stream()
                .filter(side -> Files.exists(side.checkpoint()))
                .toList();
    }

    /** Returns the voter's leaf count, which may be less than the committed count. */
    long size(String ledger) throws IOException {
        return LeafCopy.size(of(group(ledger)), peer());
    }

    /** Reads a batch of leaves from this index, which the voter must have. */
    List<Leaf> leaves(String ledger, long from) throws IOException {
        return LeafCopy.leaves(of(group(ledger)), peer(), from);
    }

    /** Waits until the voter has everything committed so far; false if no majority confirms the commit index. */
    boolean catchesUp(RaftGroupId group) {
        ByteString question = group.equals(membership.personsGroup()) ? ByteString.EMPTY : LeafCopy.noLeaves();
        long deadline = System.nanoTime() + majority.toNanos();
        while (true) {
            try {
                lines.askCaughtUp(group, RaftPeerId.valueOf(slot.id()), question, majority);
                return true;
            } catch (IOException notNow) {
                if (!pause(deadline)) {
                    return false;
                }
            }
        }
    }

    /** Waits for a checkpoint of at least this size and returns the latest. */
    CheckpointNote signed(String ledger, long size) throws IOException {
        Path file =
                ledger.equals(MAIN) ? slot.folder().checkpoint() : new SideFolder(slot.folder(), ledger).checkpoint();
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        CheckpointNote newest = checkpoint(file);
        while (newest.head().size() < size) {
            if (!pause(deadline)) {
                throw new IOException(
                        "it has signed " + newest.head().size() + " entries of " + newest.origin() + ", and " + size
                                + " are needed; repeat the command once it has caught up, or on another node");
            }
            newest = checkpoint(file);
        }
        return newest;
    }

    private static CheckpointNote checkpoint(Path file) throws IOException {
        byte[] note = VoterFolder.read(file).orElseThrow(() -> new IOException("it has signed no checkpoint yet"));
        try {
            return CheckpointNote.parse(new String(note, StandardCharsets.UTF_8));
        } catch (MalformedTextException e) {
            throw new IOException(file + " cannot be read", e);
        }
    }

    /** @return whether to keep waiting */
    private static boolean pause(long deadline) {
        LockSupport.parkNanos(LOOK_AGAIN_NANOS);
        return System.nanoTime() < deadline && !Thread.currentThread().isInterrupted();
    }
}
